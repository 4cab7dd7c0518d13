package brokerfromscratch.testkit.shell;

/**
 * Something that the small broker learns in a later lab, and that its list of requests doesn't reveal. A command that depends on
 * it prints a remark and still runs, because a learner's project may be ahead of the lab that the shell was opened with.
 */
enum LaterFeature {
    DISK(33, "the broker keeps everything in memory, so it restarts empty"),
    RETRIES(33, "the broker stores a retried batch twice"),
    WAITING_FETCH(33, "the broker answers a Fetch immediately, whatever fetch.max.wait.ms and fetch.min.bytes say"),
    GROUPS(34, "the broker has no groups, so a consumer can't subscribe or commit"),
    SEVERAL_MEMBERS(35, "a group has room for one member, so several keep pushing each other out"),
    SESSIONS(35, "the coordinator doesn't notice a silent member"),
    CLUSTER(36, "three nodes are three separate brokers"),
    REPLICATION(37, "the nodes only elect a leader and copy nothing; use cluster(1) for topics, records and groups"),
    FAIL_OVER(38, "a new leader may lack acknowledged records, and nodes may disagree about them");

    /** {@code lab jshell NN} sets this system property for labs 31 to 38. */
    static final String SESSION_LAB = "lab.own.lab";

    private final int lab;
    private final String untilThen;

    LaterFeature(int lab, String untilThen) {
        this.lab = lab;
        this.untilThen = untilThen;
    }

    /** Returns true if the session's lab comes before this feature; never with the large broker. */
    boolean isMissing() {
        return Integer.getInteger(SESSION_LAB, lab) < lab;
    }

    void remarkIfMissing() {
        if (isMissing()) {
            Screen.say("%s", inWords());
        }
    }

    String inWords() {
        return "until lab " + lab + ", " + untilThen;
    }
}

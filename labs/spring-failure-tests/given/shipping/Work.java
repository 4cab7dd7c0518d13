package shipping;

/** What a listener does with a reading: it calls the alarm service, which tolerates a repetition. */
interface Work {
    void process(String container, int celsius) throws Exception;
}

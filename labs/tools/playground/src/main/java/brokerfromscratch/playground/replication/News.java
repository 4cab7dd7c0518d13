package brokerfromscratch.playground.replication;

/**
 * What has just happened, in plain text with names between backticks.
 *
 * @param withoutRules the same without our broker's reasons, which the reader's own classes may not have
 * @param isMajor      false for what happens to every record
 */
record News(String sentence, String withoutRules, boolean isMajor) {
    static News major(String sentence) {
        return new News(sentence, sentence, true);
    }

    static News routine(String sentence) {
        return new News(sentence, sentence, false);
    }

    /** Adds a rule of our broker as the reason, if the state shows that it applies, and no other reason was given. */
    News because(boolean applies, String reason) {
        var hasReason = !sentence.equals(withoutRules);
        if (!applies || hasReason) {
            return this;
        }
        return new News(sentence.substring(0, sentence.length() - 1) + ", because " + reason + ".", withoutRules, isMajor);
    }

    /** Joins two things that have happened in the same moment. */
    News and(News next) {
        return new News(sentence + " " + next.sentence, withoutRules + " " + next.withoutRules, isMajor || next.isMajor);
    }
}

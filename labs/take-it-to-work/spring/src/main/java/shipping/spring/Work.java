package shipping.spring;

/** What the monitor does with a reading, for example a call of another service. It must tolerate a repetition. */
interface Work {
    /**
     * Returns when the work is done, because the reading's offset is committed afterwards.
     *
     * @throws BadReadingException if this reading can never succeed. Other exceptions are retried; see {@link ErrorHandling}
     */
    void process(String container, int celsius) throws Exception;
}

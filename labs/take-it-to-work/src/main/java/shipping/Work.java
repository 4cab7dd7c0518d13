package shipping;

/** What a monitor does with a reading, for example a call of another service. It must tolerate a repetition. */
interface Work {
    void process(String container, int celsius) throws Exception;
}

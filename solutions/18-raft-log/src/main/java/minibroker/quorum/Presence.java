package minibroker.quorum;

/**
 * What the leader has found out about a voter since the voter's last request. Silence proves nothing, so a voter that is paused,
 * cut off or without power counts as present. None of this is certain: a firewall can close and refuse connections, too.
 */
public enum Presence {
    /** Nothing shows that the voter is gone. */
    PRESENT,

    /** It has closed its connection, and may open the next one soon. */
    DISCONNECTED,

    /** Its address refuses connections, so its process has probably ended. */
    REFUSED,

    /** It has responded that its disk rejects the metadata. */
    LEFT_BEHIND
}

package brokerfromscratch.checks.clients;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** What is tried with each client. */
enum Scenario {
    METADATA,  // the broker's address, a topic's partitions
    TOPICS,  // create a topic, reject a second one with its name, list it, delete it
    ACKS_0,  // written without a response, read back
    ACKS_1,  // acknowledged by the leader, read back
    ACKS_ALL,  // acknowledged by all replicas, read back
    PARTITIONER,  // 100 keys go to the partitions that Java's murmur2 chooses
    CODEC_NONE,  // 1,000 uncompressed records; read back byte for byte, and the codec checked in the file
    CODEC_GZIP,  // the same with gzip
    CODEC_SNAPPY,  // the same with snappy
    CODEC_LZ4,  // the same with lz4
    CODEC_ZSTD,  // the same with zstd
    FROM_EARLIEST,  // read from the first record
    FROM_LATEST,  // read only new records
    FROM_OFFSET,  // read from an offset
    FROM_TIME,  // read from the first record at or after a time
    LONG_POLL,  // a waiting fetch gets its response when a record is appended
    LARGE,  // a batch of exactly `max.message.bytes`
    TOO_LARGE,  // one byte more is rejected with MESSAGE_TOO_LARGE
    HEADERS,  // headers, including two with the same name
    NULLS,  // null and empty keys and values are distinguished
    TIMESTAMPS,  // a record keeps its own timestamp
    IDEMPOTENT,  // each of an idempotent producer's 1,000 records is stored once, in order
    RESTART,  // the broker is killed (SIGKILL) while records are sent, and started again: each is stored once, in order
    GROUP_SHARE,  // three members of a group share six partitions; each partition belongs to exactly one
    GROUP_JOIN,  // a fourth member joins the running group and gets a share
    GROUP_KILL,  // a member is killed (SIGKILL) without leaving the group; the others take over its partitions
    GROUP_RESUME,  // a member commits and leaves; the next one continues with the record after the committed one
    GROUP_SHARE_848,  // group-share with `group.protocol=consumer` (KIP-848)
    GROUP_JOIN_848,  // group-join with that protocol
    GROUP_KILL_848,  // group-kill with that protocol
    GROUP_RESUME_848,  // group-resume with that protocol
    QUEUE,  // a worker of a share group (KIP-932) accepts, releases and rejects records; only the released ones come again
    COMMIT,  // a transaction writes to two topics; a `read_committed` consumer reads both
    ABORT,  // a producer aborts one transaction and commits the next; only the second one is read
    FENCING,  // a second producer starts with the same transactional id; the first cannot commit, and its records are skipped
    READ_PROCESS_WRITE,  // three runs write results and offsets in a transaction, and the second aborts: each result is read once
    COMPACTED,  // a `read_committed` member reads a compacted topic after transactions and two changes of its leader
    TLS_CERTIFICATE,  // with `SSL`, a client shows its certificate, and writes and reads a topic that an ACL allows it
    TLS_PLAIN,  // with `SASL_SSL`, a client logs in with PLAIN, and writes and reads
    SCRAM_SHA_256,  // the same with SCRAM-SHA-256, as a user that was added to the running broker
    SCRAM_SHA_512,  // the same with SCRAM-SHA-512
    WRONG_PASSWORD,  // the login fails, and the library's error says so
    NO_ACL;  // a user writes to a topic for which it has no ACL: nothing is stored, and the library's error names the cause

    /** Those that need a broker with TLS, logins and ACLs. */
    static final Set<Scenario> OF_SECURITY = EnumSet.range(TLS_CERTIFICATE, NO_ACL);

    /** As the programs print it: {@code from-earliest}. */
    String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<Scenario> titled(String title) {
        return Arrays.stream(values()).filter(scenario -> scenario.title().equals(title)).findFirst();
    }

    /** The compression that must be found in the file, if this scenario is about one: {@code gzip}. */
    Optional<String> codec() {
        return title().startsWith("codec-") ? Optional.of(title().substring("codec-".length())) : Optional.empty();
    }
}

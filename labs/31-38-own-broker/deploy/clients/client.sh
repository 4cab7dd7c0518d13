#!/bin/sh
# Short names for the stock clients. This runs inside the pod "clients", as the command "client".
set -eu
BROKERS=my-broker-1:9092,my-broker-2:9092,my-broker-3:9092
INPUT=streams-plaintext-input
OUTPUT=streams-wordcount-output
JAVA="java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
MAX_LINES=9000      # about half an hour, because the broker never frees a record
# A Service can briefly forward to a pod that's gone. By default, a client waits 10 to 30 seconds for such a connection.
CONNECT_MS=2000
CONNECT=socket.connection.setup.timeout.max.ms=$CONNECT_MS

tool() {
    main=$1; shift
    $JAVA -Dlog4j2.level="${LEVEL:-ERROR}" -cp '/opt/kafka/*' "org.apache.kafka.tools.$main" --bootstrap-server $BROKERS "$@"
}

# Succeeds only if every line is acknowledged. The tool's default of three retries wouldn't outlast an election.
produce() {
    tool ConsoleProducer --topic $INPUT --sync --timeout 0 --request-timeout-ms 30000 --message-send-max-retries 1000000 \
        --command-property $CONNECT
}

# Stops after ten seconds without a record, which the tool would log as an error.
consume() {
    LEVEL=OFF tool consumer.ConsoleConsumer --partition 0 --offset earliest --timeout-ms 10000 --topic "$@"
}

# Prints five lines a second while the witness is writing, and saves their number.
fish() {
    lines=0
    until [ -e /tmp/writing ] || [ ! -e "/proc/$witness" ]; do sleep 1; done
    while [ -e /tmp/writing ] && [ $lines -lt $MAX_LINES ]; do
        echo "frozen fish"; lines=$((lines + 1)); sleep 0.2
    done
    echo $lines > /tmp/lines
    rm -f /tmp/writing
}

load() {
    [ ! -e /tmp/writing ] || { echo "The load is already running. End it with: client stop" >&2; exit 1; }
    trap 'rm -f /tmp/writing' EXIT INT HUP
    KAFKA_SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS=$CONNECT_MS \
        $JAVA -cp /opt/witness:/opt/lab-command.jar deploy.image.Witness $BROKERS /tmp/writing &
    witness=$!
    if fish | produce; then
        echo "$(cat /tmp/lines) lines of frozen fish acknowledged"
        wait $witness
    else
        echo "A line wasn't acknowledged, so the load ends here." >&2
        rm -f /tmp/writing; wait; exit 1
    fi
}

case ${1:-} in
    create)     for topic in $INPUT $OUTPUT; do tool TopicCommand --create --if-not-exists --partitions 1 --topic $topic; done ;;
    write)      shift; echo "$*" | produce ;;
    read)       consume $INPUT | uniq -c ;;
    word-count) exec $JAVA -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp /opt/lab-command.jar \
                    wordcount.WordCountApplication $BROKERS $CONNECT session.timeout.ms=10000 ;;
    counts)     consume $OUTPUT --formatter-property print.key=true \
                    --formatter-property value.deserializer=org.apache.kafka.common.serialization.LongDeserializer \
                    | awk -F '\t' 'NF == 2 { last[$1] = $2 } END { for (word in last) print word "=" last[word] }' | sort ;;
    load)       load ;;
    stop)       rm -f /tmp/writing ;;
    *)          echo "usage: client create | write WORDS | read | word-count | counts | load | stop" >&2; exit 2 ;;
esac

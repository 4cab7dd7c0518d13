// The scenarios of mini-broker/CLIENTS.md with kafka-go. Call: scenarios BOOTSTRAP PREFIX PARTITIONS
//
// BOOTSTRAP is the broker's address. Every topic's name begins with PREFIX. Each line of the file PARTITIONS has a key and the
// partition, of 5, that a Java producer chooses for it. The program prints one line for each scenario: "ok NAME", "ok NAME
// (remark)", "FAILED NAME: what happened" or "skipped NAME: why". The line "kill" asks the caller to kill the broker and to start
// it again; the answer is one line of input.
//
// Called as "scenarios member BOOTSTRAP GROUP TOPIC COUNT", it is a member of a consumer group: see member.
package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"github.com/segmentio/kafka-go"
)

const (
	// A batch may have max.message.bytes = 1048588 bytes; 61 are its header, 11 are what one record without key and headers adds.
	largestValue = 1048588 - 61 - 11
	patience     = 40 * time.Second
)

var bootstrap, prefix string
var client *kafka.Client

// An option changes the settings of a writer before it is used.
type option func(writer *kafka.Writer)

func main() {
	if os.Args[1] == "login" {
		bootstrap = os.Args[2]
		login(os.Args[3], os.Args[4])
		return
	}
	if os.Args[1] == "member" {
		bootstrap = os.Args[2]
		count, _ := strconv.Atoi(os.Args[5])
		if err := member(os.Args[3], os.Args[4], count); err != nil {
			panic(err)
		}
		return
	}
	bootstrap, prefix = os.Args[1], os.Args[2]
	client = &kafka.Client{Addr: kafka.TCP(bootstrap)}
	fmt.Println("version", version())
	scenario("metadata", metadata)
	scenario("topics", topics)
	scenario("acks-0", func(ctx context.Context) error { return acknowledged(ctx, "acks-0", kafka.RequireNone) })
	scenario("acks-1", func(ctx context.Context) error { return acknowledged(ctx, "acks-1", kafka.RequireOne) })
	scenario("acks-all", func(ctx context.Context) error { return acknowledged(ctx, "acks-all", kafka.RequireAll) })
	scenario("partitioner", partitioner)
	scenario("codec-none", func(ctx context.Context) error { return codec(ctx, "codec-none", 0) })
	scenario("codec-gzip", func(ctx context.Context) error { return codec(ctx, "codec-gzip", kafka.Gzip) })
	scenario("codec-snappy", func(ctx context.Context) error { return codec(ctx, "codec-snappy", kafka.Snappy) })
	scenario("codec-lz4", func(ctx context.Context) error { return codec(ctx, "codec-lz4", kafka.Lz4) })
	scenario("codec-zstd", func(ctx context.Context) error { return codec(ctx, "codec-zstd", kafka.Zstd) })
	scenario("from-earliest", func(ctx context.Context) error {
		return readsFrom(ctx, "from-earliest", func(reader *kafka.Reader) error { return reader.SetOffset(kafka.FirstOffset) }, 0)
	})
	scenario("from-latest", fromLatest)
	scenario("from-offset", func(ctx context.Context) error {
		return readsFrom(ctx, "from-offset", func(reader *kafka.Reader) error { return reader.SetOffset(7) }, 7)
	})
	scenario("from-time", func(ctx context.Context) error {
		return readsFrom(ctx, "from-time", func(reader *kafka.Reader) error { return reader.SetOffsetAt(ctx, timeOf(5)) }, 5)
	})
	scenario("long-poll", func(ctx context.Context) error { return wakes(ctx, "long-poll", nil) })
	scenario("large", large)
	scenario("too-large", tooLarge)
	scenario("headers", headers)
	fmt.Println("skipped nulls: kafka-go's Reader returns empty keys and values as null")
	scenario("timestamps", func(ctx context.Context) error { return sameBack(ctx, "timestamps", timed()) })
	fmt.Println("skipped idempotent: kafka-go has no idempotent producer")
	scenario("restart", restart, "(without an idempotent producer, the retry may write the last records twice)")
	for _, name := range []string{"commit", "abort", "fencing", "read-process-write"} {
		fmt.Printf("skipped %s: kafka-go has no transactional producer\n", name)
	}
}

// ---- groups ----

// Joins the group and prints partition and offset of each record. After count records, commits the last one and leaves.
func member(group, topic string, count int) error {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{bootstrap}, GroupID: group, Topic: topic,
		MaxWait: 300 * time.Millisecond, SessionTimeout: 3 * time.Second, HeartbeatInterval: 300 * time.Millisecond,
		JoinGroupBackoff: 300 * time.Millisecond, IsolationLevel: kafka.ReadCommitted})
	defer reader.Close()
	var last kafka.Message
	for count > 0 {
		message, err := reader.FetchMessage(context.Background())
		if err != nil {
			fmt.Fprintln(os.Stderr, err) // the reader tries again, for example if the group has no coordinator yet
			continue
		}
		if string(message.Key) == "\x00\x00\x00\x01" {
			continue // the commit marker of a transaction, which this library returns like a record
		}
		fmt.Println(message.Partition, message.Offset)
		last = message
		count--
	}
	return reader.CommitMessages(context.Background(), last)
}

// ---- topics ----

func metadata(ctx context.Context) error {
	topic, err := newTopic(ctx, "metadata", 3)
	if err != nil {
		return err
	}
	found, err := client.Metadata(ctx, &kafka.MetadataRequest{Topics: []string{topic}})
	if err != nil {
		return err
	}
	broker := fmt.Sprintf("%s:%d", found.Brokers[0].Host, found.Brokers[0].Port)
	return firstOf(expect("address", broker, bootstrap), expect("partitions", len(found.Topics[0].Partitions), 3))
}

func topics(ctx context.Context) error {
	topic, err := newTopic(ctx, "topics", 3)
	if err != nil {
		return err
	}
	if _, err := newTopic(ctx, "topics", 3); !errors.Is(err, kafka.TopicAlreadyExists) {
		return fmt.Errorf("created twice: %v", err)
	}
	if err := awaitListed(ctx, topic, true); err != nil {
		return err
	}
	deleted, err := client.DeleteTopics(ctx, &kafka.DeleteTopicsRequest{Topics: []string{topic}})
	if err != nil {
		return err
	}
	return firstOf(deleted.Errors[topic], awaitListed(ctx, topic, false))
}

// Asks until the list of topics is as expected: Kafka's brokers may learn later than its controller.
func awaitListed(ctx context.Context, topic string, expected bool) error {
	for {
		found, err := client.Metadata(ctx, &kafka.MetadataRequest{})
		if err != nil {
			return fmt.Errorf("listed is not %v: %w", expected, err)
		}
		listed := false
		for _, each := range found.Topics {
			listed = listed || each.Name == topic
		}
		if listed == expected {
			return nil
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// ---- producing ----

func acknowledged(ctx context.Context, name string, acks kafka.RequiredAcks) error {
	return sameBack(ctx, name, lines(10), func(writer *kafka.Writer) { writer.RequiredAcks = acks })
}

func partitioner(ctx context.Context) error {
	content, err := os.ReadFile(os.Args[3])
	if err != nil {
		return err
	}
	topic, err := newTopic(ctx, "partitioner", 5)
	if err != nil {
		return err
	}
	expected := map[string]string{}
	var records []kafka.Message
	for _, line := range strings.Split(strings.TrimSpace(string(content)), "\n") {
		pair := strings.Fields(line)
		expected[pair[0]] = pair[1]
		records = append(records, kafka.Message{Key: []byte(pair[0]), Value: []byte(pair[0])})
	}
	found := map[string]string{}
	sent := make(chan []kafka.Message, len(records)) // a batch for each partition
	err = send(ctx, topic, records, func(writer *kafka.Writer) {
		writer.Balancer = kafka.Murmur2Balancer{}
		writer.Completion = func(batch []kafka.Message, _ error) { sent <- batch }
	})
	close(sent)
	for batch := range sent {
		for _, record := range batch {
			found[string(record.Key)] = strconv.Itoa(record.Partition)
		}
	}
	return firstOf(err, expect("partitions", fmt.Sprint(found), fmt.Sprint(expected)))
}

func codec(ctx context.Context, name string, compression kafka.Compression) error {
	records := append(lines(1000), kafka.Message{Value: allBytes()})
	return sameBack(ctx, name, records, func(writer *kafka.Writer) { writer.Compression = compression })
}

func large(ctx context.Context) error {
	return sameBack(ctx, "large", []kafka.Message{{Value: bytes.Repeat([]byte("x"), largestValue)}}, anySize)
}

func tooLarge(ctx context.Context) error {
	topic, err := newTopic(ctx, "too-large", 1)
	if err != nil {
		return err
	}
	err = send(ctx, topic, []kafka.Message{{Value: bytes.Repeat([]byte("x"), largestValue+1)}}, anySize)
	if !errors.Is(err, kafka.MessageSizeTooLarge) {
		return fmt.Errorf("one byte too many: %v", err)
	}
	return nil
}

// Without this, the client itself rejects the record.
func anySize(writer *kafka.Writer) { writer.BatchBytes = 2_000_000 }

// 500 records are acknowledged and 500 more are sent when the broker is killed. In the end each is there, in order. The last 500
// may follow once more, if the broker has written them but could not acknowledge them.
func restart(ctx context.Context) error {
	topic, err := newTopic(ctx, "restart", 1)
	if err != nil {
		return err
	}
	writer := writerTo(topic, func(writer *kafka.Writer) { writer.MaxAttempts = 100 })
	defer writer.Close()
	if err := writer.WriteMessages(ctx, lines(1000)[:500]...); err != nil {
		return err
	}
	sent := make(chan error, 1)
	go func() { sent <- writer.WriteMessages(ctx, lines(1000)[500:]...) }()
	fmt.Println("kill")
	if answer, err := bufio.NewReader(os.Stdin).ReadString('\n'); err != nil || strings.TrimSpace(answer) != "back" {
		return skip(strings.TrimSpace(answer))
	}
	return firstOf(<-sent, readBack(ctx, topic, nil, lines(1000)))
}

// ---- reading ----

// Sets where a reader begins; without it, it begins with the first record.
type start func(reader *kafka.Reader) error

// Ten records, a second apart by their own time; the first read from start is number first.
func readsFrom(ctx context.Context, name string, from start, first int) error {
	topic, err := newTopic(ctx, name, 1)
	if err != nil {
		return err
	}
	return firstOf(send(ctx, topic, timed()), readBack(ctx, topic, from, timed()[first:]))
}

func fromLatest(ctx context.Context) error {
	return wakes(ctx, "from-latest", func(reader *kafka.Reader) error {
		return firstOf(send(ctx, reader.Config().Topic, timed()), reader.SetOffset(kafka.LastOffset))
	})
}

// A fetch that finds nothing waits up to 10 s, and is answered as soon as something is appended.
func wakes(ctx context.Context, name string, from start) error {
	topic, err := newTopic(ctx, name, 1)
	if err != nil {
		return err
	}
	reader, err := reading(topic, from, 10*time.Second)
	if err != nil {
		return err
	}
	defer func() { go reader.Close() }() // it waits until the last fetch is answered
	early, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	if record, err := reader.ReadMessage(early); err == nil {
		return fmt.Errorf("offset %d before any was sent", record.Offset)
	}
	if err := send(ctx, topic, []kafka.Message{{Value: []byte("wake up")}}); err != nil {
		return err
	}
	began := time.Now()
	record, err := reader.ReadMessage(ctx)
	if waited := time.Since(began); waited > 3*time.Second {
		return fmt.Errorf("received %v after the record was acknowledged", waited)
	}
	return firstOf(err, expect("value", string(record.Value), "wake up"))
}

// ---- what a record carries ----

func headers(ctx context.Context) error {
	return sameBack(ctx, "headers", []kafka.Message{{Value: []byte("v"), Headers: []kafka.Header{
		{Key: "a", Value: []byte("1")}, {Key: "a", Value: []byte("2")}, {Key: "bytes", Value: allBytes()}}}})
}

func sameBack(ctx context.Context, name string, records []kafka.Message, options ...option) error {
	topic, err := newTopic(ctx, name, 1)
	if err != nil {
		return err
	}
	return firstOf(send(ctx, topic, records, options...), readBack(ctx, topic, nil, records))
}

// ---- what all scenarios use ----

func newTopic(ctx context.Context, name string, partitions int) (string, error) {
	topic := prefix + "-" + name
	created, err := client.CreateTopics(ctx, &kafka.CreateTopicsRequest{
		Topics: []kafka.TopicConfig{{Topic: topic, NumPartitions: partitions, ReplicationFactor: 1}}})
	if err != nil {
		return topic, err
	}
	return topic, created.Errors[topic]
}

func writerTo(topic string, options ...option) *kafka.Writer {
	writer := &kafka.Writer{Addr: kafka.TCP(bootstrap), Topic: topic, RequiredAcks: kafka.RequireAll,
		BatchSize: 1000, BatchTimeout: 10 * time.Millisecond}
	for _, change := range options {
		change(writer)
	}
	return writer
}

func send(ctx context.Context, topic string, records []kafka.Message, options ...option) error {
	writer := writerTo(topic, options...)
	err := writer.WriteMessages(ctx, records...)
	var each kafka.WriteErrors
	if errors.As(err, &each) {
		err = firstOf(each...)
	}
	return firstOf(err, writer.Close())
}

func reading(topic string, from start, maxWait time.Duration) (*kafka.Reader, error) {
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{bootstrap}, Topic: topic, MaxBytes: 2_000_000, MaxWait: maxWait})
	if from == nil {
		return reader, nil
	}
	return reader, from(reader)
}

func readBack(ctx context.Context, topic string, from start, expected []kafka.Message) error {
	reader, err := reading(topic, from, 200*time.Millisecond)
	if err != nil {
		return err
	}
	defer reader.Close()
	for i := range expected {
		record, err := reader.ReadMessage(ctx)
		if err != nil {
			return fmt.Errorf("%d of %d read: %w", i, len(expected), err)
		}
		if err := expect("record "+strconv.Itoa(i), text(record), text(expected[i])); err != nil {
			return err
		}
	}
	return nil
}

// All that must come back as it was sent; a time of its own if it was given one.
func text(record kafka.Message) string {
	time := ""
	if !record.Time.IsZero() && record.Time.Before(timeOf(1000)) {
		time = record.Time.UTC().String()
	}
	return fmt.Sprintf("%#v %#v %v %s", record.Key, record.Value, record.Headers, time)
}

func lines(count int) []kafka.Message {
	var records []kafka.Message
	for i := 0; i < count; i++ {
		records = append(records, kafka.Message{Value: []byte(fmt.Sprintf("line %d of a text that repeats itself", i))})
	}
	return records
}

func timed() []kafka.Message {
	records := lines(10)
	for i := range records {
		records[i].Time = timeOf(i)
	}
	return records
}

// A second for each number, in the year 2023.
func timeOf(number int) time.Time {
	return time.UnixMilli(1_700_000_000_000 + int64(number)*1000)
}

func allBytes() []byte {
	all := make([]byte, 256)
	for i := range all {
		all[i] = byte(i)
	}
	return all
}

type skip string

func (why skip) Error() string { return string(why) }

func scenario(name string, run func(ctx context.Context) error, remark ...any) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	err := run(ctx)
	var skipped skip
	switch {
	case err == nil:
		fmt.Println(append([]any{"ok", name}, remark...)...)
	case errors.As(err, &skipped):
		fmt.Printf("skipped %s: %v\n", name, err)
	default:
		fmt.Printf("FAILED %s: %s\n", name, strings.ReplaceAll(err.Error(), "\n", " "))
	}
}

func expect[T comparable](what string, got, expected T) error {
	if got != expected {
		return fmt.Errorf("%s: %.200v instead of %.200v", what, got, expected)
	}
	return nil
}

func firstOf(errs ...error) error {
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return nil
}

func version() string {
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if module.Path == "github.com/segmentio/kafka-go" {
			return "kafka-go " + strings.TrimPrefix(module.Version, "v")
		}
	}
	return "kafka-go"
}

// Lab 28, by hand. Start it with:  ./lab jshell 28 --finished --script labs/28-operations/explore.jsh
// or open the shell with  ./lab jshell 28 --finished  and type the lines one by one.

// The whole fleet: 120,000 containers report every ten seconds. We keep a week, three groups read, and an alarm takes 1 ms.
var fleet = new Sizing(new Workload(12_000, 200, Duration.ofDays(7), 3, 1_000), 6, 3)
var partitions = fleet.partitions(Duration.ofHours(1), Duration.ofHours(1))
fleet.diskBytesPerBroker(partitions, 1 << 30) / 1_000_000_000 + " GB on each broker"
fleet.bytesOutPerSecond() / 1_000_000 + " MB/s from all brokers"
fleet.bufferBytes(partitions, Duration.ofSeconds(30)) / 1_000_000 + " MB of buffer"

// Where do the milliseconds go? The first run is slow, because the JVM is still compiling. Guess each line before you run it.
cluster(3)
latency(20_000)
latency()
latency("linger.ms=0")
latency("linger.ms=50")
latency("linger.ms=50", "batch.size=2000")
latency("linger.ms=50", "compression.type=zstd")
latency("acks=1")
latency("fetch.min.bytes=50000")

// What do the brokers say? Which metrics change when one of them is gone?
metrics("TotalTime", "Produce")
cluster().stop(3)
metrics()
close()

// Lab 29, by hand. Start it with:  ./lab jshell 29 --finished --script labs/29-two-sites/explore.jsh
// or open the shell with  ./lab jshell 29 --finished  and type the lines one by one. It needs no broker and no MirrorMaker.
var both = new SitesByHand()
var gateway = new Gateway(both.east, both.west, 30_000)

// East acknowledges four readings, and the mirror copies only partition 1. Which ones does the gateway keep?
Stream.of("a1", "b1", "a2", "b2").forEach(name -> gateway.add(reading(name)))
gateway.upload(0)
both.east.mirror(1, 2)
gateway.upload(10_000)
names(gateway.kept())

// East is lost. Which upload is the first one to reach west, and what does it send?
both.east.fail()
gateway.add(reading("a3"))
LongStream.of(20_000, 40_000, 60_000, 80_000).forEach(gateway::upload)
both.sends

// East is back, and the mirror catches up. Which readings does west have twice? In which order do they arrive at the monitor?
both.east.recover()
both.east.mirror(0, 10)
both.west.mirror(0, 10)
System.out.println(both)
var monitor = new Monitor()
both.west.partitions().forEach(p -> both.west.records(p).values().forEach(r -> System.out.println(p + " " + name(r) + " " + monitor.add(r))))
monitor.count("a")

// Each of these readings is a transaction, and the mirror crashes once. Compare the offsets of a5 at the two sites.
both = new SitesByHand()
for (int i = 1; i <= 6; i++) { both.east.write("a" + i); both.east.marker(0); }
both.east.mirror(0, 2)
both.east.sync(0)
both.east.mirrorAgain(0, 1)
both.east.mirror(0, 4)
both.east.sync(0)
System.out.println(both)
both.syncs

// A consumer has read a1 to a5. What does it read again at west? What would it skip if you added the distance to the sync?
Failover.translate(both.syncs, 209)

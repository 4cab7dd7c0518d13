seen: "Producer ids are counted from 0 at each start"
step: 3
file: Topics.java
replace: "static InitProducerIdResponseData newProducerId() {\n        var id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);"
with: "static long ids;\n    static InitProducerIdResponseData newProducerId() {\n        var id = ids++;"
caughtBy: RetryCheck.afterRestart
message: "acknowledged, and not stored"

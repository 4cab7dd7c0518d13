import brokerfromscratch.testkit.streams.*
import static brokerfromscratch.testkit.streams.MemoryTopics.input

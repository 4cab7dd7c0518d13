import brokerfromscratch.testkit.streams.*
import ministreams.*

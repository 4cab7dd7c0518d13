import brokerfromscratch.testkit.twosites.*
import static brokerfromscratch.testkit.twosites.SitesByHand.*

System.out.println("Without a broker: var both = new SitesByHand()  both.east.write(\"a1\")  both.east.mirror(0, 1)  both.east.fail()")

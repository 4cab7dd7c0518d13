/** Calls an {@link minibroker.wire.ApiHandler} from a test as plain Java, without a connection. */
package minibroker.wire.testkit;

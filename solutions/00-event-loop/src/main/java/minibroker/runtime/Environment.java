package minibroker.runtime;

import java.util.random.RandomGenerator;

/**
 * All that a broker uses of the world outside. With the real implementations it is a process on your machine; with the simulated
 * ones, a seed decides every message, crash and torn write.
 *
 * @param random    random numbers, also for ids; seeded in a simulation
 * @param storage   one data directory; of several, the one with the metadata
 * @param worker    for slow disk work
 */
public record Environment(Clock clock, RandomGenerator random, Storage storage, Transport transport, Worker worker) {
    /** Returns the same environment with another data directory. */
    public Environment with(Storage other) {
        return new Environment(clock, random, other, transport, worker);
    }

    /** Returns the same environment with another view of the network, for example one with TLS. */
    public Environment with(Transport view) {
        return new Environment(clock, random, storage, view, worker);
    }
}

package minibroker.fetch;

import minibroker.wire.Responder;

/**
 * Runs the attempts of a waiting request in {@link Responder#guard its guard}. They happen in a timer, or in the turn of whatever
 * has woken the request.
 */
public record GuardedWaiting(Purgatory.Waiting request, Responder reply) implements Purgatory.Waiting {
    /** A request that has failed counts as complete, so it leaves the purgatory. */
    @Override
    public boolean tryComplete() {
        var mustWait = new boolean[1];
        reply.guard(() -> mustWait[0] = !request.tryComplete());
        return !mustWait[0];
    }

    @Override
    public void parked(Runnable forget) {
        request.parked(forget);
    }

    @Override
    public void expire() {
        reply.guard(request::expire);
    }
}

package ownbroker;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Runs a request that may wait, with the broker's lock and on a thread of its own, as a connection does. */
final class ClientThread {
    private ClientThread() {}

    /** Returns when the request has ended or begun to wait, so {@code isDone} tells which, however slow the machine is. */
    static <T> Future<T> start(State state, Callable<T> request) throws InterruptedException {
        var response = new FutureTask<>(request);
        var hasLock = new CountDownLatch(1);
        var thread = new Thread(() -> {
            synchronized (state) {
                hasLock.countDown();
                response.run();
            }
        });
        thread.setDaemon(true);
        thread.start();
        hasLock.await();
        synchronized (state) {
            return response;
        }
    }
}

package minibroker.security;

import java.net.InetSocketAddress;
import java.util.Optional;
import minibroker.runtime.Connection;
import minibroker.runtime.OutgoingFrame;

/** A connection that passes each call on to another one. A subclass changes some of them. */
abstract class ForwardingConnection implements Connection {
    abstract Connection next();

    @Override
    public String id() {
        return next().id();
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return next().remoteAddress();
    }

    @Override
    public void send(OutgoingFrame frame) {
        next().send(frame);
    }

    @Override
    public void resume() {
        next().resume();
    }

    @Override
    public void release() {
        next().release();
    }

    @Override
    public void pauseReading() {
        next().pauseReading();
    }

    @Override
    public void close(String why) {
        next().close(why);
    }

    @Override
    public void end(String why) {
        next().end(why);
    }

    @Override
    public boolean mayLog(Throwable failure) {
        return next().mayLog(failure);
    }

    @Override
    public void limitFrames(int maxFrameBytes) {
        next().limitFrames(maxFrameBytes);
    }

    @Override
    public boolean isEstablished() {
        return next().isEstablished();
    }

    @Override
    public long nanosSinceHandshakeStep() {
        return next().nanosSinceHandshakeStep();
    }

    @Override
    public Optional<String> certificateName() {
        return next().certificateName();
    }
}

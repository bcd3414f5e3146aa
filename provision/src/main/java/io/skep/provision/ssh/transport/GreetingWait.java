package io.skep.provision.ssh.transport;

import io.skep.plans.remote.Witness;
import io.skep.plans.retry.TimeLimits;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.TransportException;

/**
 * Watches one connection until the server has sent its greeting. If that takes long and a {@link Witness} reports the host
 * down, it ends the wait by closing what the connection is blocked on. A server that has greeted is never given up.
 */
final class GreetingWait implements AutoCloseable {
    /** A greeting takes two round trips, and a lost SYN is sent again after a second. */
    private static final Duration BRIEF = Duration.ofSeconds(2);

    /** The managers miss a host only some seconds after it has failed, so the witness is asked repeatedly. */
    private static final Duration ASK_INTERVAL = Duration.ofSeconds(1);

    private static final System.Logger LOG = System.getLogger(GreetingWait.class.getName());

    private final CountDownLatch ended = new CountDownLatch(1);
    private Closeable blockedOn = () -> {};
    private boolean givenUp;

    private GreetingWait() {}

    static GreetingWait start(Witness witness) {
        GreetingWait wait = new GreetingWait();
        Thread.ofVirtual().name("skep-greeting").start(() -> wait.watch(witness));
        return wait;
    }

    /** Returns a client that ends this wait when its server has greeted, which is when the key exchange begins. */
    SSHClient newClient(Config config) {
        return new SSHClient(config) {
            @Override
            protected void doKex() throws TransportException {
                GreetingWait.this.close();
                super.doKex();
            }
        };
    }

    /** Names what the connection waits on next. If the host has been given up already, closes it at once. */
    synchronized void blocksOn(Closeable next) {
        blockedOn = next;
        if (givenUp) {
            unblock();
        }
    }

    synchronized boolean isGivenUp() {
        return givenUp;
    }

    private void watch(Witness witness) {
        try {
            Duration delay = TimeLimits.scale(BRIEF);
            while (!ended.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
                if (witness.reportsDown()) {
                    giveUp();
                    return;
                }
                delay = ASK_INTERVAL;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void giveUp() {
        if (ended.getCount() > 0) {
            givenUp = true;
            unblock();
        }
    }

    private void unblock() {
        try {
            blockedOn.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "failed to close a connection that got no answer", e);
        }
    }

    @Override
    public synchronized void close() {
        ended.countDown();
    }
}

package io.skep.drivers.vm;

import io.skep.plans.pace.SshPort;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import java.time.Duration;

/**
 * Waits for the SSH server of a virtual machine or lab host that was just started. A forwarded port accepts connections before the
 * machine does, so only the SSH banner shows that the server is up.
 */
public interface SshReadiness {

    /** Waits for up to ten minutes. A first boot without hardware virtualization takes several. */
    static SshReadiness ofMachine() {
        return new Polling(Duration.ofMinutes(10), Duration.ofSeconds(1), Duration.ofMinutes(2), false);
    }

    /** Waits for up to two minutes. A container boots in about a second. */
    static SshReadiness ofContainer() {
        return new Polling(Duration.ofMinutes(2), Duration.ofMillis(100), Duration.ofSeconds(15), false);
    }

    /** Waits until the server sends its banner. */
    void await(String host, Endpoint endpoint) throws RemoteException, InterruptedException;

    /** Returns the wait for a machine that was made from its image just now, and so has no limit on new connections. */
    default SshReadiness onFirstBoot() {
        return this;
    }

    /** Polls at the pace of any SSH port, but at {@code interval} during the {@code bootTime} of a first boot. */
    record Polling(Duration timeout, Duration interval, Duration bootTime, boolean isFirstBoot)
            implements SshReadiness {

        @Override
        public SshReadiness onFirstBoot() {
            return new Polling(timeout, interval, bootTime, true);
        }

        @Override
        public void await(String host, Endpoint endpoint) throws RemoteException, InterruptedException {
            SshPort port = SshPort.of(host, endpoint.address(), endpoint.port());
            if (isFirstBoot) {
                port.pace().expectBootWithoutLimiter(interval, bootTime);
            } else {
                port.pace().expectBoot();
            }
            try {
                port.awaitBanner(timeout);
            } catch (RemoteException e) {
                throw new RemoteException(
                                "The SSH server of host " + host + " did not respond at " + endpoint.address() + ":"
                                        + endpoint.port() + " " + TimeLimits.within(timeout) + ": " + e.getMessage(),
                                true,
                                e)
                        .advising(TimeLimits.raise());
            }
        }
    }
}

package io.skep.drivers.vm;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.retry.TimeLimits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Waits for the SSH server of a virtual machine or lab host that was just started. A forwarded port accepts connections before the
 * machine does, so only the SSH banner shows that the server is up.
 */
public interface SshReadiness {

    /** Polls every second for up to ten minutes. A first boot without hardware virtualization takes several minutes. */
    SshReadiness DEFAULT = (host, endpoint) -> await(host, endpoint, Duration.ofMinutes(10), Duration.ofSeconds(1));

    /** Polls often and for up to two minutes, because a container boots in about a second. */
    SshReadiness CONTAINER = (host, endpoint) -> await(host, endpoint, Duration.ofMinutes(2), Duration.ofMillis(100));

    /** Waits until the server sends its banner. */
    void await(String host, Endpoint endpoint) throws RemoteException, InterruptedException;

    private static void await(String host, Endpoint endpoint, Duration timeout, Duration interval)
            throws RemoteException, InterruptedException {
        Backoff backoff =
                RetryPolicy.ofTimeout(TimeLimits.scale(timeout), interval).start();
        while (true) {
            try {
                readBanner(endpoint);
                return;
            } catch (IOException e) {
                if (!backoff.awaitNext()) {
                    throw new RemoteException(
                                    "The SSH server of host " + host + " did not respond at " + endpoint.address() + ":"
                                            + endpoint.port() + " " + TimeLimits.within(timeout) + ": "
                                            + e.getMessage(),
                                    true,
                                    e)
                            .advising(TimeLimits.raise());
                }
            }
        }
    }

    private static void readBanner(Endpoint endpoint) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.address(), endpoint.port()), 5000);
            socket.setSoTimeout((int) TimeLimits.scale(Duration.ofSeconds(5)).toMillis());
            if (!new String(socket.getInputStream().readNBytes(4), StandardCharsets.US_ASCII).equals("SSH-")) {
                throw new IOException("the port is open, but sends no SSH banner");
            }
        }
    }
}

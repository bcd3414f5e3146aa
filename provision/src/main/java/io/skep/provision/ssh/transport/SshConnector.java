package io.skep.provision.ssh.transport;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.auth.Authentication;
import io.skep.provision.ssh.auth.HostKeyCheck;
import io.skep.provision.ssh.auth.LoginMethods;
import io.skep.provision.ssh.auth.LoginRejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.schmizz.sshj.Config;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/** Opens connections to one host: connects, checks the host's key, logs in; patient with a host that is still booting. */
public final class SshConnector {

    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration KEYS_MAY_BE_LATE = Duration.ofSeconds(20);
    private static final Duration KEYS_SHOULD_BE_THERE = Duration.ofSeconds(3);

    private static final Duration GREETING = Duration.ofSeconds(20);
    private static final Duration BETWEEN_LOGINS = Duration.ofMillis(1500);
    private static final Duration AFTER_REFUSALS = Duration.ofMinutes(1);
    private static final Duration QUIET_WAIT = Duration.ofSeconds(5);

    /** Stays below the five refused connections after which fail2ban bans an address by default. */
    private static final int MOST_REFUSALS = 3;

    /** A fingerprint does not tell its key's type: each that the host may have is asked for. */
    private static final List<List<String>> EACH_TYPE = List.of(
            List.of(),
            List.of("ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521"),
            List.of("rsa-sha2-512", "rsa-sha2-256"));

    private final String host;
    private final Endpoint endpoint;
    private final Config config;
    private final LoginMethods.UserKeys userKeys;
    private final JumpTunnel jumps;

    // Guarded by the lock of HostLinks.
    private Optional<LoginRejectedException> lastRefusal = Optional.empty();
    private long lastRefusalAt;
    private int refusedConnections;
    private boolean booting;
    private Optional<Authentication> authentication = Optional.empty();

    public SshConnector(JumpTunnel jumps, Config config, LoginMethods.UserKeys userKeys) {
        this.host = jumps.host();
        this.endpoint = jumps.endpoint();
        this.jumps = jumps;
        this.config = config;
        this.userKeys = userKeys;
    }

    /**
     * Opens a connection and logs in, retrying for {@code patience} while the host does not answer. A refused password is never sent again,
     * and refused keys are retried only a few times: each refusal counts towards a ban.
     *
     * @param waiting receives the reason once the host has not answered for a few seconds
     */
    SshLink open(Duration patience, Consumer<String> waiting) throws RemoteException, InterruptedException {
        long start = System.nanoTime();
        long end = start + patience.toNanos();
        Optional<Long> endOfLogin = Optional.empty();
        String reported = "";
        Duration pause = FIRST_PAUSE;
        stopIfRefused();
        while (true) {
            try {
                SshLink link = attempt();
                lastRefusal = Optional.empty();
                refusedConnections = 0;
                booting = false;
                return link;
            } catch (LoginRejectedException refused) {
                count(refused);
                stopIfRefused();
                Duration late = booting ? KEYS_MAY_BE_LATE : KEYS_SHOULD_BE_THERE;
                long giveUp = endOfLogin.orElse(Math.min(end, System.nanoTime() + late.toNanos()));
                endOfLogin = Optional.of(giveUp);
                stopAfter(giveUp, refused);
                pause = BETWEEN_LOGINS;
            } catch (RemoteException failed) {
                if (!failed.retryable()) {
                    throw failed;
                }
                booting = true;
                stopAfter(end, failed);
                String reason = String.valueOf(failed.getMessage());
                if (System.nanoTime() - start >= QUIET_WAIT.toNanos() && !reason.equals(reported)) {
                    reported = reason;
                    waiting.accept("note: waiting up to " + patience.toSeconds() + " s for SSH: " + reason);
                }
            }
            Thread.sleep(pause);
            pause = pause.multipliedBy(3).dividedBy(2).compareTo(LONGEST_PAUSE) < 0
                    ? pause.multipliedBy(3).dividedBy(2)
                    : LONGEST_PAUSE;
        }
    }

    private void count(LoginRejectedException refused) {
        lastRefusal = Optional.of(refused);
        lastRefusalAt = System.nanoTime();
        refusedConnections += refused.connections();
    }

    /** Repeats the last refusal instead of provoking another. A host that has just booted may still be installing its keys. */
    private void stopIfRefused() throws LoginRejectedException {
        if (lastRefusal.isEmpty()) {
            return;
        }
        LoginRejectedException refused = lastRefusal.get();
        boolean exhausted = !booting
                && refusedConnections + refused.connections() > MOST_REFUSALS
                && System.nanoTime() - lastRefusalAt < AFTER_REFUSALS.toNanos();
        if (exhausted || endpoint.credentials().password().isPresent()) {
            throw refused;
        }
    }

    private static void stopAfter(long end, RemoteException failure) throws RemoteException {
        if (System.nanoTime() - end >= 0) {
            throw failure;
        }
    }

    private SshLink attempt() throws RemoteException, InterruptedException {
        authentication = Optional.empty();
        while (true) {
            try {
                return ofEachType();
            } catch (LoginRejectedException refused) {
                if (refused.connections() == 0 || !authentication.orElseThrow().continues()) {
                    throw refused;
                }
            }
        }
    }

    private SshLink ofEachType() throws RemoteException, InterruptedException {
        List<List<String>> types = endpoint.trust() instanceof HostTrust.Fingerprint ? EACH_TYPE : List.of(List.of());
        Optional<RemoteException> first = Optional.empty();
        for (List<String> only : types) {
            HostKeyCheck check = new HostKeyCheck(host, endpoint, only);
            try {
                return connect(check);
            } catch (LoginRejectedException refused) {
                // The host has proved itself: other types of its key would change nothing.
                throw refused;
            } catch (RemoteException failed) {
                if (check.refusal().isEmpty() && first.isEmpty()) {
                    throw failed;
                }
                first = Optional.of(first.orElse(failed));
            }
        }
        throw first.orElseThrow();
    }

    private SshLink connect(HostKeyCheck check) throws RemoteException, InterruptedException {
        Optional<Jump.Machine> jump = jumps.before();
        Optional<DirectConnection> channel =
                jump.isPresent() ? Optional.of(jumps.channel(jump.get())) : Optional.empty();
        SSHClient client = new SSHClient(config);
        client.setSocketFactory(new NoDelaySockets());
        client.setConnectTimeout((int) CONNECT.toMillis());
        // Limits the wait for the server's greeting: another kind of server may never send one.
        client.setTimeout((int) GREETING.toMillis());
        client.addHostKeyVerifier(check);
        try {
            if (channel.isPresent()) {
                client.connectVia(channel.get());
            } else {
                client.connect(endpoint.address(), endpoint.port());
                client.getSocket().setSoTimeout(0);
            }
            if (authentication.isEmpty()) {
                LoginMethods login = LoginMethods.of(host, endpoint, userKeys, client);
                authentication = Optional.of(new Authentication(endpoint.user(), login));
            }
            if (!authentication.get().on(client)) {
                throw authentication.get().refusal(place());
            }
            return new SshLink(client, channel);
        } catch (IOException failed) {
            SshLink.drop(client, channel);
            throw check.refusal()
                    .map(words -> new RemoteException(words, false, failed))
                    .orElseGet(() -> ConnectFailures.because(place(), failed));
        } catch (RemoteException failed) {
            SshLink.drop(client, channel);
            throw failed;
        }
    }

    private String place() {
        return jumps.place();
    }
}

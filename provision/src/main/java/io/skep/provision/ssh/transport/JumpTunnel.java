package io.skep.provision.ssh.transport;

import io.skep.plans.pace.Reception;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Witness;
import io.skep.provision.ssh.auth.LoginRejectedException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/**
 * Reaches a host through its jump host, by opening a channel to the host's address (RFC 4254, section 7.2) on the jump
 * host's shared connection.
 *
 * @param pools returns the connection pool of a jump host, which is cached and reopened like that of any host
 */
public record JumpTunnel(String host, Endpoint endpoint, Function<Jump.Machine, ConnectionPool> pools) {

    /** Returns the jump host directly in front of the host, or empty for a direct connection. */
    Optional<Jump.Machine> jumpHost() {
        return endpoint.via().map(jump -> switch (jump) {
            case Jump.Machine machine -> machine;
            case Jump.OfTopology(String other) ->
                throw new IllegalStateException("the route to " + host + " through " + other + " was not resolved");
        });
    }

    /** Describes the route for messages, such as {@code charlie (10.0.0.3:22) through bastion (192.0.2.1:22)}. */
    String describeRoute() {
        StringBuilder route = new StringBuilder(describeHost(host, endpoint));
        Optional<Jump.Machine> jump = jumpHost();
        while (jump.isPresent()) {
            Jump.Machine machine = jump.get();
            route.append(" through ").append(describeHost(machine.name(), machine.endpoint()));
            jump = new JumpTunnel(machine.name(), machine.endpoint(), pools).jumpHost();
        }
        return route.toString();
    }

    /** An open connection to the jump host. */
    record Hop(Jump.Machine jump, SshLink link) {}

    /** Opens a channel to the host's SSH server through the jump host. */
    DirectConnection openChannel(Hop hop, GreetingWait wait) throws RemoteException, InterruptedException {
        CompletableFuture<DirectConnection> opening = new CompletableFuture<>();
        Thread.startVirtualThread(() -> requestChannel(hop.link(), opening));
        wait.blocksOn(() -> opening.completeExceptionally(new CancellationException()));
        try {
            return opening.get();
        } catch (CancellationException _) {
            throw ConnectFailures.reportedDown(describeRoute());
        } catch (ExecutionException e) {
            throw openFailure(hop, Objects.requireNonNullElse(e.getCause(), e));
        } finally {
            opening.cancel(/* mayInterruptIfRunning= */ false);
        }
    }

    /** A request cannot be withdrawn, so a channel that opens after the caller has given up is closed. */
    private void requestChannel(SshLink link, CompletableFuture<DirectConnection> opening) {
        try {
            DirectConnection channel = link.client().newDirectConnection(endpoint.address(), endpoint.port());
            if (!opening.complete(channel)) {
                channel.close();
            }
        } catch (IOException | RuntimeException e) {
            opening.completeExceptionally(e);
        }
    }

    private RemoteException openFailure(Hop hop, Throwable cause) {
        String jump = hop.jump().name();
        if (cause instanceof OpenFailException refusal) {
            return channelFailure(hop.jump(), refusal);
        } else if (cause.getCause() instanceof TimeoutException) {
            // The jump host is still trying to connect. Other hosts use the same connection to it, so that stays open.
            return new NoAnswerException(
                    "cannot reach " + describeRoute() + ": connection timed out; check that the host is running and its"
                            + " address is reachable from " + jump,
                    cause);
        }
        hop.link().close();
        return new NoAnswerException(
                "cannot reach " + describeRoute() + ": the connection to " + jump + " was lost: " + cause.getMessage(),
                cause);
    }

    /** Connects to the jump host, if any, without waiting, because the target host's retry loop also covers the jump host. */
    Optional<Hop> connectToJumpHost() throws RemoteException, InterruptedException {
        Optional<Jump.Machine> jump = jumpHost();
        return jump.isPresent() ? Optional.of(new Hop(jump.get(), connectTo(jump.get()))) : Optional.empty();
    }

    private SshLink connectTo(Jump.Machine jump) throws RemoteException, InterruptedException {
        try {
            return pools.apply(jump).linkForRead(Witness.NONE);
        } catch (LoginRejectedException e) {
            throw new LoginRejectedException(errorPrefix(jump) + e.getMessage(), e);
        } catch (RemoteException e) {
            throw new RemoteException(errorPrefix(jump) + e.getMessage(), e.retryable(), e);
        }
    }

    private String errorPrefix(Jump.Machine jump) {
        return "cannot reach " + host + " through " + jump.name() + ": ";
    }

    private RemoteException channelFailure(Jump.Machine jump, OpenFailException e) {
        String reason = switch (e.getReason()) {
            case ADMINISTRATIVELY_PROHIBITED ->
                jump.name() + " does not allow TCP forwarding; set AllowTcpForwarding yes in"
                        + " its /etc/ssh/sshd_config";
            case CONNECT_FAILED ->
                jump.name() + " cannot connect to it: " + e.getMessage()
                        + "; check that the host is running and its address is reachable from " + jump.name();
            case UNKNOWN_CHANNEL_TYPE, RESOURCE_SHORTAGE, UNKNOWN ->
                jump.name() + " cannot open a channel to it: " + e.getMessage();
        };
        boolean retryable = e.getReason() != OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
        String message = "cannot reach " + describeRoute() + ": " + reason;
        if (e.getReason() != OpenFailException.Reason.CONNECT_FAILED) {
            return new RemoteException(message, retryable, e);
        }
        // The protocol has one code for every failure to connect, and servers add the system's text.
        boolean isRefused = String.valueOf(e.getMessage()).contains("refused");
        NoAnswerException failure = new NoAnswerException(message, e);
        return isRefused && Reception.ofRefusal(endpoint.address()).isLockOut()
                ? new LockedOutException(failure)
                : failure;
    }

    private static String describeHost(String name, Endpoint endpoint) {
        String hostAndPort = endpoint.address() + ":" + endpoint.port();
        return name.equals(endpoint.address()) ? hostAndPort : name + " (" + hostAndPort + ")";
    }
}

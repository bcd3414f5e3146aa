package io.skep.provision.ssh.transport;

import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.ssh.auth.LoginRejectedException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/**
 * Reaches a host through its jump host, by opening a channel to the host's address (RFC 4254, section 7.2) on the jump
 * host's shared connection.
 *
 * @param links returns the connection pool of a jump host, which is cached and reopened like that of any host
 */
public record JumpTunnel(String host, Endpoint endpoint, Function<Jump.Machine, ConnectionPool> links) {

    /** Returns the jump host directly in front of the host, or empty for a direct connection. */
    Optional<Jump.Machine> before() {
        return endpoint.via().map(jump -> switch (jump) {
            case Jump.Machine machine -> machine;
            case Jump.OfTopology(String other) ->
                throw new IllegalStateException("the route to " + host + " through " + other + " was not resolved");
        });
    }

    /** Describes the route for messages, such as {@code charlie (10.0.0.3:22) through bastion (192.0.2.1:22)}. */
    String place() {
        StringBuilder place = new StringBuilder(at(host, endpoint));
        Optional<Jump.Machine> jump = before();
        while (jump.isPresent()) {
            Jump.Machine machine = jump.get();
            place.append(" through ").append(at(machine.name(), machine.endpoint()));
            jump = new JumpTunnel(machine.name(), machine.endpoint(), links).before();
        }
        return place.toString();
    }

    /** Opens a channel to the host's SSH server through the jump host. */
    DirectConnection channel(Jump.Machine jump) throws RemoteException, InterruptedException {
        SshLink link = link(jump);
        try {
            return link.client().newDirectConnection(endpoint.address(), endpoint.port());
        } catch (OpenFailException refused) {
            throw refused(jump, refused);
        } catch (IOException | IllegalStateException lost) {
            link.close();
            throw new RemoteException(
                    "cannot reach " + place() + ": the connection to " + jump.name() + " was lost: "
                            + lost.getMessage(),
                    true,
                    lost);
        }
    }

    /** Connects to the jump host without waiting, because the target host's retry loop also covers the jump host. */
    private SshLink link(Jump.Machine jump) throws RemoteException, InterruptedException {
        try {
            return links.apply(jump).forCommands(Duration.ZERO);
        } catch (LoginRejectedException refused) {
            throw new LoginRejectedException(lead(jump) + refused.getMessage(), refused);
        } catch (RemoteException failed) {
            throw new RemoteException(lead(jump) + failed.getMessage(), failed.retryable(), failed);
        }
    }

    private String lead(Jump.Machine jump) {
        return "cannot reach " + host + " through " + jump.name() + ": ";
    }

    private RemoteException refused(Jump.Machine jump, OpenFailException refused) {
        String why = switch (refused.getReason()) {
            case ADMINISTRATIVELY_PROHIBITED ->
                jump.name() + " does not allow TCP forwarding; set AllowTcpForwarding yes in" + " its /etc/ssh/sshd_config";
            case CONNECT_FAILED ->
                jump.name() + " cannot connect to it: " + refused.getMessage() + "; check that the host is running and its address is reachable from " + jump.name();
            case UNKNOWN_CHANNEL_TYPE, RESOURCE_SHORTAGE, UNKNOWN ->
                jump.name() + " cannot open a channel to it: " + refused.getMessage();
        };
        boolean later = refused.getReason() != OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
        return new RemoteException("cannot reach " + place() + ": " + why, later, refused);
    }

    private static String at(String name, Endpoint endpoint) {
        String where = endpoint.address() + ":" + endpoint.port();
        return name.equals(endpoint.address()) ? where : name + " (" + where + ")";
    }
}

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
 * The way to one host through the jump before it: the jump's connection, which all hosts behind it share, and on it a channel to the host's
 * address (RFC 4254, section 7.2).
 *
 * @param links the connections to a jump, kept and opened again like any host's
 */
public record JumpTunnel(String host, Endpoint endpoint, Function<Jump.Machine, ConnectionPool> links) {

    /** The jump just before the host; empty where it is reached from here. */
    Optional<Jump.Machine> before() {
        return endpoint.via().map(jump -> switch (jump) {
            case Jump.Machine machine -> machine;
            case Jump.OfTopology(String other) ->
                throw new IllegalStateException("the way to " + host + " through " + other + " was not filled in");
        });
    }

    /** Where the host is, for people: {@code charlie (10.0.0.3:22) through bastion (192.0.2.1:22)}. */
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

    /** A channel to the host's SSH server, through the jump before it. */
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

    /** The host's own patience waits for the jump too. */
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
                jump.name() + " does not pass connections on; set AllowTcpForwarding yes in"
                        + " /etc/ssh/sshd_config there";
            case CONNECT_FAILED ->
                jump.name() + " does not reach it: " + refused.getMessage() + "; is its address right, as seen from "
                        + jump.name() + ", and is it up?";
            case UNKNOWN_CHANNEL_TYPE, RESOURCE_SHORTAGE, UNKNOWN ->
                jump.name() + " opens no channel to it: " + refused.getMessage();
        };
        boolean later = refused.getReason() != OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
        return new RemoteException("cannot reach " + place() + ": " + why, later, refused);
    }

    private static String at(String name, Endpoint endpoint) {
        String where = endpoint.address() + ":" + endpoint.port();
        return name.equals(endpoint.address()) ? where : name + " (" + where + ")";
    }
}

package io.skep.provision.ssh.transport;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.pace.Reception;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.TimeLimits;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;

/** Translates connection failures into user-facing errors and decides whether they are retryable. */
final class ConnectFailures {

    private static final String TURNED_AWAY =
            "its SSH server turns this machine's address away for now, as OpenSSH does"
                    + " after failed logins (PerSourcePenalties) and with too many logins at once (MaxStartups); check user and"
                    + " key, and try again in a minute";

    private ConnectFailures() {}

    /** Returns whether the server is up, but refused to talk to this address. */
    static boolean isTurnedAway(RemoteException failure) {
        return FailureMessage.of(failure).endsWith(TURNED_AWAY);
    }

    /** Returns whether the server accepted the connection, and closed it before the login. */
    static boolean wasClosedByServer(RemoteException failure) {
        return failure instanceof NoAnswerException
                && failure.getCause() instanceof SSHException closed
                && !(closed.getCause() instanceof SocketTimeoutException
                        || closed.getCause() instanceof TimeoutException);
    }

    /** Returns what a failed attempt means for the pace of the next, given the start of what the server sent. */
    static Reception classify(Endpoint endpoint, IOException failure, String received) {
        if (isTurningAway(received)) {
            return Reception.REFUSED;
        }
        return failure instanceof SSHException
                ? Reception.ofMissingGreeting(failure)
                : Reception.ofFailure(endpoint.address(), failure);
    }

    private static boolean isTurningAway(String received) {
        return received.startsWith("Not allowed at this time") || received.startsWith("Exceeded MaxStartups");
    }

    /** Returns the error for an attempt that was given up early. */
    static NoAnswerException reportedDown(String target) {
        return new NoAnswerException(
                "cannot reach " + target + ": it does not answer, and the managers list its node as down");
    }

    /** Returns the error for a failed attempt, given the start of what the server sent. */
    static RemoteException toRemoteException(String target, IOException failure, String received) {
        return isTurningAway(received)
                ? new RemoteException("cannot reach " + target + ": " + TURNED_AWAY, true, failure)
                : toRemoteException(target, failure);
    }

    /** Returns the error for a failed attempt. {@code target} has the form {@code bravo (10.0.0.2:22)}. */
    static RemoteException toRemoteException(String target, IOException failure) {
        String message = "cannot reach " + target + ": " + describe(failure);
        return isRetryable(failure)
                ? new NoAnswerException(message, failure)
                : new RemoteException(message, /* retryable= */ false, failure);
    }

    private static String describe(IOException failure) {
        return switch (failure) {
            case NoRouteToHostException _ ->
                "no route to host; check that the address is correct and the machine is running";
            case ConnectException refused
            when FailureMessage.of(refused).contains("refused") ->
                "connection refused; check that the host is running and its SSH server listens on this port, and that no firewall"
                        + " limits or bans this machine's address";
            case SocketTimeoutException _ ->
                "connection timed out; check that the address is correct and the firewall allows SSH";
            case UnknownHostException _ ->
                "the host name does not resolve; set address to an IP address in the driver block";
            case SSHException negotiation
            when FailureMessage.of(negotiation).contains("settlement") ->
                "its SSH server has no algorithm in common with skep: " + FailureMessage.of(negotiation);
            case SSHException certificate
            when FailureMessage.of(certificate).contains("certificate check failed") ->
                "its host certificate is invalid: " + FailureMessage.of(certificate);
            case SSHException timeout
            when timeout.getCause() instanceof SocketTimeoutException ->
                "the port is open, but no SSH server responds in time " + TimeLimits.HINT
                        + "; check that this is the SSH port";
            case SSHException other
            when FailureMessage.of(other).contains("identification") ->
                "the connection was closed before login (" + FailureMessage.of(other)
                        + "); the host may still be booting, it may turn this address away after failed logins, or this is"
                        + " not its SSH port";
            case SSHException closed ->
                "the connection was closed before login (" + FailureMessage.of(closed)
                        + "); the host may still be booting";
            default -> FailureMessage.of(failure);
        };
    }

    private static boolean isRetryable(IOException failure) {
        return switch (failure) {
            case UnknownHostException _ -> false;
            case SSHException ssh ->
                ssh.getDisconnectReason() != DisconnectReason.KEY_EXCHANGE_FAILED
                        && !FailureMessage.of(ssh).contains("settlement");
            default -> true;
        };
    }
}

package io.skep.provision.ssh.transport;

import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;

/** Translates connection failures into user-facing errors and decides whether they are retryable. */
final class ConnectFailures {

    private ConnectFailures() {}

    /** Returns the error for a failed attempt. {@code target} has the form {@code bravo (10.0.0.2:22)}. */
    static RemoteException because(String place, IOException failed) {
        return new RemoteException("cannot reach " + place + ": " + words(failed), retryable(failed), failed);
    }

    private static String words(IOException failed) {
        return switch (failed) {
            case NoRouteToHostException _ -> "no route to host; check that the address is correct and the machine is running";
            case ConnectException refused
            when text(refused).contains("refused") ->
                "connection refused; check that the host is running and its SSH server listens on this port";
            case SocketTimeoutException _ -> "connection timed out; check that the address is correct and the firewall allows SSH";
            case UnknownHostException _ -> "the host name does not resolve; set address to an IP address in the driver block";
            case SSHException settled
            when text(settled).contains("settlement") ->
                "its SSH server has no algorithm in common with skep: " + text(settled);
            case SSHException certificate
            when text(certificate).contains("certificate check failed") ->
                "its host certificate is invalid: " + text(certificate);
            case SSHException silent
            when silent.getCause() instanceof SocketTimeoutException ->
                "the port is open, but no SSH server responds; check that this is the SSH port";
            case SSHException other
            when text(other).contains("identification") ->
                "the connection was closed before login (" + text(other)
                        + "); the host may still be booting, or this is not its SSH port";
            case SSHException closed ->
                "the connection was closed before login (" + text(closed) + "); the host may still be booting";
            default -> text(failed);
        };
    }

    private static boolean retryable(IOException failed) {
        return switch (failed) {
            case UnknownHostException _ -> false;
            case SSHException ssh ->
                ssh.getDisconnectReason() != DisconnectReason.KEY_EXCHANGE_FAILED
                        && !text(ssh).contains("settlement");
            default -> true;
        };
    }

    private static String text(Exception failed) {
        String message = failed.getMessage();
        return message == null ? failed.getClass().getSimpleName() : message;
    }
}

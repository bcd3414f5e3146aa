package io.skep.provision.ssh.auth;

import io.skep.provision.ssh.auth.LoginMethods.Offer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AuthMethod;
import net.schmizz.sshj.userauth.method.AuthNone;

/**
 * One attempt to log in. A server disconnects after a few rejected keys (MaxAuthTries), so the attempt may continue on
 * another connection. Not thread-safe.
 */
public final class Authentication {

    /** Stays below the five refused connections after which fail2ban bans an address by default. */
    private static final int MAX_CONNECTIONS = 4;

    private static final String PUBLIC_KEY_METHOD = "publickey";

    private final String user;
    private final List<Offer> remaining;
    private final Set<String> problems;
    private final Set<String> offered = new LinkedHashSet<>();
    private final Set<String> skippedMethods = new LinkedHashSet<>();
    private List<String> allowedMethods = List.of();
    private String banner = "";
    private Optional<String> disconnectReason = Optional.empty();
    private boolean maxAuthTriesExceeded;
    private boolean partialSuccess;
    private boolean keyOffered;
    private boolean passwordOffered;
    private int connections;

    public Authentication(String user, LoginMethods login) {
        this.user = user;
        this.remaining = new ArrayList<>(login.offers());
        this.problems = new LinkedHashSet<>(login.problems());
    }

    /** Offers credentials until the server accepts one, disconnects, or allows none of the rest. Returns whether the user is logged in. */
    public boolean authenticate(SSHClient client) throws IOException {
        connections++;
        disconnectReason = Optional.empty();
        maxAuthTriesExceeded = false;
        // Like ssh, start with the "none" method: the response lists the methods that the server allows.
        if (tryMethod(client, new AuthNone())) {
            return true;
        }
        for (int tried = 0; disconnectReason.isEmpty(); tried++) {
            Optional<Offer> next = remaining.stream()
                    .filter(offer ->
                            allowedMethods.contains(offer.method().get().getName()))
                    .findFirst();
            if (next.isEmpty()) {
                remaining.forEach(
                        offer -> skippedMethods.add(offer.method().get().getName()));
                return false;
            }
            AuthMethod method = next.get().method().get();
            boolean isKey = method.getName().equals(PUBLIC_KEY_METHOD);
            keyOffered |= isKey;
            passwordOffered |= !isKey;
            offered.add(next.get().description());
            if (tryMethod(client, method)) {
                return true;
            }
            // Some servers disconnect without examining the last key, so that one is offered again.
            if (!maxAuthTriesExceeded || !isKey || tried == 0) {
                remaining.remove(next.get());
            }
        }
        return false;
    }

    /** Returns whether another connection should offer the remaining credentials. A password is never sent twice. */
    public boolean shouldContinue() {
        return maxAuthTriesExceeded && !passwordOffered && !remaining.isEmpty() && connections < MAX_CONNECTIONS;
    }

    /** Returns the error to throw after {@link #authenticate} has returned false. */
    public LoginRejectedException toException(String target) {
        List<String> details = new ArrayList<>();
        details.add(describeFailure());
        details.addAll(problems);
        if (!banner.isBlank()) {
            details.add("server banner: " + banner.strip());
        }
        return new LoginRejectedException(
                "cannot log in to " + target + ": " + String.join("; ", details), connections);
    }

    private boolean tryMethod(SSHClient client, AuthMethod method) throws IOException {
        try {
            client.auth(user, method);
            return true;
        } catch (UserAuthException e) {
            allowedMethods = List.copyOf(client.getUserAuth().getAllowedMethods());
            partialSuccess = client.getUserAuth().hadPartialSuccess();
            banner = client.getUserAuth().getBanner();
            recordFailure(e);
            return false;
        }
    }

    /**
     * Records why a method failed. SSHJ reports a disconnect, a timeout and a failed signature as causes of a
     * rejection.
     */
    private void recordFailure(UserAuthException failure) throws IOException {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof TransportException transportFailure) {
                String reason = String.valueOf(transportFailure.getMessage());
                boolean deliberate = transportFailure.getDisconnectReason() != DisconnectReason.UNKNOWN
                        && transportFailure.getDisconnectReason() != DisconnectReason.CONNECTION_LOST;
                // sshd silently drops an account that PAM denies, so a disconnect after any credential counts as a
                // rejection.
                if (!deliberate && offered.isEmpty() && banner.isBlank()) {
                    throw transportFailure;
                }
                maxAuthTriesExceeded = reason.contains("Too many");
                disconnectReason = Optional.of(reason);
                return;
            }
            if (cause instanceof TimeoutException) {
                disconnectReason = Optional.of("timed out");
                return;
            }
            if (cause instanceof IOException && !(cause instanceof SSHException)) {
                problems.add(String.valueOf(cause.getMessage()));
                return;
            }
        }
    }

    private String describeFailure() {
        String methods = String.join(", ", allowedMethods);
        String tried = String.join(" or ", offered);
        if (maxAuthTriesExceeded && !passwordOffered && !remaining.isEmpty()) {
            return "the server disconnected after too many rejected keys (MaxAuthTries), before all keys were tried for "
                    + user + "; check user in the driver block, and set key to the correct key or its .pub file";
        }
        if (disconnectReason.isPresent() && !maxAuthTriesExceeded) {
            return "the server aborted the login of " + user + " (" + disconnectReason.get()
                    + "); the account may be expired or denied by PAM; check the sshd log on the host";
        }
        if (partialSuccess && !allowedMethods.contains(PUBLIC_KEY_METHOD) && !passwordOffered) {
            return "the server accepts the key of " + user + " but also requires " + methods
                    + " (AuthenticationMethods); set password = var.NAME in the driver block. One-time codes are not supported";
        }
        String noPasswords =
                "the server does not accept passwords (PasswordAuthentication no); it allows only: " + methods;
        if (offered.isEmpty()) {
            return skippedMethods.contains(PUBLIC_KEY_METHOD)
                    ? "the server does not accept keys (PubkeyAuthentication no); it allows only: " + methods
                            + "; set password = var.NAME in the driver block"
                    : noPasswords + "; set key in the driver block";
        }
        String failurePrefix = "authentication failed for " + user + " with " + tried + "; ";
        if (!keyOffered) {
            return failurePrefix + "check user and password in the driver block"
                    + (user.equals("root") ? ", and PermitRootLogin on the host" : "");
        }
        return failurePrefix + "check user and key in the driver block, or add the public key to ~" + user
                + "/.ssh/authorized_keys on the host"
                + (user.equals("root") ? ", which must also allow root to log in (PermitRootLogin)" : "")
                + (!passwordOffered && skippedMethods.contains("password") ? "; " + noPasswords : "");
    }
}

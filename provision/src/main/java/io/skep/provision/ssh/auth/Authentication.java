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
 * One attempt to log in. A server disconnects after a few refused keys (MaxAuthTries), so the attempt may continue on another connection.
 * Used by one thread.
 */
public final class Authentication {

    /** fail2ban bans an address after five refused connections by default. */
    private static final int MOST_CONNECTIONS = 4;

    private static final String KEYS = "publickey";

    private final String user;
    private final List<Offer> remaining;
    private final Set<String> problems;
    private final Set<String> offered = new LinkedHashSet<>();
    private final Set<String> skipped = new LinkedHashSet<>();
    private List<String> allowed = List.of();
    private String banner = "";
    private Optional<String> disconnected = Optional.empty();
    private boolean tooMany;
    private boolean partial;
    private boolean keyOffered;
    private boolean passwordOffered;
    private int connections;

    public Authentication(String user, LoginMethods login) {
        this.user = user;
        this.remaining = new ArrayList<>(login.offers());
        this.problems = new LinkedHashSet<>(login.problems());
    }

    /** Offers credentials until the server accepts one, disconnects, or allows none of the rest. Returns whether the user is logged in. */
    public boolean on(SSHClient client) throws IOException {
        connections++;
        disconnected = Optional.empty();
        tooMany = false;
        // As ssh does: the answer lists the methods that the server allows.
        if (accepts(client, new AuthNone())) {
            return true;
        }
        for (int tried = 0; disconnected.isEmpty(); tried++) {
            Optional<Offer> next = remaining.stream()
                    .filter(offer -> allowed.contains(offer.method().get().getName()))
                    .findFirst();
            if (next.isEmpty()) {
                remaining.forEach(offer -> skipped.add(offer.method().get().getName()));
                return false;
            }
            AuthMethod method = next.get().method().get();
            boolean key = method.getName().equals(KEYS);
            keyOffered |= key;
            passwordOffered |= !key;
            offered.add(next.get().description());
            if (accepts(client, method)) {
                return true;
            }
            // Some servers disconnect without examining the last key, so that one is offered again.
            if (!tooMany || !key || tried == 0) {
                remaining.remove(next.get());
            }
        }
        return false;
    }

    /** Whether another connection should offer the remaining credentials. A password is never sent twice. */
    public boolean continues() {
        return tooMany && !passwordOffered && !remaining.isEmpty() && connections < MOST_CONNECTIONS;
    }

    /** The error after {@link #on} has returned false. */
    public LoginRejectedException refusal(String place) {
        List<String> parts = new ArrayList<>();
        parts.add(cause());
        parts.addAll(problems);
        if (!banner.isBlank()) {
            parts.add("the host said: " + banner.strip());
        }
        return new LoginRejectedException("cannot log in to " + place + ": " + String.join("; ", parts), connections);
    }

    private boolean accepts(SSHClient client, AuthMethod method) throws IOException {
        try {
            client.auth(user, method);
            return true;
        } catch (UserAuthException refused) {
            allowed = List.copyOf(client.getUserAuth().getAllowedMethods());
            partial = client.getUserAuth().hadPartialSuccess();
            banner = client.getUserAuth().getBanner();
            examine(refused);
            return false;
        }
    }

    /** SSHJ reports a disconnect, a timeout and a failed signature as causes of a refusal. */
    private void examine(UserAuthException refused) throws IOException {
        for (Throwable cause = refused.getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof TransportException lost) {
                String reason = String.valueOf(lost.getMessage());
                boolean deliberate = lost.getDisconnectReason() != DisconnectReason.UNKNOWN
                        && lost.getDisconnectReason() != DisconnectReason.CONNECTION_LOST;
                // sshd drops an account that PAM denies without a word, so after any credential this is a refusal.
                if (!deliberate && offered.isEmpty() && banner.isBlank()) {
                    throw lost;
                }
                tooMany = reason.contains("Too many");
                disconnected = Optional.of(reason);
                return;
            }
            if (cause instanceof TimeoutException) {
                disconnected = Optional.of("no answer in time");
                return;
            }
            if (cause instanceof IOException && !(cause instanceof SSHException)) {
                problems.add(String.valueOf(cause.getMessage()));
                return;
            }
        }
    }

    private String cause() {
        String methods = String.join(", ", allowed);
        String tried = String.join(" or ", offered);
        if (tooMany && !passwordOffered && !remaining.isEmpty()) {
            return "the server disconnected after too many refused keys (MaxAuthTries), before all were offered to "
                    + user + "; check user, and set key in the driver block to the right key or its .pub file";
        }
        if (disconnected.isPresent() && !tooMany) {
            return "the login of " + user + " was cut off (" + disconnected.get()
                    + "); the account may be expired or denied by PAM, see the log of sshd on the host";
        }
        if (partial && !allowed.contains(KEYS) && !passwordOffered) {
            return "the server accepts the key of " + user + " but also requires " + methods
                    + " (AuthenticationMethods); set password = var.NAME in the driver block. One-time codes are not supported";
        }
        String noPasswords =
                "the server does not accept passwords (PasswordAuthentication no); it allows only: " + methods;
        if (offered.isEmpty()) {
            return skipped.contains(KEYS)
                    ? "the server does not accept keys (PubkeyAuthentication no); it allows only: " + methods
                            + "; set password = var.NAME in the driver block"
                    : noPasswords + "; set key in the driver block";
        }
        String refused = user + " may not come in with " + tried + "; ";
        if (!keyOffered) {
            return refused + "check user and password in the driver block"
                    + (user.equals("root") ? ", and PermitRootLogin on the host" : "");
        }
        return refused + "check user and key in the driver block, or add the public key to ~" + user
                + "/.ssh/authorized_keys on the host"
                + (user.equals("root") ? ", which must also allow root to log in (PermitRootLogin)" : "")
                + (!passwordOffered && skipped.contains("password") ? "; " + noPasswords : "");
    }
}

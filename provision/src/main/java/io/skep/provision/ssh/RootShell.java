package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds command lines that run a script as root, whatever the user's login shell is. The script runs in a POSIX shell
 * with the C locale and the standard search path. Users other than root go through {@code sudo}, which receives its
 * password, if there is one, ahead of the command's own input.
 *
 * <p>sshd passes the line to the login shell, which may be fish or tcsh. Shells agree on single-quoted arguments only
 * if these contain no quote, backslash pair, exclamation mark or line break, so the script is sent escaped and {@code
 * printf} restores it.
 */
final class RootShell {

    private static final List<String> PLAIN =
            List.of("env", "LC_ALL=C", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "sh", "-c");
    private static final List<String> SILENT_SUDO = List.of("env", "LC_ALL=C", "sudo", "-n", "--");
    private static final List<String> ASKING_SUDO = List.of("env", "LC_ALL=C", "sudo", "-S", "-p", "", "--");
    private static final int SIGNALS = 128;
    private static final int LAST_SIGNAL = 192;

    /** csh limits the length of an argument. */
    private static final int LONGEST_WORD = 900;

    private static final String MARK = "skep begins here";
    private static final String ANNOUNCE = "echo " + PreambleFilter.MARKER + "; echo " + PreambleFilter.MARKER + " >&2";
    private static final String START = ANNOUNCE + "; exec sh -c \"$(printf %b \"$@\")\"";

    /**
     * Discards input up to the marker line and then starts the script, because sudo may or may not have consumed the
     * password.
     */
    private static final String AFTER_MARK =
            "while IFS= read -r line; do [ \"$line\" = \"" + MARK + "\" ] && { " + START + "; }; done; exit 71";

    private final String host;
    private final String user;
    private final Optional<Value> password;

    RootShell(String host, Endpoint endpoint) {
        this.host = host;
        this.user = endpoint.user();
        this.password =
                user.equals("root") ? Optional.empty() : endpoint.credentials().sudoPassword();
    }

    String host() {
        return host;
    }

    /**
     * Returns whether sudo is given a password. If so, verify it once with {@link #trial} before running any command.
     */
    boolean asks() {
        return password.isPresent();
    }

    /** Returns the command line that runs the script as root. */
    String line(String script) {
        // With exec, no exit handler of the login shell prints after the command.
        List<String> words = new ArrayList<>(List.of("exec"));
        if (!user.equals("root")) {
            words.addAll(asks() ? ASKING_SUDO : SILENT_SUDO);
        }
        words.addAll(PLAIN);
        words.addAll(List.of(asks() ? AFTER_MARK : START, "sh"));
        words.addAll(escaped(script));
        return Command.quoted(words);
    }

    /** Returns the arguments for {@code printf %b} that print the script. */
    private static List<String> escaped(String script) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (byte next : script.getBytes(StandardCharsets.UTF_8)) {
            if (word.length() >= LONGEST_WORD) {
                words.add(word.toString());
                word.setLength(0);
            }
            // zsh expands an unquoted argument that starts with an equals sign.
            boolean special = next == '\'' || next == '\\' || next == '!' || (next == '=' && word.isEmpty());
            if (next == '\n') {
                word.append("\\n");
            } else if (special || next < ' ' || next > '~') {
                word.append("\\0%03o".formatted(Byte.toUnsignedInt(next)));
            } else {
                word.append((char) next);
            }
        }
        words.add(word.toString());
        return words;
    }

    /** Returns the bytes to write to standard input ahead of the command's own input. */
    byte[] before() throws RemoteException {
        return asks() ? (revealed() + "\n" + MARK + "\n").getBytes(StandardCharsets.UTF_8) : new byte[0];
    }

    /** Returns the command's input, prefixed with the sudo password if there is one. */
    InputStream fed(InputStream input) throws RemoteException {
        return asks() ? new SequenceInputStream(new ByteArrayInputStream(before()), input) : input;
    }

    /**
     * Returns a no-op command line that verifies the sudo password. Its only input is the password, so a wrong one is
     * tried only once.
     */
    String trial() {
        return Command.quoted(
                List.of("exec", "env", "LC_ALL=C", "sudo", "-k", "-S", "-p", "", "--", "sh", "-c", ANNOUNCE));
    }

    byte[] trialInput() throws RemoteException {
        return (revealed() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private String revealed() throws RemoteException {
        Value known = Values.revealed(password.orElseThrow());
        if (known instanceof Text(String text)) {
            return text;
        }
        throw new RemoteException(
                "cannot become root on " + host + ": the sudo_password of " + user + " is not available", false);
    }

    /**
     * Throws unless the {@link #trial} succeeded. Its command cannot fail, so any failure is a rejection by sudo,
     * whatever the message.
     */
    void checkTrial(RemoteExec.Ended ended) throws RemoteException {
        check(ended, "sudo on " + host + " failed for " + user + " with the configured sudo_password");
    }

    /** Throws if the command did not start because sudo, the login shell or a forced command rejected it. */
    void checkStarted(RemoteExec.Ended ended) throws RemoteException {
        check(
                ended,
                user + " can log in to " + host + " but cannot run commands there (test with `ssh " + user + "@ADDRESS " + (user.equals("root") ? "" : "sudo ") + "true`). The host responded");
    }

    private void check(RemoteExec.Ended ended, String failure) throws RemoteException {
        if (ended.instead().isEmpty()) {
            return;
        }
        String printed = ended.instead().get();
        int exit = ended.exit();
        Optional<String> bySudo = user.equals("root") ? Optional.empty() : sudoRefusal(exit, printed);
        if (bySudo.isPresent()) {
            throw new RemoteException(bySudo.get(), false);
        }
        // Forced commands in cloud images print advice and exit with 142, so the status alone does not indicate a
        // signal.
        if (!ended.err().isEmpty() || (printed.isEmpty() && exit > SIGNALS && exit <= LAST_SIGNAL)) {
            throw new RemoteException("a signal terminated the session on " + host + " before the command started", true);
        }
        throw new RemoteException(failure + ": " + (printed.isEmpty() ? "exit status " + exit : printed), false);
    }

    private Optional<String> sudoRefusal(int exit, String printed) {
        String who = user + " on " + host;
        String allow = "as root on the host, run: echo '" + user + " ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/skep";
        if (exit == 127 && printed.lines().anyMatch(line -> line.matches("env: .*sudo.*(not found|No such file).*"))) {
            return Optional.of(who + " is not root, and sudo is not installed. Install sudo on the host, or log in as root");
        }
        if (printed.contains("sudo: sorry, you must have a tty")) {
            return Optional.of(who + " may use sudo only on a terminal. On the host, run: echo 'Defaults:" + user + " !requiretty' | sudo tee /etc/sudoers.d/skep-" + user);
        }
        if (printed.contains("is not in the sudoers file") || printed.contains("may not run sudo")) {
            return Optional.of(who + " may not become root: the user is not in the sudoers file; " + allow);
        }
        if (printed.contains("is not allowed to execute")) {
            return Optional.of(who + " may not become root: the sudoers file allows only certain commands; " + allow);
        }
        if (asks()
                && (printed.contains("incorrect password attempt") || printed.contains("no password was provided"))) {
            return Optional.of("sudo on " + host + " rejected the sudo_password for " + user);
        }
        if (printed.contains("sudo: a password is required") || printed.contains("sudo: a terminal is required")) {
            return Optional.of(who + " may not become root without a password, or is not in the sudoers file. Set" + " sudo_password = var.NAME in the driver block or, " + allow);
        }
        return Optional.empty();
    }
}

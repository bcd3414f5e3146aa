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
 * How a shell line is run as root on a host, whatever the login shell of the user is: in a POSIX shell, with plain English messages and the
 * usual search path; for other users than root through {@code sudo}, which is told its password, where there is one, before the command's
 * own input.
 *
 * <p>sshd hands the line to the login shell, which may be fish or tcsh. Shells agree on single-quoted words only while these hold no quote,
 * backslash pair, exclamation mark or line break, so the script travels escaped and {@code printf} restores it.
 */
final class RootShell {

    private static final List<String> PLAIN =
            List.of("env", "LC_ALL=C", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "sh", "-c");
    private static final List<String> SILENT_SUDO = List.of("env", "LC_ALL=C", "sudo", "-n", "--");
    private static final List<String> ASKING_SUDO = List.of("env", "LC_ALL=C", "sudo", "-S", "-p", "", "--");
    private static final int SIGNALS = 128;
    private static final int LAST_SIGNAL = 192;

    /** csh limits the length of a word. */
    private static final int LONGEST_WORD = 900;

    private static final String MARK = "skep begins here";
    private static final String ANNOUNCE = "echo " + PreambleFilter.MARKER + "; echo " + PreambleFilter.MARKER + " >&2";
    private static final String START = ANNOUNCE + "; exec sh -c \"$(printf %b \"$@\")\"";

    /** Whether sudo takes the password is its own affair: what it left of the lines before the mark is no input of the command. */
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

    /** Whether sudo is told a password: it is to be tried once, with {@link #trial}, before anything is run. */
    boolean asks() {
        return password.isPresent();
    }

    /** The line to send. */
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

    /** Arguments for {@code printf %b} that print the script. */
    private static List<String> escaped(String script) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        for (byte next : script.getBytes(StandardCharsets.UTF_8)) {
            if (word.length() >= LONGEST_WORD) {
                words.add(word.toString());
                word.setLength(0);
            }
            // zsh expands an unquoted word that starts with an equals sign.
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

    /** What is written to the line's standard input before the command's own. */
    byte[] before() throws RemoteException {
        return asks() ? (revealed() + "\n" + MARK + "\n").getBytes(StandardCharsets.UTF_8) : new byte[0];
    }

    /** The command's input with what comes before it. */
    InputStream fed(InputStream input) throws RemoteException {
        return asks() ? new SequenceInputStream(new ByteArrayInputStream(before()), input) : input;
    }

    /** A line that does nothing as root. Its input is the password and no more, so that a wrong one is tried only once. */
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
                "cannot become root on " + host + ": the sudo_password of " + user + " is not known here", false);
    }

    /** Fails unless the {@link #trial} went well: its command cannot fail, so it is sudo that refused, in whatever words. */
    void checkTrial(RemoteExec.Ended ended) throws RemoteException {
        check(ended, "sudo on " + host + " does not make " + user + " root with the sudo_password given");
    }

    /** Fails if the command did not start: sudo, the login shell or a forced command refused it. */
    void checkStarted(RemoteExec.Ended ended) throws RemoteException {
        check(
                ended,
                user + " can log in to " + host + " but cannot run commands there (try: ssh " + user + "@ADDRESS "
                        + (user.equals("root") ? "" : "sudo ") + "true). The host answered");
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
        // Forced commands of cloud images print their advice and exit with 142, so the status alone does not show a
        // signal.
        if (!ended.err().isEmpty() || (printed.isEmpty() && exit > SIGNALS && exit <= LAST_SIGNAL)) {
            throw new RemoteException("a signal ended the session on " + host + " before the command started", true);
        }
        throw new RemoteException(failure + ": " + (printed.isEmpty() ? "exit status " + exit : printed), false);
    }

    private Optional<String> sudoRefusal(int exit, String printed) {
        String who = user + " on " + host;
        String allow = "as root on the host, run: echo '" + user + " ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/skep";
        if (exit == 127 && printed.lines().anyMatch(line -> line.matches("env: .*sudo.*(not found|No such file).*"))) {
            return Optional.of(who + " is not root and there is no sudo; install sudo there, or log in as root");
        }
        if (printed.contains("sudo: sorry, you must have a tty")) {
            return Optional.of(who + " may use sudo on a terminal only; on the host, run: echo 'Defaults:" + user
                    + " !requiretty' | sudo tee /etc/sudoers.d/skep-" + user);
        }
        if (printed.contains("is not in the sudoers file") || printed.contains("may not run sudo")) {
            return Optional.of(who + " may not become root: the user is not in the sudoers file; " + allow);
        }
        if (printed.contains("is not allowed to execute")) {
            return Optional.of(who + " may not become root: the sudoers file allows only certain commands; " + allow);
        }
        if (asks()
                && (printed.contains("incorrect password attempt") || printed.contains("no password was provided"))) {
            return Optional.of("sudo on " + host + " does not take the sudo_password given for " + user);
        }
        if (printed.contains("sudo: a password is required") || printed.contains("sudo: a terminal is required")) {
            return Optional.of(who + " may not become root without a password, or is not in the sudoers file; set"
                    + " sudo_password = var.NAME in its driver block or, " + allow);
        }
        return Optional.empty();
    }
}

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
import java.util.regex.Pattern;

/**
 * Builds command lines that run a script as root, whatever the user's login shell is. The script runs in a POSIX shell
 * with the C locale and the standard search path. Users other than root go through {@code sudo}, which receives its
 * password, if there is one, ahead of the command's own input.
 *
 * <p>sshd passes the line to the login shell, which may be fish or tcsh. These shells interpret a single-quoted
 * argument the same way only if it contains no quote, backslash pair, exclamation mark or line break, so the script is
 * sent escaped and {@code printf} restores it.
 */
final class RootShell {

    private static final List<String> POSIX_SHELL =
            List.of("env", "LC_ALL=C", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "sh", "-c");
    private static final List<String> SUDO_WITHOUT_PASSWORD = List.of("env", "LC_ALL=C", "sudo", "-n", "--");
    private static final List<String> SUDO_WITH_PASSWORD = List.of("env", "LC_ALL=C", "sudo", "-S", "-p", "", "--");
    /**
     * The file to which errors tell users to append. It is not {@code skep-USER}, which a {@code user} block overwrites
     * or deletes. The name sorts last, because the last setting counts.
     */
    private static final String ADVISED_SUDOERS = "/etc/sudoers.d/zz-skep";

    private static final int SIGNAL_EXIT_BASE = 128;
    private static final int MAX_SIGNAL_EXIT = 192;

    // The wordings of sudo, then those of sudo-rs, whose prefix is "sudo-rs:" in some versions.
    private static final Pattern PASSWORD_REJECTED = Pattern.compile("(?i)incorrect password attempt"
            + "|no password was provided|Authentication failed, try again|incorrect authentication attempts");
    private static final Pattern PASSWORD_REQUIRED =
            Pattern.compile("(?i)sudo(-rs)?: (a password|a terminal|interactive authentication) is required");

    /** csh limits the length of an argument. */
    private static final int MAX_ARG_LENGTH = 900;

    private static final String INPUT_MARKER = "skep begins here";
    private static final String PRINT_OUTPUT_MARKER =
            "echo " + PreambleFilter.MARKER + "; echo " + PreambleFilter.MARKER + " >&2";
    private static final String START = PRINT_OUTPUT_MARKER + "; exec sh -c \"$(printf %b \"$@\")\"";

    /**
     * Discards input up to the marker line and then starts the script, because sudo may or may not have consumed the
     * password.
     */
    private static final String START_AFTER_INPUT_MARKER =
            "while IFS= read -r line; do [ \"$line\" = \"" + INPUT_MARKER + "\" ] && { " + START + "; }; done; exit 71";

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
     * Returns whether sudo is given a password. If so, verify it once with {@link #sudoCheckLine} before running any command.
     */
    boolean usesSudoPassword() {
        return password.isPresent();
    }

    /** Returns the command line that runs the script as root. */
    String commandLine(String script) {
        // Use exec so that the login shell's exit handlers cannot print anything after the command.
        List<String> args = new ArrayList<>(List.of("exec"));
        if (!user.equals("root")) {
            args.addAll(usesSudoPassword() ? SUDO_WITH_PASSWORD : SUDO_WITHOUT_PASSWORD);
        }
        args.addAll(POSIX_SHELL);
        args.addAll(List.of(usesSudoPassword() ? START_AFTER_INPUT_MARKER : START, "sh"));
        args.addAll(escape(script));
        return Command.quoteAll(args);
    }

    /** Returns the arguments for {@code printf %b} that print the script. */
    private static List<String> escape(String script) {
        List<String> args = new ArrayList<>();
        StringBuilder arg = new StringBuilder();
        for (byte next : script.getBytes(StandardCharsets.UTF_8)) {
            if (arg.length() >= MAX_ARG_LENGTH) {
                args.add(arg.toString());
                arg.setLength(0);
            }
            // zsh expands an unquoted argument that starts with an equals sign.
            boolean special = next == '\'' || next == '\\' || next == '!' || (next == '=' && arg.isEmpty());
            if (next == '\n') {
                arg.append("\\n");
            } else if (special || next < ' ' || next > '~') {
                arg.append("\\0%03o".formatted(Byte.toUnsignedInt(next)));
            } else {
                arg.append((char) next);
            }
        }
        args.add(arg.toString());
        return args;
    }

    /** Returns the bytes to write to standard input ahead of the command's own input. */
    byte[] inputPrefix() throws RemoteException {
        return usesSudoPassword()
                ? (revealPassword() + "\n" + INPUT_MARKER + "\n").getBytes(StandardCharsets.UTF_8)
                : new byte[0];
    }

    /** Returns the command's input, prefixed with the sudo password if there is one. */
    InputStream prefixInput(InputStream input) throws RemoteException {
        return usesSudoPassword() ? new SequenceInputStream(new ByteArrayInputStream(inputPrefix()), input) : input;
    }

    /**
     * Returns a no-op command line that verifies the sudo password. Its only input is the password, so a wrong one is
     * tried only once.
     */
    String sudoCheckLine() {
        return Command.quoteAll(List.of(
                "exec", "env", "LC_ALL=C", "sudo", "-k", "-S", "-p", "", "--", "sh", "-c", PRINT_OUTPUT_MARKER));
    }

    byte[] sudoCheckInput() throws RemoteException {
        return (revealPassword() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private String revealPassword() throws RemoteException {
        Value value = Values.revealed(password.orElseThrow());
        if (value instanceof Text(String text)) {
            return text;
        }
        throw new RemoteException(
                "cannot become root on " + host + ": the sudo_password of " + user + " is not available", false);
    }

    /**
     * Throws unless the {@link #sudoCheckLine} succeeded. Its command cannot fail, so any failure is a rejection by sudo,
     * whatever the message.
     */
    void checkSudoAccepted(RemoteExec.RemoteExecResult result) throws RemoteException {
        throwIfNotStarted(result, "sudo on " + host + " failed for " + user + " with the configured sudo_password");
    }

    /** Throws if the command did not start because sudo, the login shell or a forced command rejected it. */
    void checkStarted(RemoteExec.RemoteExecResult result) throws RemoteException {
        throwIfNotStarted(
                result,
                user + " can log in to " + host + " but cannot run commands there (test with `ssh " + user + "@ADDRESS "
                        + (user.equals("root") ? "" : "sudo ") + "true`). The host responded");
    }

    private void throwIfNotStarted(RemoteExec.RemoteExecResult result, String failure) throws RemoteException {
        if (result.startupOutput().isEmpty()) {
            return;
        }
        String output = result.startupOutput().get();
        int exitCode = result.exitCode();
        Optional<String> sudoError = user.equals("root") ? Optional.empty() : describeSudoError(exitCode, output);
        if (sudoError.isPresent()) {
            throw new RemoteException(sudoError.get(), false);
        }
        // Forced commands in cloud images print advice and exit with 142, so the status alone does not indicate a
        // signal.
        if (!result.stderr().isEmpty()
                || (output.isEmpty() && exitCode > SIGNAL_EXIT_BASE && exitCode <= MAX_SIGNAL_EXIT)) {
            throw new RemoteException(
                    "a signal terminated the session on " + host + " before the command started", true);
        }
        throw new RemoteException(failure + ": " + (output.isEmpty() ? "exit status " + exitCode : output), false);
    }

    private Optional<String> describeSudoError(int exitCode, String output) {
        String userOnHost = user + " on " + host;
        String sudoersHint =
                "as root on the host, run: echo '" + user + " ALL=(ALL) NOPASSWD:ALL' >> " + ADVISED_SUDOERS;
        if (exitCode == 127
                && output.lines().anyMatch(line -> line.matches("env: .*sudo.*(not found|No such file).*"))) {
            return Optional.of(userOnHost
                    + " is not root, and sudo is not installed. Install sudo on the host, or log in as root");
        }
        if (output.contains("sudo: sorry, you must have a tty")) {
            return Optional.of(userOnHost + " may use sudo only on a terminal. On the host, run: echo 'Defaults:" + user
                    + " !requiretty' | sudo tee -a " + ADVISED_SUDOERS);
        }
        if (output.contains("is not in the sudoers file") || output.contains("may not run sudo")) {
            return Optional.of(
                    userOnHost + " may not become root: the user is not in the sudoers file; " + sudoersHint);
        }
        if (output.contains("I'm afraid I can't do that")) { // sudo-rs
            return Optional.of(
                    userOnHost + " may not become root: the user is not in the sudoers file, or it allows only"
                            + " certain commands; " + sudoersHint);
        }
        if (output.contains("is not allowed to execute")) {
            return Optional.of(
                    userOnHost + " may not become root: the sudoers file allows only certain commands; " + sudoersHint);
        }
        if (usesSudoPassword() && PASSWORD_REJECTED.matcher(output).find()) {
            return Optional.of("sudo on " + host + " rejected the sudo_password for " + user);
        }
        if (PASSWORD_REQUIRED.matcher(output).find()) {
            return Optional.of(
                    userOnHost + " may not become root without a password, or is not in the sudoers file. Set"
                            + " sudo_password = var.NAME in the driver block or, " + sudoersHint);
        }
        return Optional.empty();
    }
}

package io.skep.provision.ssh;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.provision.ssh.transport.ConnectionPool;
import io.skep.provision.ssh.transport.LinkLostException;
import io.skep.provision.ssh.transport.SessionSlot;
import io.skep.provision.ssh.transport.SshSessions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * A host over SSH. Every command runs as root. What only reads, and what may be done twice without harm, is tried again when the connection
 * breaks; any other command is not, and its error is retryable.
 */
final class SshConnection implements Connection {

    private static final Duration USUAL = Duration.ofMinutes(2);
    private static final long SLOWEST_BYTES_PER_SECOND = 100_000;
    private static final int TRIES = 3;

    private final String host;
    private final RootShell shell;
    private final ConnectionPool links;
    private final SshSessions sessions;
    private final SocketDialer dialer;
    private final ReentrantLock sudoTrial = new ReentrantLock();
    private boolean sudoTried;
    private Optional<RemoteException> sudoRefused = Optional.empty();

    SshConnection(RootShell shell, ConnectionPool links) {
        this.host = shell.host();
        this.shell = shell;
        this.links = links;
        this.sessions = new SshSessions(host, links);
        this.dialer = new SocketDialer(host, shell, links, sessions);
    }

    /** Opens the connection now, waiting for a host that is still booting. */
    void open(Duration patience, Consumer<String> waiting) throws RemoteException, InterruptedException {
        links.forCommands(patience, waiting);
        if (shell.asks()) {
            trySudo();
        }
    }

    /** Once: every wrong answer counts towards locking the user out. */
    private void trySudo() throws RemoteException, InterruptedException {
        sudoTrial.lockInterruptibly();
        try {
            if (sudoRefused.isPresent()) {
                throw sudoRefused.get();
            }
            if (!sudoTried) {
                InputStream password = new ByteArrayInputStream(shell.trialInput());
                try (SessionSlot slot = sessions.forCommand()) {
                    refuse(new RemoteExec(host, "sudo", shell.trial(), password, OutputStream.nullOutputStream(), USUAL)
                            .in(slot));
                    sudoTried = true;
                }
            }
        } catch (LinkLostException lost) {
            throw new RemoteException("the connection to " + host + " was lost", true, lost);
        } finally {
            sudoTrial.unlock();
        }
    }

    private void refuse(RemoteExec.Ended ended) throws RemoteException {
        try {
            shell.checkTrial(ended);
        } catch (RemoteException refused) {
            if (!refused.retryable()) {
                sudoRefused = Optional.of(refused);
            }
            throw refused;
        }
    }

    @Override
    public CommandResult look(Command command) throws RemoteException, InterruptedException {
        if (command.changes()) {
            throw new IllegalArgumentException("not a reading command: " + command);
        }
        return run(command);
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        byte[] input = command.input().orElse(new byte[0]);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RemoteExec.Ended ended = exec(
                command.line(),
                LocalEngine.SELECTED + "\n" + command.line(),
                () -> new ByteArrayInputStream(input),
                out,
                command.timeout(),
                command.changes() ? 1 : TRIES);
        return new CommandResult(ended.exit(), out.toString(StandardCharsets.UTF_8), ended.err());
    }

    @Override
    public int run(Command command, Consumer<String> out, Consumer<String> err)
            throws RemoteException, InterruptedException {
        String line = shell.line(command.line());
        InputStream input = shell.fed(new ByteArrayInputStream(command.input().orElse(new byte[0])));
        try (SessionSlot slot = sessions.forCommand();
                LineOutputStream printed = new LineOutputStream(out);
                LineOutputStream complained = new LineOutputStream(err)) {
            RemoteExec.Ended ended =
                    new RemoteExec(host, command.line(), line, input, printed, command.timeout()).in(slot, complained);
            shell.checkStarted(ended);
            if (!ended.err().isEmpty()) {
                err.accept(ended.err());
            }
            return ended.exit();
        } catch (LinkLostException lost) {
            throw lost(command.line(), lost);
        }
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines)
            throws RemoteException, InterruptedException {
        return new DetachedRun(host, this::script, id, command, lines).toTheEnd();
    }

    @Override
    public Optional<byte[]> download(String path) throws RemoteException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandResult ended = script("read " + path, FileScripts.read(path), out, USUAL);
        if (ended.exit() == FileScripts.NO_FILE) {
            return Optional.empty();
        }
        checked("cannot read " + path, ended);
        return Optional.of(out.toByteArray());
    }

    @Override
    public void upload(byte[] content, String path, String mode) throws RemoteException, InterruptedException {
        upload(() -> new ByteArrayInputStream(content), content.length, path, mode);
    }

    @Override
    public void upload(Path file, String path) throws RemoteException, InterruptedException {
        try {
            upload(() -> Files.newInputStream(file), Files.size(file), path, "0600");
        } catch (IOException unreadable) {
            throw new RemoteException("cannot read " + file + " to copy it to " + host, false, unreadable);
        }
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
        return dialer.dial(socketPath);
    }

    @Override
    public String toString() {
        return host;
    }

    /** Where the input of a command comes from, afresh for each try. */
    @FunctionalInterface
    private interface Source {
        InputStream open() throws IOException;
    }

    private void upload(Source content, long size, String path, String mode)
            throws RemoteException, InterruptedException {
        Duration limit = USUAL.plusSeconds(size / SLOWEST_BYTES_PER_SECOND);
        String script = FileScripts.write(path, mode, size);
        for (int attempt = 1; ; attempt++) {
            RemoteExec.Ended ended = exec("write " + path, script, content, new ByteArrayOutputStream(), limit, TRIES);
            // Nothing has taken the file's place, so it may be sent again.
            if (ended.exit() != FileScripts.BROKE_OFF || attempt >= TRIES) {
                String why =
                        ended.unsent().map(cause -> ": " + cause.getMessage()).orElse("");
                checked(
                        "cannot write " + path,
                        new CommandResult(ended.exit(), "", ended.err().strip() + why));
                return;
            }
        }
    }

    /** Runs a script that may be run twice; it is, when the connection breaks and what was printed can be taken back. */
    private CommandResult script(String shown, String script, OutputStream out, Duration limit)
            throws RemoteException, InterruptedException {
        int tries = out instanceof ByteArrayOutputStream ? TRIES : 1;
        RemoteExec.Ended ended = exec(shown, script, InputStream::nullInputStream, out, limit, tries);
        return new CommandResult(ended.exit(), "", ended.err());
    }

    private RemoteExec.Ended exec(String shown, String script, Source input, OutputStream out, Duration limit, int tries)
            throws RemoteException, InterruptedException {
        String line = shell.line(script);
        for (int attempt = 1; ; attempt++) {
            try (SessionSlot slot = sessions.forCommand();
                    InputStream in = input.open()) {
                RemoteExec.Ended ended = new RemoteExec(host, shown, line, shell.fed(in), out, limit).in(slot);
                shell.checkStarted(ended);
                return ended;
            } catch (LinkLostException lost) {
                if (attempt >= tries) {
                    throw lost(shown, lost);
                }
                if (out instanceof ByteArrayOutputStream printed) {
                    printed.reset();
                }
            } catch (IOException unreadable) {
                throw new RemoteException("cannot read what was to be sent to " + host, false, unreadable);
            }
        }
    }

    private RemoteException lost(String shown, LinkLostException lost) {
        return new RemoteException(
                "the connection to " + host + " was lost while this ran there: " + shown, true, lost);
    }

    private void checked(String failure, CommandResult ended) throws RemoteException {
        if (!ended.ok()) {
            throw new RemoteException(
                    failure + " on " + host + ": " + ended.err().strip(), false);
        }
    }
}

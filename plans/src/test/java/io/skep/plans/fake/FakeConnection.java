package io.skep.plans.fake;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A connection to the {@link FakeFleet}. It stores uploaded files and the results of detached commands. */
final class FakeConnection implements Connection {
    private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|(\\S+)");

    private final FakeFleet fleet;
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final Map<String, CommandResult> detached = new ConcurrentHashMap<>();

    FakeConnection(FakeFleet fleet) {
        this.fleet = fleet;
    }

    Entries decode(String text) {
        return fleet.decode(text);
    }

    String encode(Entries entries) {
        return fleet.encode(entries);
    }

    void recordStepId(String address, String stepId) {
        fleet.recordStepId(address, stepId);
    }

    @Override
    public CommandResult query(Command command) throws RemoteException, InterruptedException {
        if (command.mutates()) {
            throw new IllegalArgumentException("not a read-only command: " + command);
        }
        return run(command);
    }

    @Override
    public CommandResult run(Command command) throws RemoteException, InterruptedException {
        List<String> args = new ArrayList<>();
        Matcher matcher = ARGUMENT.matcher(command.line());
        while (matcher.find()) {
            args.add(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
        }
        Entries input = command.input()
                .map(bytes -> fleet.decode(new String(bytes, StandardCharsets.UTF_8)))
                .orElse(Entries.NONE);
        fleet.hang(args);
        return fleet.execute(args, input);
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines)
            throws RemoteException, InterruptedException {
        CommandResult result = detached.get(id);
        if (result == null) {
            result = run(command);
            detached.put(id, result);
        }
        return result;
    }

    @Override
    public void upload(byte[] content, String path, String mode) {
        files.put(path, content.clone());
    }

    @Override
    public void upload(Path file, String path) throws RemoteException {
        try {
            files.put(path, Files.readAllBytes(file));
        } catch (IOException e) {
            throw new RemoteException("fleet: cannot read " + file, false, e);
        }
    }

    @Override
    public Optional<byte[]> download(String path) {
        return Optional.ofNullable(files.get(path));
    }

    @Override
    public RemoteStream dial(String socketPath) {
        return new Handle(this);
    }

    /** Returns the fake behind the connection of a run, which wraps it to remember readings. */
    static FakeConnection behind(ReadOnlyConnection connection) throws RemoteException, InterruptedException {
        return ((Handle) connection.dial("fleet")).connection();
    }

    /** The fleet has no sockets, so its only stream is empty and leads back to the connection. */
    private record Handle(FakeConnection connection) implements RemoteStream {
        @Override
        public InputStream in() {
            return InputStream.nullInputStream();
        }

        @Override
        public OutputStream out() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public void close() {}
    }

    /** Returns all objects in the fleet. */
    List<FakeFleet.FakeObject> objects() {
        return fleet.objects();
    }
}

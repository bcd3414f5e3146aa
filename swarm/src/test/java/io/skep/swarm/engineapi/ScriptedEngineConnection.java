package io.skep.swarm.engineapi;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A fake connection whose socket returns one scripted response per stream and records the requests it receives. */
final class ScriptedEngineConnection implements Connection {

    static final String PING = "HTTP/1.1 200 OK\r\nApi-Version: 1.41\r\nContent-Length: 2\r\n\r\nOK";

    private final Deque<InputStream> responses = new ArrayDeque<>();
    private final List<PipedOutputStream> pipes = new ArrayList<>();
    private final List<ByteArrayOutputStream> requests = new ArrayList<>();
    private final List<Thread> writerThreads = new ArrayList<>();
    private final List<String> endings = new ArrayList<>();
    private boolean neverWaits;
    private boolean reused;

    ScriptedEngineConnection withResponses(String... texts) {
        for (String text : texts) {
            responses.add(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        }
        return this;
    }

    /** Queues a response that never arrives. */
    ScriptedEngineConnection withHangingResponse() {
        try {
            PipedInputStream never = new PipedInputStream();
            pipes.add(new PipedOutputStream(never));
            responses.add(never);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    /** Makes the streams report that they never block. */
    ScriptedEngineConnection nonBlocking() {
        neverWaits = true;
        return this;
    }

    /** Makes the streams report that they were idle before. */
    ScriptedEngineConnection reused() {
        reused = true;
        return this;
    }

    /** Returns whether each stream was {@code released} or {@code closed}. */
    List<String> endings() {
        return endings;
    }

    /** Returns the threads that wrote requests. */
    List<Thread> writerThreads() {
        return writerThreads;
    }

    List<String> requests() {
        return requests.stream()
                .map(request -> request.toString(StandardCharsets.UTF_8))
                .toList();
    }

    static String json(int status, String body) {
        return "HTTP/1.1 " + status + " X\r\nContent-Type: application/json\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body;
    }

    @Override
    public RemoteStream dial(String socketPath) throws RemoteException {
        InputStream in = responses.poll();
        if (in == null) {
            throw new RemoteException("a: connection refused", true);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        requests.add(out);
        return new RemoteStream() {
            @Override
            public InputStream in() {
                return in;
            }

            @Override
            public OutputStream out() {
                writerThreads.add(Thread.currentThread());
                return out;
            }

            @Override
            public boolean isNonBlocking() {
                return neverWaits;
            }

            @Override
            public boolean isReused() {
                return reused;
            }

            @Override
            public void release() {
                endings.add("released");
            }

            @Override
            public void close() {
                endings.add("closed");
            }
        };
    }

    @Override
    public CommandResult query(Command command) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<byte[]> download(String path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CommandResult run(Command command) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CommandResult runDetached(String id, Command command, Consumer<String> lines) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void upload(byte[] content, String path, String mode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void upload(Path file, String path) {
        throw new UnsupportedOperationException();
    }
}

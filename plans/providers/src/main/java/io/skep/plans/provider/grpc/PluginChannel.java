package io.skep.plans.provider.grpc;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.skep.plans.failure.NextStep;
import io.skep.plans.provider.protocol.ProviderLauncher.Program;
import io.skep.plans.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The gRPC connection to a provider's process. Thread-safe. */
final class PluginChannel {
    private static final int MAX_MESSAGE = 256 << 20;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final EventLoopGroup EVENTS =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("provider", true), NioIoHandler.newFactory());

    private static final MethodDescriptor.Marshaller<ByteString> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString bytes) {
            return bytes.newInput();
        }

        @Override
        public ByteString parse(InputStream stream) {
            try {
                return ByteString.readFrom(stream);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private final Program program;
    private final PluginProcess process;
    private final int protocol;
    private final ManagedChannel channel;
    private volatile boolean missedDeadline;
    private volatile boolean stopped;

    PluginChannel(Program program, PluginProcess process, PluginProcess.Handshake handshake) {
        this.program = program;
        this.process = process;
        this.protocol = handshake.protocol();
        this.channel = channel(handshake.socket());
        // What a provider prints after the handshake comes through this stream, and blocks it if nothing reads.
        var _ = send("plugin.GRPCStdio/StreamStdio", ProtoMessage.EMPTY);
    }

    /** Loads gRPC's classes, which takes half a second, while skep still reads the topology and the state. Connects to nothing. */
    static void preload() {
        channel(Path.of("unused")).shutdownNow();
    }

    private static ManagedChannel channel(Path socket) {
        return NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                .channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                .eventLoopGroup(EVENTS)
                .withOption(ChannelOption.SO_KEEPALIVE, null)
                .usePlaintext()
                .overrideAuthority("localhost")
                .maxInboundMessageSize(MAX_MESSAGE)
                .directExecutor()
                // A create must never be sent twice.
                .disableRetry()
                .build();
    }

    int protocol() {
        return protocol;
    }

    boolean wasStopped() {
        return stopped;
    }

    boolean isResponsive() {
        return process.isAlive() && !missedDeadline;
    }

    /** Calls a method that changes nothing, by its names in protocols 5 and 6. */
    ProtoMessage call(String name5, String name6, ProtoMessage request) throws RemoteException, InterruptedException {
        String name = protocol == 5 ? name5 : name6;
        return await(name, send(method(name), request), program.timeout(), false);
    }

    ProtoMessage call(String name, ProtoMessage request) throws RemoteException, InterruptedException {
        return call(name, name, request);
    }

    /** Calls a method that older providers do not have. Their answer is empty. */
    ProtoMessage callIfImplemented(String name) throws RemoteException, InterruptedException {
        CompletableFuture<ByteString> answer = send(method(name), ProtoMessage.EMPTY)
                .exceptionallyCompose(failure -> Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED
                        ? CompletableFuture.completedFuture(ByteString.EMPTY)
                        : CompletableFuture.failedFuture(failure));
        return await(name, answer, program.timeout(), false);
    }

    /** Calls a method whose effect is unknown without its answer. An interrupt asks the provider to stop, and is cleared. */
    ProtoMessage change(String name, ProtoMessage request, Consumer<String> progress)
            throws RemoteException, InterruptedException {
        CompletableFuture<ByteString> answer = send(method(name), request);
        try {
            return await(name, answer, program.applyTimeout(), true);
        } catch (InterruptedException _) {
            stopped = true;
            progress.accept("asking the provider to stop");
            var _ = send(method(protocol == 5 ? "Stop" : "StopProvider"), ProtoMessage.EMPTY);
            return await(name, answer, STOP_TIMEOUT, true);
        }
    }

    private String method(String name) {
        return "tfplugin" + protocol + ".Provider/" + name;
    }

    private ProtoMessage await(String name, CompletableFuture<ByteString> answer, Duration timeout, boolean changes)
            throws RemoteException, InterruptedException {
        String subject = "the provider " + program.name() + " ";
        try {
            return ProtoMessage.parse(answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            missedDeadline = true;
            throw failure(subject + "did not answer " + name + " within " + timeout.toSeconds() + " s", changes, e)
                    .advising(
                            NextStep.manual(
                                    "Check the service that the provider calls. If it is only slow, set SKEP_PROVIDER_TIMEOUT to a longer duration, such as 4h. That limit holds for changes too."));
        } catch (ExecutionException e) {
            throw failure(
                            subject
                                    + process.exitReport()
                                            .orElse("failed in " + name + ": "
                                                    + program.redact()
                                                            .apply(String.valueOf(Status.fromThrowable(e)
                                                                    .getDescription()))),
                            changes,
                            e)
                    .advising(
                            NextStep.manual(
                                    "If the provider fails again, try another version of it, and report the failure to its maintainers."));
        }
    }

    private static RemoteException failure(String message, boolean changes, Exception cause) {
        return changes ? RemoteException.outcomeUnknown(message, cause) : new RemoteException(message, false, cause);
    }

    /** Returns the last message of the answer. */
    private CompletableFuture<ByteString> send(String method, ProtoMessage request) {
        CompletableFuture<ByteString> answer = new CompletableFuture<>();
        ClientCall<ByteString, ByteString> call = channel.newCall(
                MethodDescriptor.newBuilder(BYTES, BYTES)
                        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    private ByteString last = ByteString.EMPTY;

                    @Override
                    public void onMessage(ByteString message) {
                        last = message;
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.isOk()) {
                            answer.complete(last);
                        } else {
                            answer.completeExceptionally(status.asException());
                        }
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        call.sendMessage(request.fields().toByteString());
        call.halfClose();
        return answer;
    }

    void close() {
        var _ = send("plugin.GRPCController/Shutdown", ProtoMessage.EMPTY);
        process.stop(isResponsive() ? Duration.ofSeconds(2) : Duration.ZERO);
        channel.shutdownNow();
    }
}

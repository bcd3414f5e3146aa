package io.skep.drivers.qemu;

import io.skep.plans.failure.UserError;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** QEMU's programs of this machine. */
final class QemuProcess implements Qemu {

    @Override
    public CommandResult run(QemuCommand command) throws InterruptedException {
        try {
            return LocalProcess.quiet(command.words(), Duration.ofMinutes(2)).run();
        } catch (IOException missing) {
            throw new UserError("QEMU cannot be started (" + missing.getMessage()
                    + "); install it with: apt-get install qemu-system-x86 qemu-utils");
        }
    }

    /** As QEMU's {@code docs/interop/qmp-spec.rst} has it: a greeting, a first order that opens the talk, then what is wanted, a line each. */
    @Override
    public Optional<String> tell(Path socket, String order) throws RemoteException {
        if (!Files.exists(socket)) {
            return Optional.empty();
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return talk(channel, order);
        } catch (ConnectException nobody) {
            return Optional.empty();
        } catch (IOException failed) {
            throw new RemoteException("cannot talk to QEMU at " + socket + ": " + failed.getMessage(), true, failed);
        }
    }

    /** One that is just ending still takes connections: empty where it says nothing, and no answer where it ends in the middle. */
    private static Optional<String> talk(SocketChannel channel, String order) {
        BufferedReader answers = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        boolean greeted = false;
        try {
            greeted = answers.readLine() != null;
            say(channel, "qmp_capabilities");
            answers.readLine();
            say(channel, order);
            String answer = answers.readLine();
            return greeted ? Optional.of(answer == null ? "" : answer) : Optional.empty();
        } catch (IOException ended) {
            return greeted ? Optional.of("") : Optional.empty();
        }
    }

    private static void say(SocketChannel channel, String order) throws IOException {
        ByteBuffer line = ByteBuffer.wrap(("{\"execute\":\"" + order + "\"}\n").getBytes(StandardCharsets.UTF_8));
        while (line.hasRemaining()) {
            channel.write(line);
        }
    }
}

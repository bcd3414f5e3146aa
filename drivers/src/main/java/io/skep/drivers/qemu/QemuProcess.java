package io.skep.drivers.qemu;

import io.skep.drivers.support.ToolCommand;
import io.skep.plans.failure.UserError;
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
import java.util.Optional;

/** Runs the QEMU programs that are installed on this machine. */
final class QemuProcess implements Qemu {

    @Override
    public CommandResult run(ToolCommand command) throws InterruptedException {
        try {
            return command.run(command.program());
        } catch (IOException e) {
            throw new UserError("Cannot run QEMU (" + e.getMessage()
                    + "). To install it, run: apt-get install qemu-system-x86 qemu-utils");
        }
    }

    /**
     * Follows QEMU's {@code docs/interop/qmp-spec.rst}: a greeting, capabilities negotiation, then the command, each on
     * one line.
     */
    @Override
    public Optional<String> sendQmp(Path socket, String qmpCommand) throws RemoteException {
        if (!Files.exists(socket)) {
            return Optional.empty();
        }
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return exchange(channel, qmpCommand);
        } catch (ConnectException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new RemoteException("cannot communicate with QEMU at " + socket + ": " + e.getMessage(), true, e);
        }
    }

    /**
     * Runs one QMP session. A machine that is exiting still accepts connections, so this returns empty if there is no
     * greeting, and an empty string if the machine exits mid-session.
     */
    private static Optional<String> exchange(SocketChannel channel, String qmpCommand) {
        BufferedReader reader = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
        boolean greeted = false;
        try {
            greeted = reader.readLine() != null;
            send(channel, "qmp_capabilities");
            reader.readLine();
            send(channel, qmpCommand);
            String response = reader.readLine();
            return greeted ? Optional.of(response == null ? "" : response) : Optional.empty();
        } catch (IOException e) {
            return greeted ? Optional.of("") : Optional.empty();
        }
    }

    private static void send(SocketChannel channel, String qmpCommand) throws IOException {
        ByteBuffer line = ByteBuffer.wrap(("{\"execute\":\"" + qmpCommand + "\"}\n").getBytes(StandardCharsets.UTF_8));
        while (line.hasRemaining()) {
            channel.write(line);
        }
    }
}

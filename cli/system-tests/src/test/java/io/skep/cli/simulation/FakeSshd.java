package io.skep.cli.simulation;

import io.skep.drivers.SshKey;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.KnownHostsFile;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.text.value.Value.Entries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The host keys of one SSH server, which answers the commands that replace its first key. */
public final class FakeSshd {
    private final String firstKey = newKey();
    private final String generatedKey = newKey();
    private volatile boolean activated;
    private volatile boolean impersonated;
    private volatile String failurePoint = "";
    private volatile Runnable beforeFailure = () -> {};

    public String firstKey() {
        return firstKey;
    }

    public String presented() {
        return activated && !impersonated ? generatedKey : firstKey;
    }

    /** Sets whether another server that has the first key answers in this one's place. */
    public void impersonate(boolean impersonate) {
        impersonated = impersonate;
    }

    /** Runs the action and fails once, at a point such as {@code before generate} or {@code after activate}. */
    public void failAt(String point, Runnable action) {
        failurePoint = point;
        beforeFailure = action;
    }

    /** Fails unless the endpoint in the outputs trusts the presented key. */
    public void verify(Entries outputs) throws RemoteException {
        Endpoint ssh = Endpoint.fromOutputs(outputs).orElseThrow(() -> new RemoteException("no address", false));
        if (!trustedKeys(ssh).contains(presented())) {
            throw new RemoteException("the host key is not trusted", false);
        }
    }

    private static List<String> trustedKeys(Endpoint ssh) throws RemoteException {
        try {
            return switch (ssh.trust()) {
                case HostTrust.PublicKey(String line) -> List.of(line);
                case HostTrust.EitherKey(String current, String next) -> List.of(current, next);
                case HostTrust.Fingerprint _ -> List.of();
                case HostTrust.KnownHosts(Path file) ->
                    KnownHostsFile.read(file).linesFor(ssh.address(), ssh.port()).stream()
                            .map(line -> line.type() + " " + line.key())
                            .toList();
            };
        } catch (IOException e) {
            throw new RemoteException("cannot read the known hosts", false, e);
        }
    }

    /** Returns a connection that passes everything else on to the given host, if there is one. */
    public Connection serve(@Nullable Connection host) {
        return new Session(Optional.ofNullable(host));
    }

    private void pass(String point) throws RemoteException {
        if (point.equals(failurePoint)) {
            failurePoint = "";
            beforeFailure.run();
            throw new RemoteException("killed " + point, false);
        }
    }

    private static String newKey() {
        return SshKey.generate("host").publicLine().replace(" host", "");
    }

    private final class Session implements Connection {
        private final Optional<Connection> host;

        Session(Optional<Connection> host) {
            this.host = host;
        }

        @Override
        public CommandResult run(Command command) throws RemoteException, InterruptedException {
            if (command.line().contains(" sh generate /etc/ssh/")) {
                pass("before generate");
                return new CommandResult(0, presented() + "\n" + generatedKey + "\n", "");
            }
            if (command.line().contains(" sh activate /etc/ssh/")
                    && command.line().contains(generatedKey)) {
                pass("before activate");
                activated = true;
                pass("after activate");
                return new CommandResult(0, "", "");
            }
            return host.orElseThrow().run(command);
        }

        @Override
        public CommandResult query(Command command) throws RemoteException, InterruptedException {
            return host.orElseThrow().query(command);
        }

        @Override
        public CommandResult runDetached(String id, Command command, Consumer<String> lines)
                throws RemoteException, InterruptedException {
            return host.orElseThrow().runDetached(id, command, lines);
        }

        @Override
        public Optional<byte[]> download(String path) throws RemoteException, InterruptedException {
            return host.orElseThrow().download(path);
        }

        @Override
        public void upload(byte[] content, String path, String mode) throws RemoteException, InterruptedException {
            host.orElseThrow().upload(content, path, mode);
        }

        @Override
        public void upload(Path file, String path) throws RemoteException, InterruptedException {
            host.orElseThrow().upload(file, path);
        }

        @Override
        public RemoteStream dial(String socketPath) throws RemoteException, InterruptedException {
            return host.orElseThrow().dial(socketPath);
        }
    }
}

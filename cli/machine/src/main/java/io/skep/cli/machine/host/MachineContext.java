package io.skep.cli.machine.host;

import io.skep.cli.connection.HostConnections;
import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineStore;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives a running docker-machine command access to the machine store, its certificates, the environment and the output
 * streams.
 */
public interface MachineContext {
    /** Returns the name the program was invoked by, for hints in messages. */
    String program();

    /** Returns the flags before the command name. */
    ParsedArguments globals();

    /** Returns the command's flags that apply to every driver. */
    List<MachineFlag> commandFlags();

    CommandContext commandContext();

    SkepRunner skep();

    /** Returns the directory of the topology whose hosts are listed along with the store's machines, if any. */
    Optional<Path> topology();

    default MachineStore store() {
        String path = globals().text("storage-path");
        Path root = path.isEmpty() ? home().resolve(".docker").resolve("machine") : Path.of(path);
        return new MachineStore(root.toAbsolutePath().normalize());
    }

    /** Returns the user's home directory. */
    default Path home() {
        return Path.of(commandContext().environment().getOrDefault("HOME", System.getProperty("user.home")));
    }

    default MachineDrivers drivers() {
        return new MachineDrivers(this);
    }

    default PrintWriter out() {
        return commandContext().out();
    }

    default PrintWriter err() {
        return commandContext().err();
    }

    /** Prints a line at once, because a slow operation may follow. */
    default void announce(String line) {
        out().println(line);
        out().flush();
    }

    /** Opens connections to hosts, which the caller closes. */
    default HostConnections connect(Path dataDirectory) {
        return commandContext()
                .components()
                .get()
                .connect(dataDirectory, commandContext().clock());
    }

    default Map<String, String> environment() {
        return commandContext().environment();
    }

    /** Returns the path that the file's global flag gives, or else its place in the store's certificate directory. */
    default Path path(TlsFile file) {
        String path = globals().text(file.flag());
        return path.isEmpty()
                ? store().certificateDirectory().resolve(file.name())
                : Path.of(path).toAbsolutePath();
    }

    /** Like {@link #path(TlsFile)}, but prefers the path that the machine was created with. */
    default Path path(TlsFile file, MachineConfig machine) {
        String storedPath = machine.text("HostOptions", "AuthOptions", file.field());
        return storedPath.isEmpty() ? path(file) : Path.of(storedPath).toAbsolutePath();
    }

    /** One of the TLS files that machines share, with its global flag and its field in {@code config.json}. */
    record TlsFile(String name, String flag, String field) {
        public static final TlsFile CA = new TlsFile("ca.pem", "tls-ca-cert", "CaCertPath");
        public static final TlsFile CA_KEY = new TlsFile("ca-key.pem", "tls-ca-key", "CaPrivateKeyPath");
        public static final TlsFile CLIENT = new TlsFile("cert.pem", "tls-client-cert", "ClientCertPath");
        public static final TlsFile CLIENT_KEY = new TlsFile("key.pem", "tls-client-key", "ClientKeyPath");
    }
}

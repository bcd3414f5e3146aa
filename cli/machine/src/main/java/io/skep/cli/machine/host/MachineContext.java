package io.skep.cli.machine.host;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.ParsedArguments;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineStore;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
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

    /**
     * Returns the path given by a global TLS flag. If the flag is not set, returns the path of {@code file} in the
     * store's certificate directory.
     */
    default Path tlsFile(String flag, String file) {
        String path = globals().text(flag);
        return path.isEmpty()
                ? store().certificateDirectory().resolve(file)
                : Path.of(path).toAbsolutePath();
    }

    /** Like {@link #tlsFile(String, String)}, but prefers the path that the machine was created with. */
    default Path tlsFile(MachineConfig machine, String flag, String file) {
        String field = switch (flag) {
            case "tls-ca-cert" -> "CaCertPath";
            case "tls-ca-key" -> "CaPrivateKeyPath";
            case "tls-client-cert" -> "ClientCertPath";
            case "tls-client-key" -> "ClientKeyPath";
            default -> throw new IllegalArgumentException("not a TLS flag: " + flag);
        };
        String storedPath = machine.text("HostOptions", "AuthOptions", field);
        return storedPath.isEmpty() ? tlsFile(flag, file) : Path.of(storedPath).toAbsolutePath();
    }
}

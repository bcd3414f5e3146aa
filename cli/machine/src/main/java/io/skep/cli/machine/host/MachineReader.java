package io.skep.cli.machine.host;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.pace.SshPort;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the status and connection details of machines, whether a Docker Machine driver or a topology manages them. */
public interface MachineReader {
    /** Returns whether skep can connect to these machines over SSH. If not, it runs nothing on them. */
    boolean hasSsh();

    /** Returns the machine's connection details. Fails if the machine has no SSH access. */
    MachineAccess access(MachineConfig machine);

    /**
     * Returns an OpenSSH configuration file that defines the machine by name, or empty if {@link #access} is
     * sufficient.
     */
    default Optional<Path> sshConfig(MachineConfig machine) {
        return Optional.empty();
    }

    /**
     * Returns the directory of the client certificate for the machine's engine, or empty if the store's certificate is
     * used.
     */
    default Optional<Path> certificateDirectory(MachineConfig machine) {
        return Optional.empty();
    }

    /** Returns the machine's SSH port, or empty if it is reached through a jump host. */
    default Optional<SshPort> sshPort(MachineConfig machine) {
        MachineAccess access = access(machine);
        return Optional.of(SshPort.of(machine.name(), access.address(), access.port()));
    }

    /** Queries the machine's current state. Takes at most as long as a connection attempt. */
    MachineState state(MachineConfig machine);

    /** Returns the URL that the machine's engine listens on. Fails if the machine is not running. */
    String url(MachineConfig machine);

    /** Returns the machine's address. Fails if it has none. */
    String address(MachineConfig machine);
}

package io.skep.cli.machine.host;

import io.skep.cli.machine.store.MachineConfig;
import java.nio.file.Path;
import java.util.Optional;

/** What can be asked of machines, whoever looks after them: one of Docker Machine's drivers, or a topology. */
public interface MachineLook {
    /** Whether it has hosts that skep reaches: else nothing is done on them. */
    boolean reached();

    /** How a machine is reached; fails where it is not. */
    MachineAccess access(MachineConfig machine);

    /** A configuration in which OpenSSH finds a machine by its name; empty where {@link #access} says all there is to say. */
    default Optional<Path> sshConfig(MachineConfig machine) {
        return Optional.empty();
    }

    /** The folder of the certificate with which the docker client asks a machine's engine; empty where that is the store's. */
    default Optional<Path> certificates(MachineConfig machine) {
        return Optional.empty();
    }

    /** How it stands; asked within the time of a connection. */
    MachineState state(MachineConfig machine);

    /** Where its engine listens; fails where it does not run. */
    String url(MachineConfig machine);

    /** Its address; fails where there is none. */
    String address(MachineConfig machine);
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import java.util.List;
import java.util.Optional;

/**
 * A path argument of {@code scp} or {@code mount}, either local or on a machine.
 *
 * @param machine the machine's SSH arguments, or empty for a local path
 * @param user the user to log in as, or empty for the machine's default user
 */
record PathArgument(Optional<SshArguments> machine, String user, String path) {

    /** Parses {@code [[user@]machine:]path}. */
    static PathArgument parse(MachineInvocation invocation, String argument) {
        int colon = argument.indexOf(':');
        if (colon < 0) {
            return new PathArgument(Optional.empty(), "", argument);
        }
        String host = argument.substring(0, colon);
        String path = argument.substring(colon + 1);
        int at = host.indexOf('@');
        String name = host.substring(at + 1);
        if (name.equals("localhost")) {
            return new PathArgument(Optional.empty(), "", path);
        }
        MachineConfig machine;
        try {
            machine = invocation.machine(name);
        } catch (MachineError error) {
            throw MachineError.failed("Error loading host: " + error.getMessage());
        }
        return new PathArgument(
                Optional.of(SshArguments.of(invocation, machine)), at < 0 ? "" : host.substring(0, at), path);
    }

    void makeRoom() throws InterruptedException {
        if (machine.isPresent()) {
            machine.get().makeRoom();
        }
    }

    /** Returns the ssh options that are needed to reach the path's machine. */
    List<String> sshOptions() {
        return SshArguments.combinedOptions(machine.stream().toList());
    }

    /** Returns the path in the syntax of scp and rsync. */
    String toArgument() {
        return machine.map(ssh -> ssh.destination(user) + ":" + path).orElse(path);
    }
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.host.MachineAccess;
import io.skep.cli.machine.host.MachineHostKey;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.host.TopologyMachines;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.plans.pace.SshPort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The arguments that connect the system's {@code ssh} to a machine, using only that machine's private key and host
 * keys.
 *
 * @param connectionOptions the options for {@code ssh}, {@code scp} and {@code sshfs}, except for the host key options
 * @param knownHosts the machine's {@code known_hosts} file, or empty if the options already select one
 * @param user the user to log in as, or empty if the options already select one
 * @param host the address, or the host alias that the options define
 * @param port the port that ssh connects to, or empty behind a jump host
 */
record SshArguments(
        List<String> connectionOptions, Optional<Path> knownHosts, String user, String host, Optional<SshPort> port) {

    static SshArguments of(MachineInvocation invocation, MachineConfig machine) {
        MachineReader reader = invocation.drivers().reader(machine);
        return reader.sshConfig(machine)
                .map(file -> new SshArguments(
                        List.of("-F", file.toString()),
                        Optional.empty(),
                        "",
                        TopologyMachines.sshAlias(machine),
                        reader.sshPort(machine)))
                .orElseGet(() -> forDirectAccess(reader.access(machine), new MachineHostKey(invocation, machine)));
    }

    private static SshArguments forDirectAccess(MachineAccess access, MachineHostKey hostKey) {
        // Another tool or the cloud provider may have restarted the machine with a new address.
        hostKey.updateAddress(access);
        List<String> args =
                new ArrayList<>(List.of("-F", "/dev/null", "-o", "LogLevel=ERROR", "-o", "PasswordAuthentication=no"));
        args.addAll(List.of("-o", "Port=" + access.port()));
        if (!access.key().isEmpty()) {
            args.addAll(List.of("-o", "IdentityFile=\"" + access.key() + "\"", "-o", "IdentitiesOnly=yes"));
        }
        return new SshArguments(
                List.copyOf(args),
                Optional.of(hostKey.file()),
                access.user(),
                access.address(),
                Optional.of(SshPort.of(access.address(), access.address(), access.port())));
    }

    /** Waits until the machine's limit on new connections, if it has one, has room for that of ssh. */
    void makeRoom() throws InterruptedException {
        if (port.isPresent()) {
            port.get().makeRoom();
        }
    }

    /**
     * Returns the combined options for several machines, for example to copy between two of them. ssh uses only the
     * first occurrence of an option, so all {@code known_hosts} files go into one option.
     */
    static List<String> combinedOptions(List<SshArguments> machines) {
        List<String> args = new ArrayList<>();
        machines.forEach(machine -> args.addAll(machine.connectionOptions()));
        // ssh writes a new host key to the first file, so the file of a machine without a known key goes first.
        List<Path> knownHosts = machines.stream()
                .flatMap(machine -> machine.knownHosts().stream())
                .sorted(Comparator.comparing(file -> Files.exists(file)))
                .toList();
        if (!knownHosts.isEmpty()) {
            boolean allKnown = Files.exists(knownHosts.getFirst());
            args.addAll(List.of("-o", "StrictHostKeyChecking=" + (allKnown ? "yes" : "accept-new")));
            args.addAll(List.of(
                    "-o",
                    knownHosts.stream()
                            .map(file -> "\"" + file + "\"")
                            .collect(Collectors.joining(" ", "UserKnownHostsFile=", ""))));
        }
        return args;
    }

    /** Returns {@code user@address}. A non-empty {@code userOverride} replaces the machine's user. */
    String destination(String userOverride) {
        String effectiveUser = userOverride.isEmpty() ? user : userOverride;
        return effectiveUser.isEmpty() ? host : effectiveUser + "@" + host;
    }
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.host.MachineAccess;
import io.skep.cli.machine.host.MachineHostKey;
import io.skep.cli.machine.host.MachineLook;
import io.skep.cli.machine.host.TopologyMachines;
import io.skep.cli.machine.store.MachineConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The arguments that connect the system's ssh to a machine, using only that machine's private key and host keys.
 *
 * @param way the options for {@code ssh}, {@code scp} and {@code sshfs}, except for the host key options
 * @param known the machine's {@code known_hosts} file, or empty if the options already select one
 * @param user the user to log in as, or empty if the options already select one
 * @param host the address, or the host alias that the options define
 */
record SshArguments(List<String> way, Optional<Path> known, String user, String host) {

    static SshArguments of(MachineInvocation call, MachineConfig machine) {
        MachineLook driver = call.drivers().of(machine);
        return driver.sshConfig(machine)
                .map(file -> new SshArguments(
                        List.of("-F", file.toString()), Optional.empty(), "", TopologyMachines.sshAlias(machine)))
                .orElseGet(() -> of(driver.access(machine), new MachineHostKey(call, machine)));
    }

    private static SshArguments of(MachineAccess access, MachineHostKey key) {
        // Another tool or the cloud provider may have restarted the machine with a new address.
        key.follow(access);
        List<String> words =
                new ArrayList<>(List.of("-F", "/dev/null", "-o", "LogLevel=ERROR", "-o", "PasswordAuthentication=no"));
        words.addAll(List.of("-o", "Port=" + access.port()));
        if (!access.key().isEmpty()) {
            words.addAll(List.of("-o", "IdentityFile=\"" + access.key() + "\"", "-o", "IdentitiesOnly=yes"));
        }
        return new SshArguments(List.copyOf(words), Optional.of(key.file()), access.user(), access.address());
    }

    /**
     * Returns the combined options for several machines, for example to copy between two of them. ssh uses only the
     * first occurrence of an option, so all {@code known_hosts} files go into one option.
     */
    static List<String> options(List<SshArguments> machines) {
        List<String> words = new ArrayList<>();
        machines.forEach(each -> words.addAll(each.way()));
        // ssh writes a new host key to the first file, so the file of a machine without a known key goes first.
        List<Path> known = machines.stream()
                .flatMap(each -> each.known().stream())
                .sorted(Comparator.comparing(file -> Files.exists(file)))
                .toList();
        if (!known.isEmpty()) {
            boolean all = Files.exists(known.getFirst());
            words.addAll(List.of("-o", "StrictHostKeyChecking=" + (all ? "yes" : "accept-new")));
            words.addAll(List.of(
                    "-o",
                    known.stream()
                            .map(file -> "\"" + file + "\"")
                            .collect(Collectors.joining(" ", "UserKnownHostsFile=", ""))));
        }
        return words;
    }

    /** Returns {@code user@address}. A non-empty {@code userOverride} replaces the machine's user. */
    String destination(String another) {
        String name = another.isEmpty() ? user : another;
        return name.isEmpty() ? host : name + "@" + host;
    }
}

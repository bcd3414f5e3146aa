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
 * How the system's own ssh is told of a machine: only with the key and the host key that belong to it.
 *
 * @param way its options for {@code ssh}, {@code scp} and {@code sshfs}, but for the host key
 * @param known the file of its host keys; empty where the options tell
 * @param user to log in as; empty where the options tell
 * @param host as the options know it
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
        // Another tool, or the cloud, may have started it anew at another address.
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
     * All options for some machines at once, as for a copy from one to another. Of an option that is there twice ssh takes the first alone, so
     * their host keys are in one.
     */
    static List<String> options(List<SshArguments> machines) {
        List<String> words = new ArrayList<>();
        machines.forEach(each -> words.addAll(each.way()));
        // A key that is learned now is written to the first file: that of a machine which has none yet.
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

    /** {@code user@address}, with another user where one is given. */
    String destination(String another) {
        String name = another.isEmpty() ? user : another;
        return name.isEmpty() ? host : name + "@" + host;
    }
}

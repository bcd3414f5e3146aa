package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin.MachineState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that hand the terminal to {@code ssh} or to a program that uses it. */
final class SshPrograms {
    private SshPrograms() {}

    /** Opens a shell on a machine, or runs one command there. */
    static void ssh(MachineInvocation invocation) throws InterruptedException {
        MachineConfig machine = invocation.target();
        MachineReader reader = invocation.drivers().reader(machine);
        if (!reader.hasSsh()) {
            throw MachineError.failed("hosts without a driver cannot be reached with SSH");
        }
        if (reader.state(machine) != MachineState.RUNNING) {
            throw MachineError.failed("Error: Cannot run SSH command: Host \"" + machine.name() + "\" is not running");
        }
        List<String> command = new ArrayList<>(List.of("ssh"));
        SshArguments ssh = SshArguments.of(invocation, machine);
        command.addAll(SshArguments.combinedOptions(List.of(ssh)));
        command.add(ssh.destination(""));
        command.addAll(invocation.arguments().positional().stream().skip(1).toList());
        ssh.makeRoom();
        run(command, "ssh feature");
    }

    /** Copies files to, from or between machines. */
    static void scp(MachineInvocation invocation) throws InterruptedException {
        List<String> args = invocation.arguments().positional();
        if (args.size() != 2) {
            invocation.printHelp();
            throw MachineError.failed("Improper number of arguments");
        }
        PathArgument from = PathArgument.parse(invocation, args.getFirst());
        PathArgument to = PathArgument.parse(invocation, args.getLast());
        from.makeRoom();
        to.makeRoom();
        if (invocation.arguments().bool("delta")) {
            run(rsyncCommand(invocation, from, to), "--delta option");
        } else {
            run(scpCommand(invocation, from, to), "scp feature");
        }
    }

    /** Mounts a machine's directory on this one, or unmounts it. */
    static void mount(MachineInvocation invocation) throws InterruptedException {
        List<String> args = invocation.arguments().positional();
        if (args.isEmpty() || args.size() > 2) {
            invocation.printHelp();
            throw MachineError.failed("Improper number of arguments");
        }
        String source = args.getFirst().contains(":")
                ? args.getFirst()
                : MachineInvocation.DEFAULT_MACHINE + ":" + args.getFirst();
        PathArgument remote = PathArgument.parse(invocation, source);
        String mountPoint = args.size() > 1 ? args.getLast() : remote.path();
        if (invocation.arguments().bool("unmount")) {
            run(List.of("fusermount", "-u", mountPoint), "unmount option");
        } else {
            remote.makeRoom();
            run(sshfsCommand(remote, mountPoint), "mount feature");
        }
    }

    /**
     * Returns the scp command line. A copy between two machines goes through the local host, because neither machine
     * has the other's key.
     */
    static List<String> scpCommand(MachineInvocation invocation, PathArgument from, PathArgument to) {
        List<String> command = new ArrayList<>(List.of("scp", "-3"));
        if (invocation.arguments().bool("recursive")) {
            command.add("-r");
        }
        if (invocation.arguments().bool("quiet")) {
            command.add("-q");
        }
        command.addAll(SshArguments.combinedOptions(
                Stream.of(from, to).flatMap(path -> path.machine().stream()).toList()));
        command.add(from.toArgument());
        command.add(to.toArgument());
        return command;
    }

    static List<String> rsyncCommand(MachineInvocation invocation, PathArgument from, PathArgument to) {
        List<String> ssh = new ArrayList<>(List.of("ssh"));
        ssh.addAll(from.sshOptions());
        ssh.addAll(to.sshOptions());
        List<String> command = new ArrayList<>(List.of("rsync"));
        if (!invocation.arguments().bool("quiet")) {
            command.add("--progress");
        }
        command.addAll(
                List.of("-e", ssh.stream().map(SshPrograms::quoteForRsync).collect(Collectors.joining(" "))));
        if (invocation.arguments().bool("recursive")) {
            command.add("-r");
        }
        command.add(from.toArgument());
        command.add(to.toArgument());
        return command;
    }

    /**
     * Wraps an argument that contains double quotes in single quotes. rsync strips one level of quoting, and ssh needs
     * the inner quotes for paths with spaces.
     */
    private static String quoteForRsync(String arg) {
        return arg.contains("\"") ? "'" + arg + "'" : arg;
    }

    static List<String> sshfsCommand(PathArgument remote, String mountPoint) {
        List<String> command = new ArrayList<>(List.of("sshfs"));
        command.addAll(remote.sshOptions());
        command.add(remote.toArgument());
        command.add(mountPoint);
        return command;
    }

    /**
     * Lets a program take over the terminal. Fails if it is not installed, or does not succeed.
     *
     * @param feature the feature that needs the program, for the error message
     */
    private static void run(List<String> command, String feature) throws InterruptedException {
        try {
            int exitCode = new ProcessBuilder(command).inheritIO().start().waitFor();
            if (exitCode != 0) {
                throw MachineError.failed("exit status " + exitCode);
            }
        } catch (IOException e) {
            throw MachineError.failed(
                    "You must have a copy of the " + command.getFirst() + " binary locally to use the " + feature);
        }
    }
}

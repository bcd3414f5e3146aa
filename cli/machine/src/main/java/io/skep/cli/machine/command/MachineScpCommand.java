package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code scp} command, which copies files to, from or between machines. */
public final class MachineScpCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help(
                "scp", "Copy files between machines", "Arguments are [[user@]machine:][path] [[user@]machine:][path].");
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.bool("recursive", "Copy files recursively (required to copy directories)")
                        .withShortName("r"),
                MachineFlag.bool(
                                "delta",
                                "Reduce amount of data sent over network by sending only the differences (uses rsync)")
                        .withShortName("d"),
                MachineFlag.bool(
                                "quiet",
                                "Disables the progress meter as well as warning and diagnostic messages from ssh")
                        .withShortName("q"));
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
        List<String> args = invocation.arguments().positional();
        if (args.size() != 2) {
            invocation.printHelp();
            throw MachineError.failed("Improper number of arguments");
        }
        PathArgument from = PathArgument.parse(invocation, args.getFirst());
        PathArgument to = PathArgument.parse(invocation, args.getLast());
        from.makeRoom();
        to.makeRoom();
        int exitCode = invocation.arguments().bool("delta")
                ? SshArguments.runInteractively(rsyncCommand(invocation, from, to), "--delta option")
                : SshArguments.runInteractively(scpCommand(invocation, from, to), "scp feature");
        if (exitCode != 0) {
            throw MachineError.failed("exit status " + exitCode);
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
                List.of("-e", ssh.stream().map(MachineScpCommand::quoteForRsync).collect(Collectors.joining(" "))));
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
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.invocation.MachineCommand;
import io.skep.cli.machine.invocation.MachineInvocation;
import java.util.ArrayList;
import java.util.List;

/** The {@code mount} command, which mounts a machine's directory locally with sshfs. */
public final class MachineMountCommand implements MachineCommand {
    @Override
    public Help help() {
        return new Help(
                "mount",
                "Mount or unmount a directory from a machine with SSHFS.",
                "Arguments are [machine:][path] [mountpoint]");
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.bool("unmount", "Unmount instead of mount").withShortName("u"));
    }

    @Override
    public void run(MachineInvocation invocation) throws InterruptedException {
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
        if (!invocation.arguments().bool("unmount")) {
            remote.makeRoom();
        }
        int exitCode = invocation.arguments().bool("unmount")
                ? SshArguments.runInteractively(List.of("fusermount", "-u", mountPoint), "unmount option")
                : SshArguments.runInteractively(sshfsCommand(remote, mountPoint), "mount feature");
        if (exitCode != 0) {
            throw MachineError.failed("exit status " + exitCode);
        }
    }

    static List<String> sshfsCommand(PathArgument remote, String mountPoint) {
        List<String> command = new ArrayList<>(List.of("sshfs"));
        command.addAll(remote.sshOptions());
        command.add(remote.toArgument());
        command.add(mountPoint);
        return command;
    }
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import java.util.ArrayList;
import java.util.List;

/** The {@code mount} command, which mounts a machine's directory locally with sshfs. */
public final class MachineMountCommand implements MachineCommand {
    @Override
    public String name() {
        return "mount";
    }

    @Override
    public String usage() {
        return "Mount or unmount a directory from a machine with SSHFS.";
    }

    @Override
    public String description() {
        return "Arguments are [machine:][path] [mountpoint]";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(MachineFlag.truth("unmount", "Unmount instead of mount").orLetter("u"));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        List<String> words = call.typed().words();
        if (words.isEmpty() || words.size() > 2) {
            call.help();
            throw MachineError.failed("Improper number of arguments");
        }
        String typed = words.getFirst().contains(":") ? words.getFirst() : MachineInvocation.USUAL + ":" + words.getFirst();
        RemotePath folder = RemotePath.of(call, typed);
        String here = words.size() > 1 ? words.getLast() : folder.path();
        int code = call.typed().truth("unmount")
                ? InteractiveProcess.run(List.of("fusermount", "-u", here), "unmount option")
                : InteractiveProcess.run(mounting(folder, here), "mount feature");
        if (code != 0) {
            throw MachineError.failed("exit status " + code);
        }
    }

    static List<String> mounting(RemotePath folder, String here) {
        List<String> words = new ArrayList<>(List.of("sshfs"));
        words.addAll(folder.options());
        words.add(folder.text());
        words.add(here);
        return words;
    }
}

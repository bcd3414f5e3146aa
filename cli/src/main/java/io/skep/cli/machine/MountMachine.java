package io.skep.cli.machine;

import io.skep.cli.machine.commandline.Flag;
import io.skep.cli.machine.commandline.MachineError;
import java.util.ArrayList;
import java.util.List;

/** {@code mount}: a folder of a machine as one of this machine, with sshfs. */
final class MountMachine implements MachineCommand {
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
    public List<Flag> flags() {
        return List.of(Flag.truth("unmount", "Unmount instead of mount").orLetter("u"));
    }

    @Override
    public void run(Call call) throws InterruptedException {
        List<String> words = call.typed().words();
        if (words.isEmpty() || words.size() > 2) {
            call.help();
            throw MachineError.failed("Improper number of arguments");
        }
        String typed = words.getFirst().contains(":") ? words.getFirst() : Call.USUAL + ":" + words.getFirst();
        RemotePath folder = RemotePath.of(call, typed);
        String here = words.size() > 1 ? words.getLast() : folder.path();
        int code = call.typed().truth("unmount")
                ? SystemProgram.run(List.of("fusermount", "-u", here), "unmount option")
                : SystemProgram.run(mounting(folder, here), "mount feature");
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

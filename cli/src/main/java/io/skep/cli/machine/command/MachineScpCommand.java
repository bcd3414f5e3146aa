package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code scp} command, which copies files to, from or between machines. */
public final class MachineScpCommand implements MachineCommand {
    @Override
    public String name() {
        return "scp";
    }

    @Override
    public String usage() {
        return "Copy files between machines";
    }

    @Override
    public String description() {
        return "Arguments are [[user@]machine:][path] [[user@]machine:][path].";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.truth("recursive", "Copy files recursively (required to copy directories)")
                        .orLetter("r"),
                MachineFlag.truth(
                                "delta",
                                "Reduce amount of data sent over network by sending only the differences (uses rsync)")
                        .orLetter("d"),
                MachineFlag.truth("quiet", "Disables the progress meter as well as warning and diagnostic messages from ssh")
                        .orLetter("q"));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        List<String> words = call.typed().words();
        if (words.size() != 2) {
            call.help();
            throw MachineError.failed("Improper number of arguments");
        }
        RemotePath from = RemotePath.of(call, words.getFirst());
        RemotePath to = RemotePath.of(call, words.getLast());
        int code = call.typed().truth("delta")
                ? InteractiveProcess.run(delta(call, from, to), "--delta option")
                : InteractiveProcess.run(whole(call, from, to), "scp feature");
        if (code != 0) {
            throw MachineError.failed("exit status " + code);
        }
    }

    /**
     * Returns the scp command line. A copy between two machines goes through the local host, because neither machine
     * has the other's key.
     */
    static List<String> whole(MachineInvocation call, RemotePath from, RemotePath to) {
        List<String> words = new ArrayList<>(List.of("scp", "-3"));
        if (call.typed().truth("recursive")) {
            words.add("-r");
        }
        if (call.typed().truth("quiet")) {
            words.add("-q");
        }
        words.addAll(SshArguments.options(
                Stream.of(from, to).flatMap(each -> each.machine().stream()).toList()));
        words.add(from.text());
        words.add(to.text());
        return words;
    }

    static List<String> delta(MachineInvocation call, RemotePath from, RemotePath to) {
        List<String> ssh = new ArrayList<>(List.of("ssh"));
        ssh.addAll(from.options());
        ssh.addAll(to.options());
        List<String> words = new ArrayList<>(List.of("rsync"));
        if (!call.typed().truth("quiet")) {
            words.add("--progress");
        }
        words.addAll(List.of("-e", ssh.stream().map(MachineScpCommand::quoted).collect(Collectors.joining(" "))));
        if (call.typed().truth("recursive")) {
            words.add("-r");
        }
        words.add(from.text());
        words.add(to.text());
        return words;
    }

    /**
     * Wraps an argument that contains double quotes in single quotes. rsync strips one level of quoting, and ssh needs
     * the inner quotes for paths with spaces.
     */
    private static String quoted(String word) {
        return word.contains("\"") ? "'" + word + "'" : word;
    }
}

package io.skep.cli;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.DockerMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where words are meant for Docker Machine's commands: behind {@code skep machine}, and all of them where skep is started as docker-machine. */
final class MachineEntryPoint {
    
    private static final String WORD = "machine";
    private static final Pattern CHDIR = Pattern.compile("--?chdir=(.+)");
    private static final int INTERRUPTED = 130;

    private MachineEntryPoint() {}


    /** Runs {@code [-chdir=DIR] machine ...}; empty, with nothing done, where another command was typed. */
    static OptionalInt run(List<String> typed, CommandContext around) {
        Matcher elsewhere = CHDIR.matcher(typed.isEmpty() ? "" : typed.getFirst());
        boolean told = elsewhere.matches();
        List<String> words = typed.subList(told ? 1 : 0, typed.size());
        if (words.isEmpty() || !words.getFirst().equals(WORD)) {
            return OptionalInt.empty();
        }
        String program = typed() + (told ? " " + typed.getFirst() : "") + " " + WORD;
        Path folder = Path.of(told ? elsewhere.group(1) : "");
        return OptionalInt.of(
                run(new DockerMachine(program, around, Optional.of(folder)), words.subList(1, words.size())));
    }

    /** Runs the words typed behind {@code docker-machine}. */
    static int runDockerMachine(List<String> words, CommandContext around) {
        return run(new DockerMachine(typed(), around), words);
    }

    private static String typed() {
        return System.getProperty("skep.typed", "skep");
    }

    private static int run(DockerMachine machine, List<String> words) {
        try {
            return machine.run(words);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return INTERRUPTED;
        }
    }
}

package io.skep.cli.compatibility;

import io.skep.cli.CommandLines;
import io.skep.cli.context.CommandContext;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import picocli.CommandLine;

/** Lists the commands and flags that this build accepts, in the notation of {@code commands.txt}. */
final class CommandList {
    private static final Pattern MACHINE_COMMAND = Pattern.compile("(?m)^ {2}([a-z][a-z-]*) {3}");

    /** A flag, its one-letter form or its environment variable in the help of {@code skep machine}. */
    private static final Pattern MACHINE_OPTION =
            Pattern.compile("(?m)(?<=^ {2,3})--[a-z0-9-]+|(?<=, )-[A-Za-z](?= )|(?<=\\[)\\$[A-Z0-9_]+");

    private static final List<String> MACHINE_DRIVERS = List.of("generic", "none", "virtualbox");

    private CommandList() {}

    /**
     * Returns the commands and flags of this build.
     *
     * @param scratch an empty directory
     */
    static SortedSet<String> current(Path scratch) {
        SortedSet<String> lines = new TreeSet<>();
        PrintWriter discarded = new PrintWriter(Writer.nullWriter());
        add(lines, "", CommandLines.withAllSubcommands(CommandContext.system(discarded, discarded)));
        addMachine(lines, scratch);
        return lines;
    }

    /** Reads the parser's own model, so hidden flags and aliases count as accepted. */
    private static void add(Set<String> lines, String prefix, CommandLine command) {
        command.getCommandSpec().optionsMap().forEach((flag, option) -> {
            if (!option.inherited()) {
                lines.add(prefix + flag);
            }
        });
        command.getSubcommands().forEach((name, subcommand) -> {
            lines.add(prefix + name);
            add(lines, prefix + name + " ", subcommand);
        });
    }

    /** Reads the help of {@code skep machine}, whose own parser generates it from the flags that it accepts. */
    private static void addMachine(Set<String> lines, Path scratch) {
        Project project = new Project(scratch);
        project.setEnv("MACHINE_STORAGE_PATH", scratch.toString());
        String help = addMachineOptions(lines, project, "machine");
        MACHINE_COMMAND
                .matcher(help)
                .results()
                .forEach(command -> addMachineOptions(lines, project, "machine " + command.group(1)));
        for (String driver : MACHINE_DRIVERS) {
            MACHINE_OPTION
                    .matcher(project.run("machine", "create", "--driver", driver, "--help"))
                    .results()
                    .forEach(option -> lines.add("machine create " + option.group()));
        }
    }

    private static String addMachineOptions(Set<String> lines, Project project, String command) {
        String help = project.run((command + " --help").split(" ", -1));
        lines.add(command);
        MACHINE_OPTION.matcher(help).results().forEach(option -> lines.add(command + " " + option.group()));
        return help;
    }
}

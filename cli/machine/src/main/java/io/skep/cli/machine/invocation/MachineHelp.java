package io.skep.cli.machine.invocation;

import io.skep.cli.context.SkepVersion;
import io.skep.cli.machine.args.MachineFlag;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;

/** Prints the {@code --help} output in Docker Machine's layout. */
public final class MachineHelp {
    /** The Docker Machine version whose commands, output and store format skep is compatible with. */
    static final String COMPATIBLE_VERSION = "0.16.2";

    private static final String GAP = "   ";

    private final PrintWriter out;
    private final String program;

    public MachineHelp(PrintWriter out, String program) {
        this.out = out;
        this.program = program;
    }

    /** Prints the top-level help: the global flags and the list of commands. */
    public void printOverview(List<MachineFlag> globalFlags, List<MachineCommand> commands) {
        out.println("Usage: " + program + " [OPTIONS] COMMAND [arg...]");
        out.println();
        out.println("Create and manage machines running Docker.");
        out.println();
        out.println("Version: " + SkepVersion.NUMBER + " of skep");
        out.println();
        out.println("Options:");
        printRows(
                "  ",
                globalFlags.stream()
                        .map(flag -> List.of(flag.synopsis(), flag.description()))
                        .toList());
        out.println();
        out.println("Commands:");
        printRows(
                "  ",
                commands.stream()
                        .map(command -> List.of(command.name(), command.usage()))
                        .toList());
        out.println();
        out.println("Run '" + program + " COMMAND --help' for more information on a command.");
        out.flush();
    }

    /** Prints the help for one command. */
    public void printCommandHelp(MachineCommand command, List<MachineFlag> flags) {

        out.println("Usage: " + program + " " + command.name() + (flags.isEmpty() ? "" : " [OPTIONS]") + " [arg...]");
        out.println();
        out.println(command.usage());
        if (!command.description().isEmpty()) {
            out.println();
            out.println("Description:");
            out.println(GAP + command.description().replace("%s", program));
        }
        if (!flags.isEmpty()) {
            out.println();
            out.println("Options:");
            printRows(
                    GAP,
                    flags.stream()
                            .sorted(Comparator.comparing(MachineFlag::name))
                            .map(flag -> List.of(flag.synopsis(), flag.description()))
                            .toList());
        }
        out.flush();
    }

    private void printRows(String indent, List<List<String>> rows) {
        int width = rows.stream().mapToInt(row -> row.getFirst().length()).max().orElse(0);
        rows.forEach(row -> out.println(
                indent + row.getFirst() + " ".repeat(width - row.getFirst().length()) + GAP + row.getLast()));
    }

    /** Returns the line that {@code version} prints. */
    public static String version() {
        return "docker-machine version " + COMPATIBLE_VERSION + ", build skep-" + SkepVersion.NUMBER;
    }
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineReader;
import io.skep.cli.machine.invocation.MachineHelp;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.GoJson;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.template.GoTemplate;
import io.skep.drivers.machine.Plugin.MachineState;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The commands that print one fact about a machine, and change nothing. */
final class MachineQueries {
    private MachineQueries() {}

    /** Prints the machine that {@code DOCKER_HOST} points to. */
    static void active(MachineInvocation invocation) throws InterruptedException {
        if (!invocation.arguments().positional().isEmpty()) {
            throw MachineError.failed("Error: Too many arguments given");
        }
        List<MachineRow> rows = MachineInventory.load(invocation)
                .query(invocation, invocation.arguments().number("timeout"));
        String name = rows.stream()
                .filter(row -> row.activeHost() || row.activeSwarm())
                .map(MachineRow::name)
                .findFirst()
                .orElseThrow(() -> MachineError.failed(
                        rows.stream().anyMatch(row -> row.state() == MachineState.TIMEOUT)
                                ? "Error getting active host: timeout"
                                : "No active host found"));
        invocation.out().println(name);
    }

    /** Prints the flags that connect the Docker client to a machine's engine. */
    static void config(MachineInvocation invocation) {
        MachineConfig machine = invocation.target();
        String url = invocation.verifiedUrl(machine, "Error running connection boilerplate: ");
        Path directory = invocation.drivers().certificateDirectory(machine);
        PrintWriter out = invocation.out();
        out.println("--tlsverify");
        out.println("--tlscacert=\"" + directory.resolve("ca.pem") + "\"");
        out.println("--tlscert=\"" + directory.resolve("cert.pem") + "\"");
        out.println("--tlskey=\"" + directory.resolve("key.pem") + "\"");
        out.println("-H=" + url);
    }

    /** Prints a machine's stored config. */
    static void inspect(MachineInvocation invocation) {
        if (invocation.arguments().positional().size() > 1) {
            invocation.printHelp();
        }
        invocation.requireAtMostOneName();
        Map<String, @Nullable Object> config = invocation.target().document();
        String format = invocation.arguments().text("format");
        String text = format.isEmpty()
                ? GoJson.pretty(config)
                : GoTemplate.parseLenient(format).render(config);
        invocation.out().println(text);
    }

    static void ip(MachineInvocation invocation) {
        printEach(invocation, MachineReader::address);
    }

    static void status(MachineInvocation invocation) {
        invocation.requireAtMostOneName();
        printEach(invocation, MachineReader::state);
    }

    static void url(MachineInvocation invocation) {
        invocation.requireAtMostOneName();
        printEach(invocation, MachineReader::url);
    }

    /** Prints the version of a machine's engine or, without a name, of this tool. */
    static void version(MachineInvocation invocation) throws InterruptedException {
        invocation.requireAtMostOneName();
        if (invocation.arguments().positional().isEmpty()) {
            invocation.out().println(MachineHelp.version());
            return;
        }
        MachineConfig machine = invocation.target();
        String url = invocation.drivers().reader(machine).url(machine);
        invocation.out().println(invocation.drivers().engineVersion(machine, url));
    }

    /** Prints one line for each machine, and reports all failures together. */
    private static void printEach(MachineInvocation invocation, BiFunction<MachineReader, MachineConfig, ?> property) {
        List<MachineConfig> machines =
                invocation.targetNames().stream().map(invocation::machine).toList();
        List<String> errors = new ArrayList<>();
        for (MachineConfig machine : machines) {
            try {
                invocation.out().println(property.apply(invocation.drivers().reader(machine), machine));
            } catch (MachineError error) {
                errors.add(error.getMessage());
            }
        }
        if (!errors.isEmpty()) {
            throw MachineError.failed(String.join("\n", errors));
        }
    }
}

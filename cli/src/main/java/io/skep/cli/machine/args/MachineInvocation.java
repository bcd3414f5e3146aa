package io.skep.cli.machine.args;

import io.skep.cli.context.CommandContext;
import io.skep.cli.machine.MachineHelp;
import io.skep.cli.machine.command.MachineCommand;
import io.skep.cli.machine.host.HostDrivers;
import io.skep.cli.machine.host.TopologyMachines;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.cli.machine.store.MachineError;
import io.skep.cli.machine.store.MachineStore;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command while it runs.
 *
 * @param program how the tool was typed, for advice
 * @param globals the options before the command
 * @param command that was typed
 * @param typed the words behind it
 * @param whole all words, the tool's own name first
 * @param around where it runs
 * @param topology the folder of the topology whose hosts are known beside the machines of the store; empty: only those are
 */
public record MachineInvocation(
        String program,
        ParsedArguments globals,
        MachineCommand command,
        ParsedArguments typed,
        List<String> whole,
        CommandContext around,
        Optional<Path> topology) {

    /** The name that is meant where none is typed. */
    public static final String USUAL = "default";

    /** Under which names a record keeps the paths of certificates, by their options. */
    private static final Map<String, String> RECORDED = Map.of(
            "tls-ca-cert", "CaCertPath",
            "tls-ca-key", "CaPrivateKeyPath",
            "tls-client-cert", "ClientCertPath",
            "tls-client-key", "ClientKeyPath");

    /** Where the machines are. */
    public MachineStore store() {
        return new MachineStore(storage(globals, around.environment()));
    }

    static Path storage(ParsedArguments globals, Map<String, String> environment) {
        String asked = globals.text("storage-path");
        return (asked.isEmpty() ? home(environment).resolve(".docker").resolve("machine") : Path.of(asked))
                .toAbsolutePath()
                .normalize();
    }

    /** The user's own folder. */
    public Path home() {
        return home(around.environment());
    }

    private static Path home(Map<String, String> environment) {
        return Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    }

    /** Every driver there is. */
    public HostDrivers drivers() {
        return new HostDrivers(this);
    }

    public PrintWriter out() {
        return around.out();
    }

    public PrintWriter err() {
        return around.err();
    }

    /** The one machine that is meant: the one typed, else the one called default. */
    public MachineConfig target() {
        return machine(targets().getFirst());
    }

    /** The machine of a name: of the store, else a host of the topology; fails where there is neither. */
    public MachineConfig machine(String name) {
        if (store().exists(name)) {
            return store().load(name);
        }
        return hosts().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseGet(() -> store().load(name));
    }

    /** The same for a command that changes it, which those of a topology refuse. */
    public MachineConfig own(String name) {
        MachineConfig machine = machine(name);
        if (TopologyMachines.is(machine)) {
            throw TopologyMachines.refusal(machine);
        }
        return machine;
    }

    /** The hosts of the topology, as machines. */
    public List<MachineConfig> hosts() {
        return topology.map(folder -> new TopologyMachines(folder, around).machines())
                .orElse(List.of());
    }

    /** The names of the machines that are meant. */
    public List<String> targets() {
        if (!typed.words().isEmpty()) {
            return typed.words();
        }
        if (store().exists(USUAL)) {
            return List.of(USUAL);
        }
        throw MachineError.failed("Error: No machine name(s) specified and no \"" + USUAL + "\" machine exists");
    }

    /** Shows the command's help. */
    public void help() {
        new MachineHelp(out(), program).of(command, command.flags());
    }

    /** A path of certificates: from the option, else the file of that name in the store. */
    public Path certificate(String option, String file) {
        String asked = globals.text(option);
        return asked.isEmpty()
                ? store().certificates().resolve(file)
                : Path.of(asked).toAbsolutePath();
    }

    /** The same for a machine that is recorded, which keeps those that were told when it was made. */
    public Path certificate(MachineConfig machine, String option, String file) {
        String kept = machine.text("HostOptions", "AuthOptions", RECORDED.getOrDefault(option, ""));
        return kept.isEmpty() ? certificate(option, file) : Path.of(kept).toAbsolutePath();
    }
}

package io.skep.cli.command.workflow;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.files.GeneratedFiles;
import io.skep.cli.init.AnsibleInventoryReader;
import io.skep.cli.init.InitialTopology;
import io.skep.cli.init.Inventory;
import io.skep.cli.init.InventoryHost;
import io.skep.cli.init.VagrantInventory;
import io.skep.cli.terminal.ExitCode;
import io.skep.drivers.generic.sshconfig.LocalUser;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Writes a first topology: an example, or one for existing machines. Connects to no machine and overwrites no file. */
@Command(
        name = "init",
        description = {
            "Write a topology, from an example or for existing hosts.",
            "Unlike Terraform, skep needs no init before plan. It connects to no host and overwrites no file. An example adds its patterns to .gitignore."
        },
        footer = {
            "  skep init -example quickstart",
            "  skep init ssh://ann@192.0.2.1 ssh://ann@192.0.2.2",
            "  skep init -ansible inventory.ini",
            "  vagrant ssh-config | skep init -vagrant -"
        })
public final class InitCommand implements Callable<Integer> {
    private static final int MANY = 3;

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before the command is called
    private SkepCommand skep;

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before the command is called
    private CommandSpec spec;

    @Option(
            names = "--example",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Write this example into the working directory. Without a name, list the examples.")
    private @Nullable String example;

    @Parameters(arity = "0..*", paramLabel = "ADDRESS", description = "A host: ssh://user@host:port, or user@host.")
    private final List<String> addresses = new ArrayList<>();

    @Option(
            names = "--vagrant",
            paramLabel = "FILE",
            description = "The output of vagrant ssh-config; - for standard input.")
    private @Nullable String vagrant;

    @Option(
            names = "--ansible",
            paramLabel = "INVENTORY",
            description = "An Ansible inventory: an INI or YAML file, or a directory.")
    private @Nullable String ansible;

    @Option(
            names = "--managers",
            paramLabel = "N",
            description =
                    "Make the first N hosts managers. Default: an inventory's group \"managers\"; otherwise 3, or 1 if there are fewer hosts.")
    private int managers;

    @Option(names = "--key", paramLabel = "FILE", description = "The SSH private key for the hosts given as arguments.")
    private @Nullable String key;

    @Option(
            names = "--out",
            defaultValue = "topology.hcl",
            paramLabel = "FILE",
            description = "The file to write. Default: topology.hcl.")
    private String out = "topology.hcl";

    @Override
    public Integer call() {
        if (example != null) {
            if (spec.commandLine().getParseResult().matchedArgs().size() > 1) {
                throw new UserError("-example cannot be combined with addresses or other options of init.");
            }
            new InitExample(skep).run(example);
            return ExitCode.SUCCESS.number();
        }
        if (namesNothing() && hasTopology()) {
            skep.around()
                    .out()
                    .println("This directory has a topology, and skep needs no init. Run: " + skep.typed() + " plan");
            return ExitCode.SUCCESS.number();
        }
        if (!out.endsWith(".hcl")) {
            throw new UserError("A topology is written in *.hcl, not in " + out + ".");
        }
        GeneratedFiles files = new GeneratedFiles(skep.directory());
        files.refuse(out);
        List<InventoryHost> machines = machines();
        Optional<Inventory> inventory = Optional.ofNullable(ansible).map(this::inventory);
        List<InventoryHost> listed = inventory.map(Inventory::machines).orElse(List.of());
        machines.addAll(listed);
        List<String> remarks = new ArrayList<>(inventory.map(Inventory::remarks).orElse(List.of()));
        if (machines.isEmpty() && inventory.isPresent()) {
            throw new UserError(("The inventory " + ansible + " has no host that is reached over SSH.\n"
                            + String.join("\n", remarks))
                    .strip());
        }
        if (machines.isEmpty()) {
            throw new UserError(
                    "No machine is named. Run one of: skep init -example quickstart, skep init ssh://user@host,"
                            + " skep init -vagrant FILE, skep init -ansible INVENTORY");
        }
        Set<String> group = inventory.map(Inventory::managers).orElse(Set.of());
        List<InventoryHost> chosen = managers(
                machines,
                listed.stream().filter(each -> group.contains(each.name())).toList(),
                remarks);
        files.write(out, new InitialTopology(machines, chosen).of(out));
        tell(machines, chosen.size(), remarks);
        return ExitCode.SUCCESS.number();
    }

    private List<InventoryHost> managers(List<InventoryHost> machines, List<InventoryHost> group, List<String> remarks) {
        if (!group.isEmpty()) {
            if (managers <= 0) {
                remarks.add("The managers are the hosts in the inventory's group of managers.");
                return group;
            }
            remarks.add("The inventory's group of managers is ignored, because -managers selects the first hosts.");
        }
        int first = managers > 0 ? managers : machines.size() < MANY ? 1 : MANY;
        if (first > machines.size()) {
            throw new UserError(
                    "There are to be " + first + " managers, and there are " + machines.size() + " machines.");
        }
        return machines.subList(0, first);
    }

    /** Returns whether this is Terraform's {@code init}, which pipelines run before every plan. */
    private boolean namesNothing() {
        return spec.commandLine().getParseResult().matchedArgs().stream().allMatch(ArgSpec::hidden);
    }

    private boolean hasTopology() {
        return !LoadedTopology.read(skep, skep.around().rooms().get(), List.of())
                .files()
                .isEmpty();
    }

    private List<InventoryHost> machines() {
        List<InventoryHost> machines = new ArrayList<>();
        addresses.forEach(each -> machines.add(InventoryHost.typed(each, Optional.ofNullable(key))));
        String ofVagrant = vagrant;
        if (ofVagrant != null) {
            String name = ofVagrant.equals("-") ? "standard input" : ofVagrant;
            LocalUser person = LocalUser.ours(skep.around().environment());
            machines.addAll(new VagrantInventory(name, text(ofVagrant), person).machines());
        }
        return machines;
    }

    private Inventory inventory(String path) {
        AnsibleInventoryReader reader =
                new AnsibleInventoryReader(skep.directory(), skep.around().environment());
        return path.equals("-") ? reader.read("standard input", text(path)) : reader.read(path);
    }

    private String text(String file) {
        try {
            return file.equals("-")
                    ? UserFiles.text(skep.around().in())
                    : UserFiles.text(skep.directory().resolve(file));
        } catch (IOException failed) {
            throw new UserError("Cannot read " + file + ": " + failed.getMessage(), failed);
        }
    }

    private void tell(List<InventoryHost> machines, int first, List<String> remarks) {
        StringBuilder text = new StringBuilder("Wrote ").append(out);
        text.append(": ").append(machines.size()).append(machines.size() == 1 ? " host, " : " hosts, ");
        text.append(first).append(first == 1 ? " of them a manager.\n" : " of them managers.\n");
        remarks.forEach(remark -> text.append("  ").append(remark).append('\n'));
        text.append(
                "\nEach host key must be known. Where one is not yet, read it, and compare it with the machine's own:\n");
        machines.forEach(each -> text.append("  ").append(each.keyscan()).append('\n'));
        text.append("\nThen type: ").append(skep.typed()).append(" plan");
        skep.around().out().println(text);
    }
}

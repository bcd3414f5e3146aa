package io.skep.cli.session;

import io.skep.cli.context.SkepCommand;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;

/** Adds {@code -workspace} to every command, so that it may stand before or after the command's name. */
public final class WorkspaceFlag {
    public static final String NAME = "--workspace";

    /** The commands on which it has no effect. They accept it, because scripts pass the same flags to every command. */
    private static final Set<String> UNAFFECTED =
            Set.of("version", "completion", "fmt", "explain", "schema", "machine", "lsp", "workspace");

    private WorkspaceFlag() {}

    /** Adds the flag to the top-level command, and to its subcommands at every depth. */
    public static void addTo(CommandLine root) {
        add(root, /* hidden= */ false);
    }

    private static void add(CommandLine command, boolean hidden) {
        CommandSpec spec = command.getCommandSpec();
        boolean takesSeveral = spec.findOption(WorkspaceOptions.ALL) != null;
        spec.addOption(OptionSpec.builder(NAME)
                .paramLabel("NAME")
                .type(String.class)
                .hidden(hidden)
                .hasInitialValue(false)
                .description(
                        "Run in this workspace instead of the selected one." + (takesSeveral ? " Repeatable." : ""))
                .setter(new NameSetter(RootCommand.of(spec)))
                .build());
        command.getSubcommands().forEach((name, subcommand) -> add(subcommand, hidden || UNAFFECTED.contains(name)));
    }

    private record NameSetter(SkepCommand skep) implements ISetter {
        @Override
        public <T> T set(T names) {
            List.of(String.valueOf(names).split(",", -1)).forEach(skep::nameWorkspace);
            return names;
        }
    }
}

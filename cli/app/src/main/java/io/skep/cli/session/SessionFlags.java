package io.skep.cli.session;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The flags of {@link SessionOptions}, grouped by what a command must do for them to have an effect. A command names
 * its groups with {@link UsesFlags}. A flag that is in no group is listed for no command.
 */
public enum SessionFlags {
    /** It refreshes, or works on several hosts at once. */
    PARALLELISM("--parallelism"),
    /** It takes the state's lock, as every command that runs steps does. */
    LOCKING("--lock", "--lock-timeout", "--progress"),
    /** It may ask a question. */
    INPUT("--input"),
    /** It shows the impact and the hazards of the steps that it has chosen. */
    IMPACT("--accept", "--strict", "--full"),
    /** It shows a plan that changes resources. */
    PLAN_VIEW("--accept", "--strict", "--full", "--concise", "--tree", "--summary", "--prices"),
    /** It shows the cluster, briefly or in full. */
    STATUS_VIEW("--full"),
    /** The user shapes its plan, even if that plan only destroys. */
    PLANNING(
            "--target",
            "--exclude",
            "--refresh",
            "--expect-no-changes",
            "--forget-unreachable",
            "--lost",
            "--erase-volumes"),
    /** It can leave out some of what it is asked to do. */
    EXCLUDING("--exclude"),
    /** Its plan may also create and update resources. */
    CONVERGING("--replace", "--refresh-only");

    /** Every session evaluates the topology, and reports its warnings. */
    private static final Set<String> ALWAYS =
            Set.of("--var", "--var-file", "--json", "--no-color", "--compact-warnings");

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> names;

    SessionFlags(String... names) {
        this.names = List.of(names);
    }

    /** Hides the session's flags that have no effect from the help of a command and of its subcommands. */
    public static void hideUnused(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        for (CommandSpec mixin : spec.mixins().values()) {
            if (mixin.userObject() instanceof SessionOptions) {
                Set<String> used = usedBy(spec);
                mixin.options().stream()
                        .filter(option -> !ALWAYS.contains(option.longestName()))
                        .filter(option -> !used.contains(option.longestName()))
                        .forEach(option -> hide(spec, option));
                if (groupsOf(spec).contains(STATUS_VIEW)) {
                    describe(
                            spec,
                            spec.findOption("--full"),
                            "Also show nodes, subnets, certificates and helper services, and each problem on its own.");
                }
            }
        }
        command.getSubcommands().values().forEach(SessionFlags::hideUnused);
    }

    private static Set<String> usedBy(CommandSpec command) {
        return groupsOf(command).stream().flatMap(group -> group.names.stream()).collect(Collectors.toSet());
    }

    private static List<SessionFlags> groupsOf(CommandSpec command) {
        UsesFlags uses = command.userObject().getClass().getAnnotation(UsesFlags.class);
        if (uses == null) {
            throw new IllegalStateException(command.qualifiedName() + " has SessionOptions, so it needs @UsesFlags");
        }
        return List.of(uses.value());
    }

    private static void describe(CommandSpec command, OptionSpec option, String description) {
        command.remove(option);
        command.addOption(option.toBuilder().description(description).build());
    }

    /** An option is immutable, so a hidden copy that sets the same field takes its place. */
    private static void hide(CommandSpec command, OptionSpec option) {
        command.remove(option);
        command.addOption(option.toBuilder().hidden(true).build());
    }
}

package io.skep.cli.command.operate;

import io.skep.cli.impact.PlanImpact;
import io.skep.cli.operate.DrainChoice;
import io.skep.cli.operation.Approval;
import io.skep.cli.operation.CommandRun;
import io.skep.cli.session.SessionFlags;
import io.skep.cli.session.TopologyCommand;
import io.skep.cli.session.UsesFlags;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.NodeSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Moves all tasks off the selected nodes. Unless {@code -force} is given, refuses to drain if a service would lose
 * tasks.
 */
@Command(
        name = "drain",
        description = {
            "Move all tasks off hosts, one host at a time.",
            "Waits until the tasks run elsewhere. Exits with 8 and leaves the host active if a service would lose tasks.",
            "The drain lasts through any apply, until you run skep activate."
        },
        footer = "  skep drain worker-1")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.INPUT, SessionFlags.IMPACT})
public final class DrainCommand extends TopologyCommand {
    private static final Set<String> SURGE_MODES = Set.of("start-first", "all", "none");

    @Parameters(arity = "1..*", paramLabel = "HOST", description = "Host names or resource addresses.")
    private final List<String> hosts = new ArrayList<>();

    @Option(
            names = "--surge",
            paramLabel = "WHICH",
            description =
                    "Which services start extra tasks before the drain: start-first (those with that update order), all or none. Default: the swarm's upgrade.surge.")
    private @Nullable String surge;

    @Option(names = "--force", description = "Drain even if services lose tasks.")
    private boolean force;

    @Option(
            names = "--auto-approve",
            description = "Skip the question that a terminal gets if there is a hazard or a loss.")
    private boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        if (surge != null && !SURGE_MODES.contains(surge)) {
            throw new UserError("Invalid value -surge=" + surge + ": expected start-first, all or none.");
        }
        // A script has never been asked, and must not be now.
        boolean mayAsk = !autoApprove
                && options.output().canPrompt()
                && skep().context().terminal().apply(/* noColor */ false).interactiveInput();
        return CommandRun.run(options, mayAsk, run -> drain(run, mayAsk));
    }

    private ExitCode drain(CommandRun run, boolean mayAsk) throws InterruptedException {
        SortedSet<Address> selected = HostLookup.resolve(run.storedView(), hosts);
        AppliedCluster cluster = run.refresh();
        ChosenSteps chosen = run.read(
                "Nothing was drained",
                () -> new DrainChoice(cluster, run.topology()).drain(selected, Optional.ofNullable(surge), force));
        if (chosen.isEmpty()) {
            run.print(subjectWithVerb(selected) + " already drained. Nothing to do.");
            return ExitCode.SUCCESS;
        }

        List<Address> nodes = chosen.subjects();
        Approval question =
                run.confirmation(names(nodes) + " will be drained. Continue?", resume(), /* autoApprove= */ false);
        Approval ifRisky = plan -> mayAsk && isRisky(plan) ? question.decline(plan) : Optional.empty();
        return run.complete(
                cluster,
                chosen,
                ifRisky,
                resume(),
                () -> subjectWithVerb(nodes) + " drained." + nextStepHint(run.topology(), nodes));
    }

    private static boolean isRisky(Plan plan) {
        return plan.warnings().stream().anyMatch(warning -> warning.risk().isHazard())
                || !PlanImpact.of(plan).losses().isEmpty();
    }

    /** Reconstructs the command line, so that messages can tell the user how to resume. */
    private NextStep resume() {
        List<String> arguments = new ArrayList<>(hosts);
        if (surge != null) {
            arguments.add("-surge=" + surge);
        }
        if (force) {
            arguments.add("-force");
        }
        return NextStep.skep("drain", arguments);
    }

    private String nextStepHint(Topology topology, List<Address> nodes) {
        boolean matchesTopology =
                nodes.stream().allMatch(node -> NodeSpec.of(topology.spec(node)).isDrained());
        return matchesTopology
                ? " This matches the topology."
                : " The drain lasts, through any apply, until you run: " + skep().invocation() + " activate "
                        + io.skep.plans.remote.Command.quoteAll(hosts);
    }

    /** Returns the start of a sentence about the nodes, such as {@code worker-1 is} or {@code a, b are}. */
    static String subjectWithVerb(Collection<Address> nodes) {
        return names(nodes) + (nodes.size() == 1 ? " is" : " are");
    }

    static String names(Collection<Address> nodes) {
        return nodes.stream().map(Address::label).collect(Collectors.joining(", "));
    }
}

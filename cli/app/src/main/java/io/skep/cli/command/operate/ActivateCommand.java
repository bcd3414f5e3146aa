package io.skep.cli.command.operate;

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
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.swarm.manager.HostLookup;
import io.skep.swarm.manager.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes drained or paused nodes available for tasks again. */
@Command(
        name = "activate",
        description = {
            "Make drained hosts available for scheduling again.",
            "Running tasks do not move back: use skep rebalance for that."
        },
        footer = "  skep activate worker-1")
@UsesFlags({SessionFlags.PARALLELISM, SessionFlags.LOCKING, SessionFlags.IMPACT})
public final class ActivateCommand extends TopologyCommand {
    @Parameters(arity = "1..*", paramLabel = "HOST", description = "Host names or resource addresses.")
    private final List<String> hosts = new ArrayList<>();

    /** Accepted and ignored, because scripts pass this flag to every command that changes something. */
    @Option(names = "--auto-approve", hidden = true)
    boolean autoApprove;

    @Override
    public Integer call() throws Exception {
        return CommandRun.run(options, /* mayAsk= */ false, this::activate);
    }

    private ExitCode activate(CommandRun run) throws InterruptedException {
        SortedSet<Address> selected = HostLookup.resolve(run.storedView(), hosts);
        AppliedCluster cluster = run.refresh();
        ChosenSteps chosen =
                run.read("Nothing was changed", () -> new DrainChoice(cluster, run.topology()).activate(selected));
        if (chosen.isEmpty()) {
            run.print(DrainCommand.subjectWithVerb(selected) + " already active. Nothing to do.");
            return ExitCode.SUCCESS;
        }

        return run.complete(
                cluster,
                chosen,
                Approval.NONE,
                NextStep.skep("activate", hosts),
                () -> DrainCommand.subjectWithVerb(chosen.subjects()) + " active again."
                        + driftNote(run.topology(), chosen.subjects()) + " To redistribute the running tasks, run `"
                        + skep().invocation() + " rebalance`.");
    }

    /**
     * Returns a note about the nodes for which the topology sets an availability other than {@code active}. The next
     * apply reverts those nodes to the configured availability.
     */
    private static String driftNote(Topology topology, List<Address> nodes) {
        List<String> drifted = nodes.stream()
                .filter(node -> !NodeSpec.of(topology.spec(node)).isActive())
                .map(Address::label)
                .toList();
        return drifted.isEmpty()
                ? ""
                : " The topology sets a different availability for " + String.join(", ", drifted)
                        + ", so the next plan will show a change.";
    }
}

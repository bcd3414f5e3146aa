package io.skep.cli.command.state;

import io.skep.cli.context.OtherWorkspaces;
import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.OrphanStateStore;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.OrphansView;
import io.skep.drivers.host.TaggedHosts;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.core.store.SalvageResult;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Finds hosts that bear the topology's name and are in no state that is kept here, and takes down those of a lost one. */
@Command(
        name = "orphans",
        description = {
            "List hosts of this topology that are not in the state.",
            "They belong to a lost state, or to the state of another directory."
        },
        footer = "  skep orphans")
public final class OrphansCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Option(
            names = "--destroy",
            paramLabel = "LINEAGE",
            description = "Destroy the hosts of the lost state with this lineage.")
    private @Nullable String lost;

    @Option(names = "--auto-approve", description = "Skip interactive approval.")
    private boolean approved;

    @Override
    public Integer call() throws Exception {
        return options.doing(
                work -> work.withTopology((topology, project) -> locked(work, topology, new SwarmOperationRunner(work, project))));
    }

    /** Whoever takes hosts down keeps others from taking them up meanwhile. */
    private ExitCode locked(CommandSession work, Topology topology, SwarmOperationRunner operating) throws InterruptedException {
        if (lost == null) {
            return orphans(work, topology, operating);
        }
        try (StateLock _ = options.planning().lock().take(work.keeping().store(), "orphans")) {
            return orphans(work, topology, operating);
        }
    }

    private ExitCode orphans(CommandSession work, Topology topology, SwarmOperationRunner operating) throws InterruptedException {
        // What can be read of it: a damaged or lost state is when orphans are looked for.
        SalvageResult salvaged = work.keeping().store().salvage();
        salvaged.told().forEach(operating::say);
        State state = salvaged.state()
                .orElseGet(() -> OrphanStateStore.of(topology.name(), "", List.of()).state());
        OtherWorkspaces others = OtherWorkspaces.of(work.skep(), options.given());
        if (lost != null) {
            if (salvaged.state().isEmpty() && !salvaged.told().isEmpty()) {
                throw new UserError(
                        "There is a state in " + work.keeping().store().place()
                                + " that cannot be read, and these hosts may be its own. Give its key; where that is lost for good,"
                                + " move the state away first. Nothing was destroyed.");
            }
            refuseKept(work, state, others, lost);
        }
        OrphanStateStore bearing = OrphanStateStore.of(topology.name(), state.lineage(), List.of());
        TaggedHosts marked = TaggedHosts.of(operating.recorded(bearing.state()));
        List<TaggedHosts.Host> orphans = marked.hosts().stream()
                .filter(each -> !others.keepers().containsKey(each.lineage()))
                .filter(each -> !each.lineage().equals(state.lineage())
                        || state.recorded(each.tagged().tag().address()).isEmpty())
                .toList();
        OrphansView text = new OrphansView(topology.name(), orphans, marked, others.unread());
        if (lost != null) {
            return destroy(work, topology, operating, text, lost);
        } else if (options.shown().json()) {
            work.skep().around().out().println(JsonWriter.text(text.json()));
        } else {
            operating.say(text.unasked() + text.text());
            advise(work, operating, state, orphans);
        }
        return ExitCode.SUCCESS;
    }

    private static void advise(CommandSession work, SwarmOperationRunner operating, State state, List<TaggedHosts.Host> orphans) {
        String typed = work.skep().typed();
        orphans.stream().map(TaggedHosts.Host::lineage).distinct().forEach(lineage -> {
            if (lineage.equals(state.lineage())) {
                operating.say("\nThe state that is kept here lost its record of some. To take them up, type: " + typed
                        + " recover");
            } else {
                operating.say("\nOf the lineage " + lineage
                        + ": where another folder keeps its state, leave them alone."
                        + (state.resources().isEmpty()
                                ? "\nWhere that is lost, they are taken up again by: " + typed + " recover -lineage="
                                        + lineage
                                : "")
                        + "\nWhere that is lost, they are taken down by: " + typed + " orphans -destroy=" + lineage);
            }
        });
    }

    private static void refuseKept(CommandSession work, State state, OtherWorkspaces others, String lineage) {
        String typed = work.skep().typed();
        if (lineage.equals(state.lineage())) {
            throw new UserError("That is the lineage of the state that is kept here. To take everything down, type: "
                    + typed + " destroy");
        }
        others.refuseKept(lineage, typed);
        others.refuseUnread(lineage, typed);
    }

    private ExitCode destroy(CommandSession work, Topology topology, SwarmOperationRunner operating, OrphansView orphans, String lineage)
            throws InterruptedException {
        List<TaggedHosts.Host> chosen = orphans.orphans().stream()
                .filter(each -> each.lineage().equals(lineage))
                .toList();
        if (chosen.isEmpty()) {
            operating.say(orphans.unasked() + "No host of \"" + topology.name() + "\" bears the lineage " + lineage
                    + ". There is nothing to do.");
            return orphans.marked().silent().isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILED;
        }
        OrphanStateStore left = OrphanStateStore.of(topology.name(), lineage, chosen);
        Optional<Plan> plan = operating.destruction(topology, left);
        if (plan.isEmpty()) {
            return ExitCode.FAILED;
        }
        work.report().plan(plan.get(), new TreeMap<>());
        if (!orphans.unasked().isEmpty()) {
            // Else whoever reads that all of these are destroyed believes that none is left.
            operating.say(orphans.unasked().stripTrailing());
        }
        String typed = work.skep().typed() + " orphans -destroy=" + lineage;
        ConfirmationPrompt question = ConfirmationPrompt.yes(
                work.skep().around(),
                "\nShall skep destroy " + (chosen.size() == 1 ? "this host" : "these " + chosen.size() + " hosts")
                        + " and all that is on them?");
        if (!approved && !(options.shown().mayAsk() && question.agrees(typed + " -auto-approve"))) {
            operating.say("Nothing was done.");
            return ExitCode.FAILED;
        }
        Optional<ExitCode> failed = operating.carriedOut(plan.get(), left::in, typed);
        if (failed.isEmpty()) {
            operating.say("\nDestroyed: " + chosen.size() + (chosen.size() == 1 ? " host." : " hosts."));
        }
        return failed.orElse(ExitCode.SUCCESS);
    }
}

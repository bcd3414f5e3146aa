package io.skep.cli.command.operate;

import io.skep.cli.operation.HostSelection;
import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Values;
import io.skep.swarm.node.drain.DrainOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Has nodes take tasks that were drained or paused. */
@Command(
        name = "activate",
        description = {
            "Let drained hosts receive tasks again.",
            "Running tasks do not move back: use skep rebalance for that."
        },
        footer = "  skep activate worker-1")
public final class ActivateCommand implements Callable<Integer> {
    @Mixin
    private final SessionOptions options = new SessionOptions();

    @Parameters(arity = "1..*", paramLabel = "HOST", description = "Host names or resource addresses.")
    private final List<String> hosts = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        return options.doing(work ->
                work.withTopology((topology, project) -> activate(work, topology, new SwarmOperationRunner(work, project))));
    }

    private ExitCode activate(CommandSession work, Topology topology, SwarmOperationRunner operating) throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        ReadContext window = operating.recorded(state.get());
        try {
            DrainOperations draining = DrainOperations.of(window, HostSelection.of(window, hosts));
            List<Address> nodes = draining.others("active", window);
            if (nodes.isEmpty()) {
                operating.say(DrainCommand.shown(draining.chosen().keySet())
                        + " taking tasks already. There is nothing to do.");
                return ExitCode.SUCCESS;
            }
            Optional<ExitCode> failed = operating.carriedOut(
                    DrainOperations.activate(nodes), work.skep().typed() + " activate " + DrainCommand.quoted(hosts));
            if (failed.isEmpty()) {
                operating.say("\n" + DrainCommand.shown(nodes) + " taking tasks again." + otherwise(topology, nodes)
                        + " To spread the tasks there are, type: " + work.skep().typed() + " rebalance");
            }
            return failed.orElse(ExitCode.SUCCESS);
        } catch (RemoteException silent) {
            throw new UserError("Nothing was changed: " + silent.getMessage(), silent);
        }
    }

    /** Where the topology asks for something else, the next apply puts it back. */
    private static String otherwise(Topology topology, List<Address> nodes) {
        List<String> asked = nodes.stream()
                .filter(node -> Values.textOf(DrainCommand.spec(topology, node), "availability")
                        .filter(word -> !word.equals("active"))
                        .isPresent())
                .map(Address::label)
                .toList();
        return asked.isEmpty()
                ? ""
                : " The topology asks for something else for " + String.join(", ", asked)
                        + ", and the next plan shows that.";
    }
}

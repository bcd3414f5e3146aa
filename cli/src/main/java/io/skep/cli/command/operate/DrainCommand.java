package io.skep.cli.command.operate;

import io.skep.cli.operation.HostSelection;
import io.skep.cli.operation.SwarmOperationRunner;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.drain.DrainOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes the tasks off nodes while every service keeps as many as it has. */
@Command(
        name = "drain",
        description = {
            "Move all tasks off hosts, one host at a time.",
            "Waits until the tasks run elsewhere. Exits with 8 and leaves the host active if a service would lose tasks."
        },
        footer = "  skep drain worker-1")
public final class DrainCommand implements Callable<Integer> {
    private static final Set<String> SURGES = Set.of("start-first", "all", "none");

    @Mixin
    private final SessionOptions options = new SessionOptions();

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

    @Override
    public Integer call() throws Exception {
        if (surge != null && !SURGES.contains(surge)) {
            throw new UserError("-surge=" + surge + " is none of start-first, all, none.");
        }
        return options.doing(
                work -> work.withTopology((topology, project) -> drain(work, topology, new SwarmOperationRunner(work, project))));
    }

    private ExitCode drain(CommandSession work, Topology topology, SwarmOperationRunner operating) throws InterruptedException {
        Optional<State> state = operating.state();
        if (state.isEmpty()) {
            return ExitCode.FAILED;
        }
        ReadContext window = operating.recorded(state.get());
        try {
            DrainOperations draining = DrainOperations.of(window, HostSelection.of(window, hosts));
            List<Address> nodes = draining.others("drain", window);
            if (nodes.isEmpty()) {
                operating.say(shown(draining.chosen().keySet()) + " drained already. There is nothing to do.");
                return ExitCode.SUCCESS;
            }
            if (!draining.refusals().isEmpty() && !force) {
                operating.refuse("Nothing was drained: " + String.join("; ", draining.refusals())
                        + ". To have it done all the same, type it with -force");
                return ExitCode.REFUSED;
            }
            operating.warn(draining.warnings());
            String more = surge == null ? DrainOperations.surge(spec(topology, Cluster.ADDRESS)) : surge;
            Optional<ExitCode> failed = operating.carriedOut(DrainOperations.drain(nodes, more, force), typed(work));
            if (failed.isEmpty()) {
                operating.say("\n" + shown(nodes) + " drained." + next(work, topology, nodes));
            }
            return failed.orElse(ExitCode.SUCCESS);
        } catch (RemoteException silent) {
            throw new UserError("Nothing was drained: " + silent.getMessage(), silent);
        }
    }

    private String typed(CommandSession work) {
        return work.skep().typed() + " drain " + quoted(hosts) + (surge == null ? "" : " -surge=" + surge)
                + (force ? " -force" : "");
    }

    private String next(CommandSession work, Topology topology, List<Address> nodes) {
        boolean asked = nodes.stream()
                .allMatch(node -> Values.textOf(spec(topology, node), "availability")
                        .filter("drain"::equals)
                        .isPresent());
        return asked
                ? " The topology asks for that too."
                : " The next plan shows it, and apply has them take tasks again; to keep it so, write availability ="
                        + " \"drain\" in the topology. To end it, type: "
                        + work.skep().typed() + " activate "
                        + quoted(hosts);
    }

    static Entries spec(Topology topology, Address address) {
        return Optional.ofNullable(topology.resources().get(address))
                .map(Resource::spec)
                .orElse(Entries.NONE);
    }

    static String shown(java.util.Collection<Address> nodes) {
        return nodes.stream().map(Address::label).collect(Collectors.joining(", "))
                + (nodes.size() == 1 ? " is" : " are");
    }

    static String quoted(List<String> words) {
        return words.stream()
                .map(word -> io.skep.plans.remote.Command.quoted(List.of(word)))
                .collect(Collectors.joining(" "));
    }
}

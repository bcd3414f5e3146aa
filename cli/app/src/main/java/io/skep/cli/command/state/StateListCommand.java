package io.skep.cli.command.state;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.session.RootCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lists the resources in the state, one address per line. */
@Command(
        name = "list",
        description = "List the resources in the state.",
        footer = {"  skep state list", "  skep state list host"})
public final class StateListCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Parameters(
            arity = "0..*",
            paramLabel = "ADDRESS",
            description =
                    "Filter by resource type (host), resource (host.web), module (module.app) or instance address. Provider configurations are listed only for the filter provider.")
    private final List<String> filters = new ArrayList<>();

    @Override
    public Integer call() {
        SkepCommand skep = RootCommand.of(spec);
        skep.state()
                .map(State::resources)
                .ifPresent(resources -> resources.keySet().stream()
                        .filter(this::matchesFilter)
                        .forEach(address -> skep.context().out().println(address)));
        return ExitCode.SUCCESS.number();
    }

    private boolean matchesFilter(Address address) {
        if (address.is(Kinds.PROVIDER)) {
            return filters.contains(Kinds.PROVIDER) || filters.contains(address.toString());
        }
        return filters.isEmpty()
                || filters.stream()
                        .anyMatch(filter -> filter.equals(address.toString())
                                || filter.equals(address.kind())
                                || address.isInModule(filter)
                                || filter.equals(address.block().toString()));
    }
}

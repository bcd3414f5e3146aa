package io.skep.cli.command.state;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the resources in the state, one address per line. */
@Command(
        name = "list",
        description = "List the resources in the state.",
        footer = {"  skep state list", "  skep state list host"})
public final class StateListCommand extends ChildCommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "ADDRESS",
            description =
                    "Filter by resource type (host), resource (host.web), module (module.app) or instance address. Provider configurations are listed only for the filter provider.")
    private final List<String> filters = new ArrayList<>();

    @Override
    public Integer call() {
        skep().state()
                .map(State::resources)
                .ifPresent(resources -> resources.keySet().stream()
                        .filter(this::matchesFilter)
                        .forEach(address -> out().println(address)));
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

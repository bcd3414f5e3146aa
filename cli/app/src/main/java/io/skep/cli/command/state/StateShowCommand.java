package io.skep.cli.command.state;

import io.skep.cli.session.ChildCommand;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.plan.StateView;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateAddresses;
import io.skep.plans.resource.Address;
import java.util.SortedMap;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows everything that the state contains about one resource. */
@Command(name = "show", description = "Show one resource in the state.", footer = "  skep state show service.web")
public final class StateShowCommand extends ChildCommand {
    @Parameters(paramLabel = "ADDRESS", description = "A resource address, such as host.web or host.worker[\"a\"].")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String address;

    @Override
    public Integer call() {
        SortedMap<Address, ResourceState> resources =
                skep().state().map(State::resources).orElseGet(TreeMap::new);
        ResourceState resource = resources.values().stream()
                .filter(candidate -> candidate.address().toString().equals(address))
                .findFirst()
                .orElseThrow(() -> StateAddresses.notInState(address, resources.keySet()));
        out().print(StateView.render(resource, AnsiStyle.PLAIN));
        out().flush();
        return ExitCode.SUCCESS.number();
    }
}

package io.skep.cli.command.state;

import io.skep.cli.context.SkepCommand;
import io.skep.cli.session.RootCommand;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.view.plan.StateView;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.NameSuggester;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows everything that the state contains about one resource. */
@Command(name = "show", description = "Show one resource in the state.", footer = "  skep state show service.web")
public final class StateShowCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli before call()
    private CommandSpec spec;

    @Parameters(paramLabel = "ADDRESS", description = "A resource address, such as host.web or host.worker[\"a\"].")
    @SuppressWarnings("NullAway.Init") // required, so picocli sets it before call()
    private String address;

    @Override
    public Integer call() {
        SkepCommand skep = RootCommand.of(spec);
        SortedMap<Address, ResourceState> resources =
                skep.state().map(State::resources).orElseGet(TreeMap::new);
        ResourceState resource = resources.values().stream()
                .filter(candidate -> candidate.address().toString().equals(address))
                .findFirst()
                .orElseThrow(() -> notInState(resources));
        skep.context().out().print(StateView.render(resource, AnsiStyle.PLAIN));
        skep.context().out().flush();
        return ExitCode.SUCCESS.number();
    }

    private UserError notInState(SortedMap<Address, ResourceState> resources) {
        return new UserError(address + " is not in the state."
                + NameSuggester.closest(
                                address,
                                resources.keySet().stream()
                                        .map(Address::toString)
                                        .toList())
                        .map(suggestion -> " Did you mean " + suggestion + "?")
                        .orElse(" Run `skep state list` to see what is."));
    }
}

package io.skep.cli.command.state;

import io.skep.cli.operation.StateUpdate;
import io.skep.cli.session.ChildCommand;
import io.skep.cli.session.LockOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateAddresses;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes resources from the state. The real resources are not changed. */
@Command(
        name = "rm",
        description = "Remove a resource from the state without destroying it.",
        footer = "  skep state rm service.web")
public final class StateRmCommand extends ChildCommand {
    @Mixin
    private final LockOptions lock = new LockOptions();

    @Parameters(
            arity = "1..*",
            paramLabel = "ADDRESS",
            description = "The address of an instance, or of a resource to remove all its instances.")
    private final List<String> addresses = new ArrayList<>();

    @Option(names = "--dry-run", description = "Only show what would be removed.")
    private boolean dryRun;

    @Override
    public Integer call() throws InterruptedException {
        TreeSet<Address> matched = new TreeSet<>();
        StateUpdate.apply(skep(), lock, "state rm " + String.join(" ", addresses), dryRun, state -> {
            addresses.forEach(argument -> matched.addAll(StateAddresses.resolve(argument, state)));
            State after = state;
            for (Address address : matched) {
                after = after.without(address);
            }
            for (ResourceState kept : after.resources().values()) {
                for (Address needed : kept.dependencies()) {
                    if (needed.is(Kinds.PROVIDER)
                            && matched.contains(needed)
                            && Kinds.isProviderResource(kept.address().kind())) {
                        throw new UserError("Cannot remove " + needed + ", because " + kept.address()
                                + " needs it. Nothing was changed.");
                    }
                }
            }
            return after;
        });
        matched.forEach(address -> out().println((dryRun ? "Would remove " : "Removed ") + address));
        out().println(
                        "No real resource was changed. The next apply manages a removed resource again if it is still in the topology.");
        if (matched.stream().anyMatch(address -> Kinds.isProviderResource(address.kind()))) {
            out().println(
                            "A provider cannot find its resource again, and creates another unless you run `skep import` first.");
        }
        return ExitCode.SUCCESS.number();
    }
}

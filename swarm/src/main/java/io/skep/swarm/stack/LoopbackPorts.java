package io.skep.swarm.stack;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.stack.convert.LoopbackPort;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Refuses a plan that would newly publish a port which a Compose file binds to a loopback address, as in
 * {@code 127.0.0.1:5432:5432}. A swarm would publish that port on all addresses.
 *
 * <p>The user can allow it by accepting the warning {@code port-on-all-addresses}. A service that already publishes the
 * port is not refused, and keeps the warning.
 *
 * @param state the state that the plan was made for
 */
public record LoopbackPorts(Plan plan, Supplier<Optional<State>> state) {

    /** Returns an error for each of the warnings that is about a port which the plan opens. */
    public List<Diagnostic> check(List<Diagnostic> unaccepted) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Diagnostic warning : unaccepted) {
            for (Diagnostic.Extra extra : warning.extras()) {
                if (extra instanceof LoopbackPort port && isOpened(port)) {
                    errors.add(refusal(warning));
                }
            }
        }
        return errors;
    }

    private boolean isOpened(LoopbackPort port) {
        return plan.changes().stream()
                .filter(change -> change.address().equals(port.service()))
                .anyMatch(change -> switch (change) {
                    case Change.Create create -> port.isAdded(stored(port), create.after());
                    case Change.Update update -> port.isAdded(update.before(), update.after());
                    case Change.Replace replace -> port.isAdded(replace.before(), replace.after());
                    case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
                });
    }

    /** A service that was lost, or whose creation is resumed, gets back the ports that it had. */
    private Entries stored(LoopbackPort port) {
        return state.get()
                .flatMap(prior -> prior.resource(port.service()))
                .map(ResourceState::spec)
                .orElse(Entries.NONE);
    }

    private static Diagnostic refusal(Diagnostic warning) {
        return warning.asError()
                .withSummary("Private port would become public")
                .withHint("To publish it all the same, add this to the stack block: accept_warnings = { "
                        + StackWarnings.PORT_ON_ALL_ADDRESSES.id() + " = \"why it is fine here\" }")
                .with(NextStep.manual(
                        "Remove the port from the Compose file, or accept the hazard in the stack block."));
    }
}

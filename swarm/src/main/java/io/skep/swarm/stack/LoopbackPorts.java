package io.skep.swarm.stack;

import io.skep.plans.core.deferral.Omissions;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.block.PortFilter;
import io.skep.swarm.stack.compose.PortRange;
import io.skep.swarm.stack.convert.LoopbackPort;
import io.skep.swarm.warning.StackWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Refuses a plan that would newly publish a port which a Compose file binds to a loopback address, as in
 * {@code 127.0.0.1:5432:5432}. A swarm would publish that port on all addresses.
 *
 * <p>The user can allow it by accepting the warning {@code port-on-all-addresses}. A service that already publishes the
 * port is not refused, and neither is a port that a firewall closes on every node. Both keep the warning.
 *
 * @param state the state that the plan was made for
 * @param declared the topology's resources
 * @param firewalls returns the firewalls among some resources
 */
public record LoopbackPorts(
        Plan plan,
        Supplier<Optional<State>> state,
        SortedMap<Address, Resource> declared,
        Function<SortedMap<Address, Resource>, List<PortFilter>> firewalls) {

    /** Where the routing mesh or an engine looks for a port, if the file names none. */
    private static final PortRange.Span CHOSEN_PORTS = new PortRange.Span(30_000, 65_535);

    /** Returns an error for each of the warnings that is about a port which the plan opens. */
    public List<Diagnostic> check(List<Diagnostic> unaccepted) {
        List<Diagnostic> errors = new ArrayList<>();
        for (Diagnostic warning : unaccepted) {
            for (Diagnostic.Extra extra : warning.extras()) {
                if (extra instanceof LoopbackPort port && isOpened(port) && !isClosedOnEveryNode(port.range())) {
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

    private boolean isClosedOnEveryNode(PortRange range) {
        PortRange.Span ports = range.published().first() == 0 ? CHOSEN_PORTS : range.published();
        List<PortFilter> filters = firewalls.apply(appliedResources());
        Predicate<Address> isClosed = host -> filters.stream()
                .anyMatch(filter -> filter.test().closes(host, range.protocol(), ports.first(), ports.last()));
        return declared.keySet().stream()
                .filter(address -> address.is(Kinds.NODE))
                .map(Address::host)
                .allMatch(isClosed);
    }

    /** A firewall whose change the plan leaves out may not be as the topology declares it. */
    private SortedMap<Address, Resource> appliedResources() {
        SortedMap<Address, Resource> applied = new TreeMap<>(declared);
        Omissions omissions = plan.metadata().omissions();
        omissions.deferred().forEach(change -> applied.remove(change.address()));
        omissions.unselected().forEach(change -> applied.remove(change.address()));
        return applied;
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
                .with(
                        NextStep.manual(
                                "Remove the port from the Compose file, close it in a firewall on every node, or accept the hazard in the stack block."));
    }
}

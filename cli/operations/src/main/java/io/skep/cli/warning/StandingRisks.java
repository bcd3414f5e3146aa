package io.skep.cli.warning;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.core.refresh.RefreshResult;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Risk;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.TopologyWarnings;
import io.skep.provision.problem.Problem;
import io.skep.provision.setting.SettingReadings;
import io.skep.swarm.stack.PendingNetworkModes;
import io.skep.swarm.stack.convert.PrivatePort;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the risks of data, exposure and lockout that a cluster has already. They refuse no plan, so {@code skep status} names them
 * until they are removed or accepted.
 */
public record StandingRisks(State state, Topology topology, WarningSelection selection) {
    private static final Set<Risk> RISKS = EnumSet.of(Risk.DATA, Risk.EXPOSURE, Risk.LOCKOUT);

    /**
     * Returns a problem for each resource that has such a risk.
     *
     * @param ofTopology the warnings from reading the topology, which may also be about edits that were never applied
     */
    public List<Problem> find(List<Diagnostic> ofTopology, RefreshResult refresh) {
        List<Diagnostic> ofSettings = refresh.cache()
                .get(SettingReadings.class)
                .map(SettingReadings::warnings)
                .orElse(List.of());
        List<Diagnostic> certain = Stream.concat(
                        ofSettings.stream(), PendingNetworkModes.warnings(topology, state.resources()).stream())
                .toList();
        return Stream.concat(problems(ofTopology, this::isDeployed), problems(certain, (_, _) -> true))
                .distinct()
                .toList();
    }

    private Stream<Problem> problems(List<Diagnostic> warnings, BiPredicate<Diagnostic, Address> hasRisk) {
        return selection.unaccepted(warnings).stream()
                .filter(warning -> RISKS.contains(warning.risk()))
                .flatMap(warning -> NewRisks.narrowest(
                                warning.tag().orElseThrow().resources())
                        .stream()
                        .map(Address::parse)
                        .filter(resource -> hasRisk.test(warning, resource))
                        .map(resource -> problem(warning, resource)));
    }

    /** Only a trigger can tell. The state holds a sensitive value in clear only if it has no encryption, which is not known here. */
    private boolean isDeployed(Diagnostic warning, Address resource) {
        Optional<Entries> stored = state.resource(resource).map(ResourceState::spec);
        Resource declared = topology.resources().get(resource);
        if (stored.isEmpty() || declared == null || TopologyWarnings.SENSITIVE_VALUE_IN_CLEAR.matches(warning)) {
            return false;
        }
        Change pending = new Change.Update(resource, stored.get(), declared.spec(), List.of());
        return Trigger.of(warning)
                .filter(trigger -> !trigger.isPulledBy(pending, stored))
                .filter(trigger -> !(trigger instanceof PrivatePort port
                        && NewRisks.isClosedOnEveryNode(port, topology, applied())))
                .isPresent();
    }

    /** A firewall that is declared but was never applied closes nothing. */
    private SortedMap<Address, Resource> applied() {
        SortedMap<Address, Resource> applied = new TreeMap<>();
        topology.resources()
                .forEach((address, declared) -> state.resource(address)
                        .ifPresent(stored -> applied.put(address, declared.withSpec(stored.spec()))));
        return applied;
    }

    /** Returns the problem for a hazard that a resource has. */
    public static Problem problem(Diagnostic warning, Address resource) {
        return Problem.warning(
                "hazard",
                Problem.Subject.of(resource),
                resource + " has the hazard " + warning.tag().orElseThrow().id(),
                warning.detail().replaceFirst("\\.$", ""),
                List.of(NextStep.manual(ConsentGate.safeEdit(warning)), NextStep.skep("apply")));
    }
}

package io.skep.cli.exposure;

import io.skep.cli.warning.WarningSelection;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.provision.firewall.swarm.SwarmFirewallOutputs;
import io.skep.provision.firewall.swarm.SwarmFirewallType;
import io.skep.provision.problem.Problem;
import io.skep.provision.warning.SettingWarnings;
import java.util.List;
import java.util.Optional;

/** Finds the running nodes whose swarm ports strangers can reach, for {@code skep status}. */
public record OpenSwarmPorts(Topology topology, ReadContext context, WarningSelection selection) {

    public List<Problem> read() throws InterruptedException {
        return FanOut.map(ImpliedSwarmFirewalls.unprotectedNodes(topology.resources()), this::problemOf).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Problem> problemOf(Resource node) throws InterruptedException {
        Address host = node.address().host();
        Address firewall = host.as(Kinds.SWARM_FIREWALL);
        if (!context.reachability(host).engineAnswers()
                || !(context.observed(node.address()) instanceof Observed.Present)
                || context.observed(host.as(Kinds.FIREWALL)) instanceof Observed.Present
                || SwarmFirewallType.protects(context.observed(firewall))
                || selection
                        .unaccepted(List.of(SettingWarnings.SWARM_PORTS_OPEN.about(host, "")))
                        .isEmpty()
                || !ImpliedSwarmFirewalls.isPublic(context, topology.resources(), node)) {
            return Optional.empty();
        }
        SwarmFirewallOutputs last = SwarmFirewallOutputs.of(context.outputs(firewall));
        return Optional.of(Problem.warning(
                "hazard",
                Problem.Subject.of(host),
                "The swarm's ports on " + host.label() + " may be open to everyone",
                last.problem().isEmpty() ? "its rules for them are missing or outdated" : last.problem(),
                last.problem().isEmpty() ? List.of(NextStep.skep("apply")) : Problem.manual(last.remedy())));
    }
}

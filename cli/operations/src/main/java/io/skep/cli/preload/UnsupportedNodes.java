package io.skep.cli.preload;

import io.skep.cli.preload.PlatformSurvey.Mismatch;
import io.skep.cli.preload.PlatformSurvey.Mismatches;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.Platform;
import io.skep.swarm.impact.PlannedNode;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.placement.PlatformCheck;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Warns if the swarm may place a service on a node that cannot run its image, such as a new Arm server beside x86 ones. The
 * swarm itself compares only the service's {@code platforms} with a node, and never looks at the image.
 */
public final class UnsupportedNodes implements PlanCheck {
    /** Reads the platforms of the nodes and of the services' images. */
    public static final Survey<?> SURVEY = Survey.ofRefresh(Mismatches.class, PlatformSurvey::read);

    @Override
    public List<Diagnostic> check(PlanContext context) {
        Optional<Mismatches> survey = context.survey(Mismatches.class);
        if (survey.isEmpty()) {
            return List.of();
        }
        Map<Address, NodeView> nodes = new HashMap<>();
        for (PlannedNode node : PlannedNode.all(context)) {
            // The machine that replaces a host may have another architecture.
            node.after()
                    .filter(after -> after.mayBe("active") && !node.hostDestroyed())
                    .ifPresent(after -> nodes.put(node.address(), after));
        }
        List<Diagnostic> warnings = new ArrayList<>();
        for (Address service : context.desiredAddresses(Kinds.SERVICE)) {
            List<Mismatch> mismatches = survey.get().byService().getOrDefault(service, List.of());
            warning(context, service, mismatches, nodes).ifPresent(warnings::add);
        }
        return warnings;
    }

    private static Optional<Diagnostic> warning(
            PlanContext context, Address address, List<Mismatch> mismatches, Map<Address, NodeView> nodes) {
        ServiceSpec service = ServiceSpec.of(context.spec(address).orElse(Entries.NONE));
        Placement placement = Placement.of(service);
        List<Mismatch> eligible = mismatches.stream()
                .filter(mismatch -> Optional.ofNullable(nodes.get(mismatch.node()))
                        .filter(node -> placement.capacityOf(withMachine(node, mismatch.machine())) > 0)
                        .isPresent())
                .sorted(Comparator.comparing(Mismatch::node))
                .toList();
        if (eligible.isEmpty() || service.plainImage().isEmpty()) {
            return Optional.empty();
        }
        // Nodes may preload different images under one tag. The next plan reports the other ones.
        List<Platform> supported = eligible.getFirst().supported();
        List<String> incompatible = eligible.stream()
                .filter(mismatch -> mismatch.supported().equals(supported))
                .map(mismatch ->
                        PlatformCheck.describe(mismatch.node().label(), Platform.parse("linux/" + mismatch.machine())))
                .toList();
        long allEligible = nodes.values().stream()
                .filter(node -> placement.capacityOf(node) > 0)
                .count();
        ImageName image = new ImageName(service.plainImage().get()).withoutDigest();
        return Optional.of(new PlatformCheck(
                        address, context.describe(address), service.mode().isGlobal(), image, supported)
                .warning(incompatible, allEligible > eligible.size()));
    }

    /** A node that has yet to join has no platform in its document. */
    private static NodeView withMachine(NodeView node, String machine) {
        if (!node.platform().isMissingNode()) {
            return node;
        }
        NodeView copy = new NodeView(node.json().deepCopy());
        copy.json().withObject("/Description/Platform").put("OS", "linux").put("Architecture", machine);
        return copy;
    }
}

package io.skep.swarm.service.placement;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.Platform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes that may be assigned a service's task although the image does not support their platform.
 *
 * @param unfit a description of each such node and its platform
 * @param none whether the image supports none of the eligible nodes
 * @param made the platforms that the image supports
 */
public record PlatformEligibility(List<String> unfit, boolean none, List<Platform> made) {

    /**
     * Finds the incompatible nodes. Returns empty if the image supports all eligible nodes, or if its platforms are
     * unknown.
     */
    public static Optional<PlatformEligibility> unfit(List<ObjectNode> nodes, Entries spec, List<Platform> made) {
        List<String> held = Values.textsOf(spec, "platforms");
        List<ObjectNode> eligible = Constraint.eligible(nodes, Values.textsOf(spec, "constraints")).stream()
                .filter(node -> platform(node).known())
                .filter(node -> held.isEmpty() || held.contains(platform(node).toString()))
                .toList();
        List<String> unfit = eligible.stream()
                .filter(node -> !made.contains(platform(node)))
                .map(node -> node.path("Description").path("Hostname").asString("?") + " is " + platform(node))
                .sorted()
                .toList();
        return made.isEmpty() || unfit.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlatformEligibility(unfit, unfit.size() == eligible.size(), made));
    }

    /** Returns an error if no node can run the image, and a warning otherwise. */
    public Diagnostic diagnostic(String what) {
        String platforms = made.stream().map(Platform::toString).collect(Collectors.joining(", "));
        String detail = what + " supports only " + platforms + ", but " + String.join(", ", unfit) + ".";
        if (none) {
            return Diagnostic.error("No node can run the image", detail)
                    .withHint("Use an image built for these nodes, or set constraints that select other nodes.");
        }
        return Diagnostic.error("Some nodes cannot run the image", detail)
                .withHint("Set platforms = [" + made.stream().map(each -> "\"" + each + "\"").collect(Collectors.joining(", ")) + "] so that the swarm skips these nodes.")
                .asWarning();
    }

    private static Platform platform(ObjectNode node) {
        return Platform.of(node.path("Description").path("Platform"));
    }
}

package io.skep.swarm.service.placement;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.image.Platform;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The nodes that may be assigned a service's task although the image does not support their platform.
 *
 * @param incompatibleNodes a description of each such node and its platform
 * @param allIncompatible whether the image supports none of the eligible nodes
 * @param imagePlatforms the platforms that the image supports
 */
public record PlatformEligibility(
        List<String> incompatibleNodes, boolean allIncompatible, List<Platform> imagePlatforms) {

    /**
     * Finds the incompatible nodes. Returns empty if the image supports all eligible nodes, or if its platforms are
     * unknown.
     */
    public static Optional<PlatformEligibility> findMismatch(
            List<ObjectNode> nodes, Entries spec, List<Platform> imagePlatforms) {

        List<ObjectNode> eligible = Placement.of(spec).eligibleNodes(nodes).stream()
                .filter(node -> platform(node).isKnown())
                .toList();
        List<String> incompatibleNodes = eligible.stream()
                .filter(node -> !imagePlatforms.contains(platform(node)))
                .map(node -> node.path("Description").path("Hostname").asString("?") + " is " + platform(node))
                .sorted()
                .toList();
        return imagePlatforms.isEmpty() || incompatibleNodes.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlatformEligibility(
                        incompatibleNodes, incompatibleNodes.size() == eligible.size(), imagePlatforms));
    }

    /** Returns an error if no node can run the image, and a warning otherwise. */
    public Diagnostic diagnostic(String subject) {
        String platforms = imagePlatforms.stream().map(Platform::toString).collect(Collectors.joining(", "));
        String detail = subject + " supports only " + platforms + ", but " + String.join(", ", incompatibleNodes) + ".";
        if (allIncompatible) {
            return Diagnostic.error("No node can run the image", detail)
                    .withHint("Use an image built for these nodes, or set constraints that select other nodes.");
        }
        return Diagnostic.error("Some nodes cannot run the image", detail)
                .withHint("Set platforms = ["
                        + imagePlatforms.stream()
                                .map(platform -> "\"" + platform + "\"")
                                .collect(Collectors.joining(", "))
                        + "] so that the swarm skips these nodes.")
                .asWarning();
    }

    private static Platform platform(ObjectNode node) {
        return Platform.of(node.path("Description").path("Platform"));
    }
}

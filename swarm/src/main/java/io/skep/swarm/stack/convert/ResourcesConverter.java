package io.skep.swarm.stack.convert;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Converts {@code deploy.resources} and its older service-level equivalents: {@code cpus}, {@code mem_limit}, {@code
 * mem_reservation} and {@code pids_limit}.
 */
final class ResourcesConverter {

    private ResourcesConverter() {}

    static void convert(ComposeService service) {
        Mapping resources = service.definition().mapping("deploy").mapping("resources");
        Mapping limits = resources.mapping("limits");
        Mapping reservations = resources.mapping("reservations");
        convertAmount(service, limits, "cpus", "limits", "cpus", "cpus");
        convertAmount(service, limits, "memory", "limits", "memory", "mem_limit");
        convertAmount(service, limits, "pids", "limits", "pids", "pids_limit");
        convertAmount(service, reservations, "cpus", "reservations", "cpus", "");
        convertAmount(service, reservations, "memory", "reservations", "memory", "mem_reservation");
        convertGenericResources(service, reservations);
        reservations
                .get("devices")
                .ifPresent(_ -> service.reportUnsupported(
                        "deploy.resources.reservations.devices",
                        "A swarm does not pass devices to tasks. Advertise them on the nodes as generic resources.",
                        reservations.keyRange("devices")));
    }

    private static void convertAmount(
            ComposeService service, Mapping source, String key, String block, String attribute, String legacyKey) {
        if (source.text(key).isPresent()) {
            resourcesBlock(service, block, source)
                    .ifPresent(draft -> ComposeService.copyScalar(source, key, key, draft, attribute));
        } else if (!legacyKey.isEmpty()
                && service.definition()
                        .text(legacyKey)
                        .filter(text -> !text.startsWith("-"))
                        .isPresent()) {
            resourcesBlock(service, block, service.definition())
                    .ifPresent(draft ->
                            ComposeService.copyScalar(service.definition(), legacyKey, legacyKey, draft, attribute));
        }
    }

    private static Optional<BlockDraft> resourcesBlock(ComposeService service, String block, Mapping source) {
        return service.draft()
                .block("resources", "deploy.resources", source.range())
                .flatMap(resources -> resources.block(block, block, source.range()));
    }

    private static void convertGenericResources(ComposeService service, Mapping reservations) {
        Map<String, Value> amounts = new TreeMap<>();
        for (YamlNode resource :
                reservations.get("generic_resources").map(YamlNode::items).orElse(List.of())) {
            if (resource instanceof Mapping mapping) {
                Mapping discrete = mapping.mapping("discrete_resource_spec");
                amounts.put(
                        discrete.text("kind").orElse(""),
                        Values.text(discrete.text("value").orElse("")));
            }
        }
        if (!amounts.isEmpty()) {
            resourcesBlock(service, "reservations", reservations)
                    .ifPresent(draft -> draft.put(
                            "generic",
                            ComposeService.toValue(amounts),
                            "generic_resources",
                            reservations.keyRange("generic_resources")));
        }
    }
}

package io.skep.swarm.compose;

import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Entry;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * Removes the services whose profiles are not active. A service without profiles is always enabled. Has no side
 * effects.
 */
public final class Profiles {

    private Profiles() {}

    /**
     * Returns the model with only the enabled services.
     *
     * @param active the active profiles; {@code *} activates all
     */
    public static Mapping filter(Mapping model, Collection<String> active) {
        SequencedMap<String, Entry> enabled = new LinkedHashMap<>();
        Mapping services = model.mapping("services");
        services.entries().forEach((name, entry) -> {
            List<String> profiles = entry.value() instanceof Mapping service
                    ? service.get("profiles").map(YamlNode::items).orElse(List.of()).stream()
                            .flatMap(profile -> YamlNode.text(profile).stream())
                            .toList()
                    : List.of();
            if (profiles.isEmpty() || active.contains("*") || profiles.stream().anyMatch(active::contains)) {
                enabled.put(name, entry);
            }
        });
        return services.entries().isEmpty() ? model : model.with("services", new Mapping(enabled, services.range()));
    }
}

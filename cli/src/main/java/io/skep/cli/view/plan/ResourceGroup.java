package io.skep.cli.view.plan;

import io.skep.plans.core.model.Change;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The headings under which a plan is read: what others stand on comes first. */
enum ResourceGroup {
    ARCHIVES("Image archives"),
    HOSTS("Hosts"),
    ENGINES("Engines"),
    SWARM("Swarm"),
    NETWORKS("Networks"),
    CONTENT("Secrets and configs"),
    SERVICES("Services"),
    OTHERS("Others");

    private final String title;

    ResourceGroup(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** The changes under their headings; a heading without changes is absent. */
    static SortedMap<ResourceGroup, List<Change>> sorted(List<Change> changes) {
        SortedMap<ResourceGroup, List<Change>> groups = new TreeMap<>();
        for (ResourceGroup group : values()) {
            List<Change> mine = changes.stream()
                    .filter(change -> of(change.address().kind()) == group)
                    .toList();
            if (!mine.isEmpty()) {
                groups.put(group, mine);
            }
        }
        return groups;
    }

    static ResourceGroup of(String kind) {
        return switch (kind) {
            case "host" -> HOSTS;
            case "engine" -> ENGINES;
            case "swarm", "node", "legacy_swarm" -> SWARM;
            case "network", "config_network" -> NETWORKS;
            case "archive" -> ARCHIVES;
            case "secret", "config", "volume" -> CONTENT;
            case "service", "stack" -> SERVICES;
            default -> OTHERS;
        };
    }
}

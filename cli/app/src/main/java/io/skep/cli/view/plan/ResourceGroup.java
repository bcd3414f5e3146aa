package io.skep.cli.view.plan;

import io.skep.plans.core.model.Change;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The headings under which a plan lists its changes, with dependencies before their dependents. */
enum ResourceGroup {
    EXPIRY("Expiry"),
    ARCHIVES("Image archives"),
    HOOKS("Hooks"),
    HOSTS("Hosts"),
    FIREWALLS("Firewalls"),
    ENGINES("Engines"),
    IMAGES("Images"),
    SWARM("Swarm"),
    NETWORKS("Networks"),
    SECRETS_AND_CONFIGS("Secrets and configs"),
    VOLUMES("Volumes"),
    SERVICES("Services"),
    OTHERS("Others");

    private final String title;

    ResourceGroup(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Groups changes by heading. Headings without changes are omitted. */
    static SortedMap<ResourceGroup, List<Change>> groupChanges(List<Change> changes) {
        SortedMap<ResourceGroup, List<Change>> groups = new TreeMap<>();
        for (ResourceGroup group : values()) {
            List<Change> members = changes.stream()
                    .filter(change -> forKind(change.address().kind()) == group)
                    .toList();
            if (!members.isEmpty()) {
                groups.put(group, members);
            }
        }
        return groups;
    }

    static ResourceGroup forKind(String kind) {
        return switch (kind) {
            case "expiry" -> EXPIRY;
            case "hook" -> HOOKS;
            case "host" -> HOSTS;
            case "firewall", "firewall_member" -> FIREWALLS;
            case "engine" -> ENGINES;
            case "swarm", "node", "legacy_swarm" -> SWARM;
            case "network", "config_network" -> NETWORKS;
            case "archive" -> ARCHIVES;
            case "image", "node_images" -> IMAGES;
            case "secret", "config" -> SECRETS_AND_CONFIGS;
            case "volume" -> VOLUMES;
            case "service", "stack" -> SERVICES;
            default -> OTHERS;
        };
    }
}

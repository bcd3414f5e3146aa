package io.skep.cli.warning;

import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.warning.CatalogWarnings;
import io.skep.plans.warning.PlanWarnings;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.plans.warning.ProviderWarnings;
import io.skep.plans.warning.SpellingWarnings;
import io.skep.plans.warning.TopologyWarnings;
import io.skep.plans.warning.WarningType;
import io.skep.provision.warning.EngineWarnings;
import io.skep.provision.warning.SettingWarnings;
import io.skep.swarm.warning.ClusterWarnings;
import io.skep.swarm.warning.ServiceWarnings;
import io.skep.swarm.warning.StackWarnings;
import io.skep.swarm.warning.VolumeWarnings;
import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Every warning that skep can raise. They are the public constants of the classes that {@link #TOPICS} lists. */
public final class WarningCatalog {
    /** The topics, in the order of the reference page. */
    public static final List<Topic> TOPICS = List.of(
            Topic.of("Topology files", TopologyWarnings.class),
            Topic.of("Values that may be mistakes", SpellingWarnings.class),
            Topic.of("Plans, the state and hooks", PlanWarnings.class),
            Topic.of("Hosts", HostWarnings.class),
            Topic.of("Host settings, firewalls and timers", SettingWarnings.class),
            Topic.of("Engines", EngineWarnings.class),
            Topic.of("The swarm, nodes and networks", ClusterWarnings.class),
            Topic.of("Services and images", ServiceWarnings.class),
            Topic.of("Stacks", StackWarnings.class),
            Topic.of("Volumes and backups", VolumeWarnings.class),
            Topic.of("Providers and Terraform states", ProviderWarnings.class),
            Topic.of("Commands", CommandWarnings.class),
            Topic.of("During a refresh or an apply", ProgressWarnings.class),
            Topic.of("Accepting warnings", CatalogWarnings.class));

    private WarningCatalog() {}

    /** The warnings that one class declares, sorted by ID. */
    public record Topic(String title, Class<?> declarations, List<WarningType> warnings) {
        private static Topic of(String title, Class<?> declarations) {
            List<WarningType> warnings = Stream.of(declarations.getFields())
                    .filter(field -> field.getType() == WarningType.class)
                    .map(Topic::valueOf)
                    .sorted(Comparator.comparing(WarningType::id))
                    .toList();
            return new Topic(title, declarations, warnings);
        }

        private static WarningType valueOf(Field constant) {
            try {
                return (WarningType) constant.get(null);
            } catch (IllegalAccessException e) {
                throw new LinkageError(constant + " is not accessible", e);
            }
        }
    }

    public static List<WarningType> all() {
        return TOPICS.stream().flatMap(topic -> topic.warnings().stream()).toList();
    }

    public static Optional<WarningType> find(String id) {
        return all().stream().filter(warning -> warning.id().equals(id)).findFirst();
    }
}

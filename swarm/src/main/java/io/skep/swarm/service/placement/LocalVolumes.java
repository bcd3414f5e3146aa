package io.skep.swarm.service.placement;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The named volumes of a service that are stored separately on each node. The swarm moves tasks but not these volumes,
 * so a moved task starts without its data. Has no side effects.
 *
 * <p>A {@code local} volume with driver options mounts external storage such as NFS, and is not included.
 */
public record LocalVolumes(List<String> names) {

    /** Finds the local volumes in a service's spec from the topology or the state. */
    public static LocalVolumes of(Entries service) {
        return new LocalVolumes(Values.itemsOf(service, "mount").stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast)
                .filter(mount -> isLocal(
                        Values.textOf(mount, "type").orElse("volume"),
                        Values.textOf(Values.entriesOf(mount, "volume"), "driver")
                                .orElse(""),
                        !Values.textMapOf(Values.entriesOf(mount, "volume"), "options")
                                .isEmpty()))
                .flatMap(mount -> Values.textOf(mount, "source").stream())
                .toList());
    }

    /** Finds the local volumes in a service spec from the Engine API. */
    public static LocalVolumes of(JsonNode spec) {
        return new LocalVolumes(spec.at("/TaskTemplate/ContainerSpec/Mounts")
                .valueStream()
                .filter(mount -> isLocal(
                        mount.path("Type").asString("bind"),
                        mount.at("/VolumeOptions/DriverConfig/Name").asString(""),
                        !mount.at("/VolumeOptions/DriverConfig/Options").isEmpty()))
                .map(mount -> mount.path("Source").asString(""))
                .filter(name -> !name.isEmpty())
                .toList());
    }

    private static boolean isLocal(String type, String driver, boolean hasOptions) {
        return type.equals("volume") && (driver.isEmpty() || driver.equals("local")) && !hasOptions;
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns the warning for a task that moves. {@code cause} is a sentence that explains why it moves. */
    public Diagnostic leftBehindWarning(String service, String cause) {
        return Diagnostic.warning(
                        "Local volume data will be left behind",
                        cause + " " + service + " uses " + this
                                + ". A task that moves to another node starts without that data.")
                .withHint("To keep the service on its node, apply constraints = [\"node.hostname==NAME\"] first.");
    }

    /** Returns a phrase for messages, such as {@code the local volume "data"}. */
    @Override
    public String toString() {
        return (names.size() == 1 ? "the local volume \"" : "the local volumes \"") + String.join("\", \"", names)
                + "\"";
    }
}

package io.skep.swarm.service.placement;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The named volumes of a service that each node has its own copy of. A swarm moves a task but not these, so the task starts without its data. Pure.
 *
 * <p>With options, the driver {@code local} mounts storage that is elsewhere, such as NFS; those volumes do not count.
 */
public record LocalVolumes(List<String> names) {

    /** From a service's settings, as the topology or the state has them. */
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

    /** From a service's spec, as the Engine API returns it. */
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

    /** The warning for a task that moves. {@code cause} is a sentence that says why it moves. */
    public Diagnostic leftBehind(String service, String cause) {
        return Diagnostic.warning(
                        "A volume stays behind",
                        cause + " " + service + " uses " + this
                                + ". A task that moves to another node starts without that data.")
                .withHint("To keep the service on its node, apply constraints = [\"node.hostname==NAME\"] first.");
    }

    /** {@code the local volume "data"}. */
    @Override
    public String toString() {
        return (names.size() == 1 ? "the local volume \"" : "the local volumes \"") + String.join("\", \"", names)
                + "\"";
    }
}

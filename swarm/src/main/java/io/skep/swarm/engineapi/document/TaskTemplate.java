package io.skep.swarm.engineapi.document;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What a service's tasks are created from, which is also the spec of each task. A missing field is empty or zero. */
public record TaskTemplate(JsonNode json) {
    public static final Duration DEFAULT_GRACE_PERIOD = Duration.ofSeconds(10);

    /** The health checks in a row that must fail, unless the check has a number of its own. */
    static final int DEFAULT_RETRIES = 3;

    /** A mount. {@code fileSystem} is the option {@code type} of a volume's driver. */
    public record Mount(String type, String source, boolean readOnly, String driver, String fileSystem) {}

    /** Returns the template within a service's spec. */
    public static TaskTemplate of(JsonNode serviceSpec) {
        return new TaskTemplate(serviceSpec.path("TaskTemplate"));
    }

    public String image() {
        return json.at("/ContainerSpec/Image").asString("");
    }

    /** Returns the environment, as {@code NAME=value}. */
    public List<String> env() {
        return ObservedValues.texts(json.at("/ContainerSpec/Env"));
    }

    /** Returns whether the tasks print to a TTY, so that their logs have no frames. */
    public boolean hasTty() {
        return json.at("/ContainerSpec/TTY").asBoolean(false);
    }

    /** Returns whether the template itself, and not its image, has a command that checks the tasks' health. */
    public boolean hasHealthCheck() {
        return json.at("/ContainerSpec/Healthcheck/Test/0").asString("").startsWith("CMD");
    }

    public Duration startPeriod() {
        return Duration.ofNanos(
                json.at("/ContainerSpec/Healthcheck/StartPeriod").asLong(0));
    }

    /** Returns how long the template lets a healthy task take to pass its first check: the start period, and one more interval. */
    public Duration timeToHealthy() {
        return timeToHealthy(json.at("/ContainerSpec/Healthcheck"));
    }

    /** Does the same for the health check of a template or a container. */
    public static Duration timeToHealthy(JsonNode check) {
        return Duration.ofNanos(
                check.path("StartPeriod").asLong(0) + check.path("Interval").asLong(0));
    }

    public Duration stopGracePeriod() {
        return stopGracePeriod(DEFAULT_GRACE_PERIOD);
    }

    /** Returns the grace period on an engine that has this default. */
    public Duration stopGracePeriod(Duration engineDefault) {
        return Duration.ofNanos(json.at("/ContainerSpec/StopGracePeriod").asLong(engineDefault.toNanos()));
    }

    /** Returns whether a grace period is longer than the default, which is all that an engine gives a task when it shuts down. */
    public static boolean isLongGracePeriod(Duration period) {
        return period.compareTo(DEFAULT_GRACE_PERIOD) > 0;
    }

    public List<Mount> mounts() {
        return json.at("/ContainerSpec/Mounts")
                .valueStream()
                .map(mount -> new Mount(
                        mount.path("Type").asString("bind"),
                        mount.path("Source").asString(""),
                        mount.path("ReadOnly").asBoolean(false),
                        mount.at("/VolumeOptions/DriverConfig/Name").asString(""),
                        mount.at("/VolumeOptions/DriverConfig/Options/type").asString("")))
                .toList();
    }

    public List<String> constraints() {
        return ObservedValues.texts(json.at("/Placement/Constraints"));
    }

    /** Returns the labels that the tasks are spread over, the most significant first. */
    public List<String> preferences() {
        return json.at("/Placement/Preferences")
                .valueStream()
                .map(preference -> preference.at("/Spread/SpreadDescriptor").asString(""))
                .toList();
    }

    /** Returns the objects with the {@code OS} and {@code Architecture} of each platform that the image supports. */
    public Stream<JsonNode> platforms() {
        return json.at("/Placement/Platforms").valueStream();
    }

    public long maxPerNode() {
        return json.at("/Placement/MaxReplicas").asLong(0);
    }

    public long reservedNanoCpus() {
        return json.at("/Resources/Reservations/NanoCPUs").asLong(0);
    }

    /** Returns the limit in billionths of a CPU, or 0 if there is none. */
    public long cpuLimit() {
        return json.at("/Resources/Limits/NanoCPUs").asLong(0);
    }

    /** Returns the limit in bytes, or 0 if there is none. */
    public long memoryLimit() {
        return json.at("/Resources/Limits/MemoryBytes").asLong(0);
    }

    public long reservedMemory() {
        return json.at("/Resources/Reservations/MemoryBytes").asLong(0);
    }

    /** Returns {@code any}, {@code on-failure} or {@code none}. */
    public String restartCondition() {
        String condition = json.at("/RestartPolicy/Condition").asString("");
        return condition.isEmpty() ? "any" : condition;
    }

    /** Returns after how many restarts a slot is certain to get no more, or 0. With a window, old attempts stop counting. */
    public long restartLimit() {
        return json.at("/RestartPolicy/Window").asLong(0) > 0
                ? 0
                : json.at("/RestartPolicy/MaxAttempts").asLong(0);
    }

    /** Returns the IDs of the secrets and configs that the tasks mount. */
    public List<String> contentIds() {
        return Stream.concat(
                        json.at("/ContainerSpec/Secrets").valueStream().map(secret -> secret.path("SecretID")),
                        json.at("/ContainerSpec/Configs").valueStream().map(config -> config.path("ConfigID")))
                .map(id -> id.asString(""))
                .toList();
    }

    public List<String> networkIds() {
        return json.path("Networks").valueStream().map(TaskTemplate::networkId).toList();
    }

    /**
     * Moves the template from replaced networks to their successor. If the template is not attached to {@code
     * currentId} yet, its first attachment to one of {@code formerIds} is pointed there and keeps its settings. All
     * other attachments to {@code formerIds} are removed.
     */
    public void moveToNetwork(Set<String> formerIds, String currentId) {
        if (json.path("Networks") instanceof ArrayNode attachments) {
            for (JsonNode attachment : attachments) {
                if (formerIds.contains(networkId(attachment)) && !networkIds().contains(currentId)) {
                    ((ObjectNode) attachment).put("Target", currentId);
                }
            }
            attachments.removeIf(attachment -> formerIds.contains(networkId(attachment)));
        }
    }

    private static String networkId(JsonNode attachment) {
        return attachment.path("Target").asString("");
    }
}

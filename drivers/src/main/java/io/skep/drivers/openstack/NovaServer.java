package io.skep.drivers.openstack;

import io.skep.drivers.ExternalHosts.Status;
import io.skep.plans.text.value.Value.Entries;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** A server as returned by Nova's detailed view. */
record NovaServer(JsonNode json) {
    private static final int POWERED_ON = 1;
    private static final Pattern STOPPING_TASK =
            Pattern.compile("powering-off|pausing|suspending|shelving.*|(soft-)?deleting");

    String id() {
        return json.path("id").asString("");
    }

    String name() {
        return json.path("name").asString("");
    }

    /** Returns the Nova status, such as {@code ACTIVE}, {@code BUILD}, {@code SHUTOFF} or {@code ERROR}. */
    String status() {
        return json.path("status").asString("");
    }

    /** Returns the task that Nova is carrying out, such as {@code powering-off}. The status changes only at its end. */
    Optional<String> task() {
        return Optional.of(json.path("OS-EXT-STS:task_state").asString(""))
                .filter(task -> !task.isEmpty())
                .or(() -> Optional.of("building").filter(_ -> status().equals("BUILD")));
    }

    /** Returns what the server does. It keeps running during a live migration, and while a resize awaits confirmation. */
    Status condition() {
        return switch (status()) {
            case "BUILD", "REBUILD", "REBOOT", "HARD_REBOOT", "RESIZE", "REVERT_RESIZE" -> Status.STARTING;
            case "ACTIVE", "MIGRATING", "PASSWORD", "VERIFY_RESIZE" -> {
                if (json.path("OS-EXT-STS:power_state").asInt(POWERED_ON) != POWERED_ON) {
                    yield Status.STOPPED;
                }
                yield task().filter(STOPPING_TASK.asMatchPredicate()).isPresent() ? Status.STOPPING : Status.RUNNING;
            }
            case "SHUTOFF", "PAUSED", "SUSPENDED", "SHELVED", "SHELVED_OFFLOADED" -> Status.STOPPED;
            default -> Status.ERROR;
        };
    }

    boolean isRunning() {
        return condition() == Status.RUNNING;
    }

    /** Returns whether the server is gone, although Nova still shows it. */
    boolean isDeleted() {
        return status().endsWith("DELETED");
    }

    boolean isBeingDeleted() {
        return task().filter(task -> task.endsWith("deleting")).isPresent();
    }

    String flavorId() {
        return json.at("/flavor/id").asString("");
    }

    /** Returns whether the server failed before its first launch, in which case it holds no data. */
    boolean hasFailedToLaunch() {
        return status().equals("ERROR")
                && json.path("OS-SRV-USG:launched_at").asString("").isEmpty();
    }

    /** Returns Nova's fault message. */
    String fault() {
        return json.path("fault").path("message").asString("Nova gave no reason");
    }

    OpenStackMetadata metadata() {
        TreeMap<String, String> metadata = new TreeMap<>();
        json.path("metadata")
                .properties()
                .forEach(entry -> metadata.put(entry.getKey(), entry.getValue().asString("")));
        return new OpenStackMetadata(metadata);
    }

    /** Returns the server's fixed IP address, preferring IPv4. */
    Optional<String> fixedAddress() {
        return address(false);
    }

    Optional<String> floatingAddress() {
        return address(true);
    }

    private Optional<String> address(boolean floating) {
        Optional<String> found = Optional.empty();
        for (JsonNode network : json.path("addresses")) {
            for (JsonNode address : network) {
                boolean wanted =
                        floating == address.path("OS-EXT-IPS:type").asString("").equals("floating");
                if (wanted && (found.isEmpty() || address.path("version").asInt(4) == 4)) {
                    found = Optional.of(address.path("addr").asString(""));
                }
            }
        }
        return found;
    }

    /** Returns the settings that the server was created with, as stored in its metadata. */
    Entries settings() {
        return OpenStackSettings.STORED.fromMetadata(metadata().entries());
    }

    Optional<String> hostKey() {
        return Optional.of(metadata().get(OpenStackMetadata.HOST_KEY)).filter(key -> !key.isEmpty());
    }
}

package io.skep.plans.backends.http;

import io.skep.plans.core.store.ProcessIdentity;
import io.skep.plans.core.store.ServerLock;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The JSON document that describes a lock in Terraform's HTTP protocol. skep identifies its process in the field {@code Info}. */
final class LockInfo {

    /** The ID of a lock whose server does not describe it. */
    static final String UNKNOWN = "unknown";

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private LockInfo() {}

    /** Describes a lock that this process takes now. */
    static ServerLock ofThisProcess(String id) {
        return new ServerLock(
                id,
                "write",
                System.getProperty("user.name", "?"),
                Instant.now().toString(),
                Optional.of(ProcessIdentity.current()));
    }

    /** Returns the body of a lock or unlock request. As in Terraform, the body is empty if the lock's ID is unknown. */
    static byte[] toBytes(ServerLock lock) {
        if (lock.id().equals(UNKNOWN)) {
            return new byte[0];
        }
        ObjectNode info = JsonNodeFactory.instance.objectNode();
        info.put("ID", lock.id()).put("Operation", lock.operation());
        info.put(
                        "Info",
                        lock.process()
                                .map(process -> toJson(process, lock.id()))
                                .orElse(""))
                .put("Who", lock.user());
        info.put("Version", "skep").put("Created", Instant.now().toString()).put("Path", "");
        return info.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Parses the response body of a rejected lock request. */
    static ServerLock parse(byte[] body) {
        JsonNode info = parseOrEmpty(new String(body, StandardCharsets.UTF_8));
        String id = fieldOrUnknown(info, "ID");
        JsonNode process = parseOrEmpty(fieldOrUnknown(info, "Info"));
        // GitLab stores only the ID, the user and the time. It fills the other fields from the rejected request.
        boolean echoed = !process.path("lock").asString(id).equals(id);
        return new ServerLock(
                id,
                fieldOrUnknown(info, "Operation"),
                fieldOrUnknown(info, "Who"),
                fieldOrUnknown(info, "Created"),
                echoed ? Optional.empty() : parseProcess(process));
    }

    private static String toJson(ProcessIdentity process, String lockId) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("lock", lockId)
                .put("host", process.machineName())
                .put("machine", process.machineId())
                .put("boot", process.bootId())
                .put("pid_namespace", process.pidNamespace())
                .put("pid", process.pid())
                .put("started", process.startTimeMillis())
                .toString();
    }

    private static Optional<ProcessIdentity> parseProcess(JsonNode info) {
        if (!info.path("machine").isString() || !info.path("pid").isIntegralNumber()) {
            return Optional.empty();
        }
        return Optional.of(new ProcessIdentity(
                fieldOrUnknown(info, "host"),
                fieldOrUnknown(info, "machine"),
                info.path("boot").asString(""),
                info.path("pid_namespace").asString(""),
                info.path("pid").asLong(0),
                info.path("started").asLong(0)));
    }

    private static String fieldOrUnknown(JsonNode info, String name) {
        String text = info.path(name).asString("");
        return text.isEmpty() ? UNKNOWN : text;
    }

    private static JsonNode parseOrEmpty(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JacksonException e) {
            // The protocol does not oblige a server to describe the lock.
            return JsonNodeFactory.instance.objectNode();
        }
    }
}

package io.skep.swarm.manager.settings;

import static io.skep.plans.schema.Attribute.optional;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.DocumentWriter;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.manager.Autolock;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A swarm setting that maps to a single field of the Engine API's swarm spec. Every API version that this module
 * supports has all of these fields.
 *
 * @param section the name of the object in the spec that contains the field
 * @param field the name of the field in that object
 * @param defaultValue the engine's default, which is restored when the topology no longer sets the attribute
 */
public record SwarmSetting(Attribute attribute, String section, String field, Value defaultValue) {

    private static final Type INTEGER = new Type.Number(/* whole= */ true);
    private static final Type DURATION = new Type.Duration();

    public static final List<SwarmSetting> ALL = List.of(
            number(
                    "task_history_limit",
                    "The task history retention limit: old tasks to keep per replica.",
                    "Orchestration",
                    "TaskHistoryRetentionLimit",
                    5),
            new SwarmSetting(
                    optional("dispatcher_heartbeat", DURATION, "How often nodes send a heartbeat to the managers."),
                    "Dispatcher",
                    "HeartbeatPeriod",
                    Values.text("5s")),
            new SwarmSetting(
                    optional("cert_expiry", DURATION, "How long the nodes' certificates are valid; at least 1h."),
                    "CAConfig",
                    "NodeCertExpiry",
                    Values.text("2160h")),
            number(
                    "snapshot_interval",
                    "The number of log entries between Raft snapshots.",
                    "Raft",
                    "SnapshotInterval",
                    10_000),
            number(
                    "max_snapshots",
                    "The number of Raft snapshots to retain in addition to the current one.",
                    "Raft",
                    "KeepOldSnapshots",
                    0),
            number(
                    "log_entries_for_slow_followers",
                    "The number of Raft log entries to keep after a snapshot so that slow followers can catch up.",
                    "Raft",
                    "LogEntriesForSlowFollowers",
                    500),
            number(
                    "heartbeat_tick",
                    "The interval between the Raft leader's heartbeats, in ticks (seconds).",
                    "Raft",
                    "HeartbeatTick",
                    1),
            number(
                    "election_tick",
                    "The number of ticks (seconds) without a Raft heartbeat before a new leader election starts.",
                    "Raft",
                    "ElectionTick",
                    10),
            new SwarmSetting(
                    optional(
                                    Autolock.SETTING,
                                    new Type.Bool(),
                                    "Whether managers require the unlock key after a restart. skep apply unlocks them.")
                            .neededToPlan(),
                    "EncryptionConfig",
                    "AutoLockManagers",
                    Values.bool(false)));

    /** Writes the settings that {@code spec} sets into the Engine API's swarm spec. */
    public static void write(ObjectNode document, Entries spec) {
        for (SwarmSetting setting : ALL) {
            if (Values.textOf(spec, setting.name()).isPresent()) {
                setting.put(spec, document.withObjectProperty(setting.section));
            }
        }
    }

    /**
     * Reads all settings from the Engine API's swarm spec into {@code values}. A duration that equals the one in {@code
     * reference} is formatted the same way.
     */
    public static ObservedValues read(JsonNode document, Entries reference, ObservedValues values) {
        for (SwarmSetting setting : ALL) {
            JsonNode value = document.path(setting.section).path(setting.field);
            if (setting.defaultValue instanceof Value.Bool) {
                values.bool(setting.name(), value);
            } else if (setting.attribute.type().equals(DURATION)) {
                values.nanos(setting.name(), value, reference);
            } else {
                values.number(setting.name(), value);
            }
        }
        return values;
    }

    /** Returns the default value of a setting, or empty if no setting has this name. */
    public static Optional<Value> defaultValue(String name) {
        return ALL.stream()
                .filter(setting -> setting.name().equals(name))
                .map(SwarmSetting::defaultValue)
                .findFirst();
    }

    public String name() {
        return attribute.name();
    }

    private void put(Entries spec, ObjectNode parent) {
        if (defaultValue instanceof Value.Bool) {
            // The engine reports this field even when it is false.
            parent.put(field, Values.boolOf(spec, name()).orElse(false));
        } else if (attribute.type().equals(DURATION)) {
            new DocumentWriter(spec, parent).nanos(name(), field);
        } else {
            new DocumentWriter(spec, parent).number(name(), field);
        }
    }

    private static SwarmSetting number(
            String name, String description, String section, String field, long defaultValue) {
        return new SwarmSetting(optional(name, INTEGER, description), section, field, Values.number(defaultValue));
    }
}

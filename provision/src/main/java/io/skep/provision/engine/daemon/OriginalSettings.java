package io.skep.provision.engine.daemon;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Remembers the values that {@code daemon.json} had before the topology set them, and restores them when the topology
 * stops setting them. For example, a host has {@code "log-driver": "journald"} and the topology sets {@code log_driver
 * = "local"}. If that line is removed later, the host gets {@code journald} back.
 *
 * <p>The values may hold credentials, so they are kept only on the host, in {@link #RECORD}, which only root can read.
 * They are written before {@code daemon.json} is changed. An entry stays after its value is restored, so that the step
 * can be repeated. It is replaced when the topology takes the setting over again.
 */
public final class OriginalSettings {

    public static final String RECORD = "/var/lib/skep/engine-originals.json";

    /** The field that a step adds to the spec: the name of each setting that skep does not manage yet, with its {@link Takeover}. */
    private static final String TAKES_OVER = "takes_over";

    private static final int FORMAT = 1;
    private static final String VALUES = "values";
    private static final String LABELS = "labels";
    private static final String LABEL_PREFIX = "labels/";
    private static final String LOG_OPTS = "log-opts";

    /** The log driver that the original log options were meant for. Another may reject them. */
    private static final String LOG_OPTS_DRIVER = "log_opts_driver";

    /**
     * How a setting's value on the host compared with the desired value when the plan was made. Saved plans store these
     * constants.
     */
    private static final class Takeover {
        /** It was the desired one already. */
        static final String SAME = "same";

        /** It was another one, or none. If it is the desired one by now, skep has written it. */
        static final String OTHER = "other";

        /** An interrupted run may have written it, and has then recorded the original. */
        static final String RESUMED = "resumed";
    }

    private OriginalSettings() {}

    /**
     * Returns the spec for a step, with the settings that the step takes over.
     *
     * @param managed the settings that skep has applied before
     * @param observed the host's values
     */
    public static Entries withTakeovers(Entries spec, Set<String> managed, Entries observed, boolean resumed) {
        Set<String> same = sharedNames(spec, observed);
        SortedMap<String, String> takeovers = new TreeMap<>();
        for (String name : settingsOf(spec).keySet()) {
            if (managed.contains(name)) {
                continue;
            }
            if (!same.contains(name)) {
                takeovers.put(name, resumed ? Takeover.RESUMED : Takeover.OTHER);
            } else if (!resumed) {
                takeovers.put(name, Takeover.SAME);
            }
        }
        return takeovers.isEmpty() ? spec : spec.with(TAKES_OVER, Values.textEntries(takeovers));
    }

    /** Returns the names of the settings to which two specs give the same value. */
    public static Set<String> sharedNames(Entries first, Entries second) {
        SortedMap<String, Value> others = settingsOf(second);
        SortedMap<String, Value> shared = settingsOf(first);
        shared.entrySet()
                .removeIf(setting -> !Values.revealed(setting.getValue())
                        .equals(Values.revealed(others.getOrDefault(setting.getKey(), Value.NOTHING))));
        return shared.keySet();
    }

    /** Returns what a spec sets in {@code daemon.json} apart from TLS, by key. Each label is a setting of its own. */
    public static SortedMap<String, Value> settingsOf(Entries spec) {
        SortedMap<String, Value> settings =
                new TreeMap<>(Values.entriesOf(spec, EngineSpec.OPTIONS).entries());
        spec.entries().forEach((name, value) -> DaemonSettings.keyOf(name).ifPresent(key -> settings.put(key, value)));
        settings.remove(LABELS);
        Values.entriesOf(spec, LABELS).entries().forEach((name, value) -> settings.put(LABEL_PREFIX + name, value));
        return settings;
    }

    /** Records the file's values of the settings that a step's resolved spec takes over. */
    public static void record(EngineHost host, ReadOnlyConnection reader, ObjectNode file, Entries spec)
            throws RemoteException, InterruptedException {
        SortedMap<String, Value> desired = settingsOf(spec);
        SortedMap<String, String> takeovers = new TreeMap<>(Values.textMapOf(spec, TAKES_OVER));
        takeovers
                .entrySet()
                .removeIf(takeover -> isWrittenBySkep(takeover.getKey(), takeover.getValue(), file, desired));
        if (takeovers.isEmpty()) {
            return;
        }
        ObjectNode before = read(reader, host.name());
        ObjectNode after = before.deepCopy();
        ObjectNode values = after.withObjectProperty(VALUES);
        takeovers.forEach((name, takeover) -> {
            if (takeover.equals(Takeover.RESUMED) && values.has(name)) {
                return;
            }
            JsonNode original = valueIn(file, name);
            if (original.isMissingNode()) {
                values.remove(name);
            } else {
                values.set(name, original);
                if (name.equals(LOG_OPTS)) {
                    after.put(LOG_OPTS_DRIVER, logDriver(file));
                }
            }
        });
        if (!after.equals(before)) {
            host.connection().upload(JsonValues.toBytes(after), RECORD, "0600");
        }
    }

    /**
     * Returns whether the file has the desired value only because an earlier attempt of the step wrote it, so that it
     * is no original.
     */
    private static boolean isWrittenBySkep(String name, String takeover, ObjectNode file, Map<String, Value> desired) {
        JsonNode desiredValue = JsonValues.toJson(desired.getOrDefault(name, Value.NOTHING));
        return !takeover.equals(Takeover.SAME) && valueIn(file, name).equals(desiredValue);
    }

    /** Returns the files with the original values of the removed settings. A host without a record has none. */
    public static EngineFiles giveBack(
            EngineHost host, ReadOnlyConnection reader, EngineFiles files, Entries spec, Entries removedSettings)
            throws RemoteException, InterruptedException {
        Set<String> names = new TreeSet<>(settingsOf(removedSettings).keySet());
        if (names.contains("log-driver") && !files.daemonJson().has(LOG_OPTS)) {
            names.add(LOG_OPTS);
        }
        names.removeAll(settingsOf(spec).keySet());
        if (names.isEmpty()) {
            return files;
        }
        ObjectNode record = read(reader, host.name());
        ObjectNode file = files.daemonJson().deepCopy();
        SortedMap<String, String> labels = new TreeMap<>();
        // The names are sorted, so log-driver is back before log-opts is decided.
        for (String name : names) {
            JsonNode original = record.path(VALUES).path(name);
            if (original.isMissingNode()) {
                continue;
            }
            if (name.startsWith(LABEL_PREFIX)) {
                labels.put(name.substring(LABEL_PREFIX.length()), original.asString(""));
            } else if (!name.equals(LOG_OPTS)
                    || record.path(LOG_OPTS_DRIVER).asString("").equals(logDriver(file))) {
                file.set(name, original);
            }
        }
        DaemonSettings.mergeLabels(file, labels, Entries.NONE);
        return files.withDaemonJson(file);
    }

    private static ObjectNode read(ReadOnlyConnection reader, String hostName)
            throws RemoteException, InterruptedException {
        String text = EngineFiles.readText(reader, RECORD);
        if (text.isEmpty()) {
            ObjectNode empty = JsonValues.empty().put("format", FORMAT);
            empty.putObject(VALUES);
            return empty;
        }
        return JsonValues.parseObject(text)
                .filter(record -> record.path("format").asInt(0) == FORMAT
                        && record.path(VALUES).isObject())
                .orElseThrow(() -> new UserError(
                        hostName + ": " + RECORD + " is damaged, or was written by a later release of skep.",
                        NextStep.manual(
                                "Upgrade skep, or remove that file to give up the original values of daemon.json.")));
    }

    private static JsonNode valueIn(ObjectNode file, String name) {
        if (!name.startsWith(LABEL_PREFIX)) {
            return file.path(name);
        }
        String prefix = name.substring(LABEL_PREFIX.length()) + "=";
        return file.path(LABELS)
                .valueStream()
                .map(label -> label.asString(""))
                .filter(label -> label.startsWith(prefix))
                .<JsonNode>map(label -> file.stringNode(label.substring(prefix.length())))
                .findFirst()
                .orElseGet(file::missingNode);
    }

    private static String logDriver(ObjectNode file) {
        return file.path("log-driver").asString("json-file");
    }
}

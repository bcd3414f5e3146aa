package io.skep.provision.engine.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Defines the attribute names of an engine's spec, with functions that read, merge and compare specs. Has no side
 * effects.
 */
public final class EngineSpec {
    public static final String ROOTLESS = "rootless";

    public static final String PROFILE = "profile";
    public static final String RUNNING = "running";
    /**
     * The attribute that is observed on an engine that is not in the state yet, if the running version differs from the
     * installed one. It makes the plan show the pending restart.
     */
    public static final String RESTART_DUE = "restart_due";

    public static final String VERSION = "version";
    public static final String PRELOAD = "preload";
    public static final String USERS = "users";
    public static final String ON_FAILURE = "on_failure";
    public static final String ROLLBACK = "rollback";
    public static final String ON_DESTROY = "on_destroy";
    public static final String UNINSTALL = "uninstall";
    public static final String PATCH_LEVEL = "patch_level";
    public static final String REBOOT = "reboot";
    public static final String TLS = "tls";
    public static final String LISTEN = "listen";
    public static final String SANS = "sans";
    public static final String KEY_TYPE = "key_type";
    public static final String VALID = "valid";
    public static final String PEER = "peer";
    public static final String ROTATION = "rotation";
    public static final String CERTIFICATE = "certificate";
    public static final Value TRUE = Values.bool(true);

    /** The attributes that identify the engine's binaries. A change to any of them installs different ones. */
    public static final Set<String> INSTALL_ATTRIBUTES =
            Set.of(VERSION, EngineSource.ATTRIBUTE, EngineSource.ARCHIVE.keyword(), EngineSource.BUNDLE.keyword());

    private static final Set<String> NON_SETTING_ATTRIBUTES = Set.of(
            VERSION,
            PRELOAD,
            USERS,
            ROOTLESS,
            RUNNING,
            RESTART_DUE,
            ON_FAILURE,
            ON_DESTROY,
            PATCH_LEVEL,
            REBOOT,
            EngineSource.ATTRIBUTE,
            EngineSource.REPOSITORY,
            EngineSource.ARCHIVE.keyword(),
            EngineSource.BUNDLE.keyword(),
            EngineSource.SCRIPT.keyword());

    private EngineSpec() {}

    /** Returns whether a failed version change is rolled back to the previous version. */
    public static boolean rollsBack(Entries spec) {
        return Values.textOf(spec, ON_FAILURE).filter(ROLLBACK::equals).isPresent();
    }

    /** Returns the TLS listen address of a fully resolved spec, if it has one. */
    public static Optional<ListenAddress> listenAddress(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, TLS), LISTEN).flatMap(ListenAddress::parse);
    }

    /** Returns the settings of {@code before} that {@code after} no longer has, which must be removed from the host. */
    public static Entries removedSettings(Entries before, Entries after) {
        TreeMap<String, Value> removed = new TreeMap<>();
        before.entries().forEach((name, value) -> {
            if (NON_SETTING_ATTRIBUTES.contains(name)) {
                return;
            }
            Value remaining = value instanceof Entries inner
                    ? without(inner, Values.entriesOf(after, name))
                    : after.get(name) instanceof Nothing ? value : Value.NOTHING;
            if (!(remaining instanceof Nothing) && !remaining.equals(Entries.NONE)) {
                removed.put(name, remaining);
            }
        });
        return new Entries(removed);
    }

    /** Returns the union of two specs, with maps merged by key. Values in {@code overrides} take precedence. */
    public static Entries union(Entries defaults, Entries overrides) {
        TreeMap<String, Value> result = new TreeMap<>(defaults.entries());
        overrides.entries().forEach((name, value) -> result.put(name, merge(defaults.get(name), value)));
        return new Entries(result);
    }

    private static Entries without(Entries all, Entries kept) {
        TreeMap<String, Value> remaining = new TreeMap<>(all.entries());
        remaining.keySet().removeAll(kept.entries().keySet());
        return new Entries(remaining);
    }

    public static Value merge(Value profile, Value override) {
        if (override instanceof Nothing) {
            return profile;
        }
        return override instanceof Entries overrides && profile instanceof Entries defaults
                ? defaults.overlaidWith(overrides)
                : override;
    }
}

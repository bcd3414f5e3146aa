package io.skep.provision.engine.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** From the block to the spec, and what is in a spec. Pure. */
public final class EngineSpec {
    public static final String ROOTLESS = "rootless";


    public static final String PROFILE = "profile";
    public static final String RUNNING = "running";
    /** Observed on an engine that is not in the state yet, if it runs an older version than its packages hold. */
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

    /** What tells of the engine's programs: where one of them differs, others are installed. */
    public static final Set<String> PROGRAMS =
            Set.of(VERSION, EngineSource.ATTRIBUTE, EngineSource.ARCHIVE.word(), EngineSource.BUNDLE.word());

    private static final Set<String> NO_SETTINGS = Set.of(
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
            EngineSource.ARCHIVE.word(),
            EngineSource.BUNDLE.word(),
            EngineSource.SCRIPT.word());

    private EngineSpec() {}

    /** Whether an engine that does not work in another version is taken back to the one before. */
    public static boolean rollsBack(Entries spec) {
        return Values.textOf(spec, ON_FAILURE).filter(ROLLBACK::equals).isPresent();
    }


    /** Where an engine is to listen for clients with certificates, in a spec whose values are known. */
    public static Optional<ListenAddress> listen(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, TLS), LISTEN).flatMap(ListenAddress::of);
    }


    /** The settings of {@code before} that {@code after} has no more: what must be taken back. */
    public static Entries dropped(Entries before, Entries after) {
        TreeMap<String, Value> dropped = new TreeMap<>();
        before.entries().forEach((name, value) -> {
            if (NO_SETTINGS.contains(name)) {
                return;
            }
            Value rest = value instanceof Entries inner
                    ? without(inner, Values.entriesOf(after, name))
                    : after.get(name) instanceof Nothing ? value : Value.NOTHING;
            if (!(rest instanceof Nothing) && !rest.equals(Entries.NONE)) {
                dropped.put(name, rest);
            }
        });
        return new Entries(dropped);
    }

    /** All attributes and keys of maps that either spec has; {@code over} wins. */
    public static Entries united(Entries under, Entries over) {
        TreeMap<String, Value> united = new TreeMap<>(under.entries());
        over.entries().forEach((name, value) -> united.put(name, merged(under.get(name), value)));
        return new Entries(united);
    }

    private static Entries without(Entries all, Entries kept) {
        TreeMap<String, Value> rest = new TreeMap<>(all.entries());
        rest.keySet().removeAll(kept.entries().keySet());
        return new Entries(rest);
    }

    public static Value merged(Value profile, Value own) {
        if (own instanceof Nothing) {
            return profile;
        }
        return own instanceof Entries over && profile instanceof Entries under ? under.overlaidWith(over) : own;
    }

}

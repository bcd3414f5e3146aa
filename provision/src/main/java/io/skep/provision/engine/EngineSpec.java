package io.skep.provision.engine;

import io.skep.plans.remote.Looking;
import io.skep.plans.remote.RemoteException;
import tools.jackson.databind.node.ObjectNode;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.text.value.Values;
import io.skep.provision.tls.ServerCertificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** From the block to the spec, and what is in a spec. Pure. */
final class EngineSpec {
    static final String ROOTLESS = "rootless";


    static final String PROFILE = "profile";
    static final String RUNNING = "running";
    /** Observed on an engine that is not in the state yet, if it runs an older version than its packages hold. */
    static final String RESTART_DUE = "restart_due";

    static final String VERSION = "version";
    static final String PRELOAD = "preload";
    static final String USERS = "users";
    static final String ON_FAILURE = "on_failure";
    static final String ROLLBACK = "rollback";
    static final String ON_DESTROY = "on_destroy";
    static final String UNINSTALL = "uninstall";
    static final String PATCH_LEVEL = "patch_level";
    static final String REBOOT = "reboot";
    static final String TLS = "tls";
    static final String LISTEN = "listen";
    static final String SANS = "sans";
    static final String KEY_TYPE = "key_type";
    static final String VALID = "valid";
    static final String PEER = "peer";
    static final String ROTATION = "rotation";
    static final String CERTIFICATE = "certificate";
    static final Value TRUE = Values.bool(true);

    /** What tells of the engine's programs: where one of them differs, others are installed. */
    static final Set<String> PROGRAMS =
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
    static boolean rollsBack(Entries spec) {
        return Values.textOf(spec, ON_FAILURE).filter(ROLLBACK::equals).isPresent();
    }


    /** Where an engine is to listen for clients with certificates, in a spec whose values are known. */
    static Optional<ListenAddress> listen(Entries spec) {
        return Values.textOf(Values.entriesOf(spec, TLS), LISTEN).flatMap(ListenAddress::of);
    }


    /** The settings of {@code before} that {@code after} has no more: what must be taken back. */
    static Entries dropped(Entries before, Entries after) {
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
    static Entries united(Entries under, Entries over) {
        TreeMap<String, Value> united = new TreeMap<>(under.entries());
        over.entries().forEach((name, value) -> united.put(name, merged(under.get(name), value)));
        return new Entries(united);
    }

    private static Entries without(Entries all, Entries kept) {
        TreeMap<String, Value> rest = new TreeMap<>(all.entries());
        rest.keySet().removeAll(kept.entries().keySet());
        return new Entries(rest);
    }

    static Value merged(Value profile, Value own) {
        if (own instanceof Nothing) {
            return profile;
        }
        return own instanceof Entries over && profile instanceof Entries under ? under.overlaidWith(over) : own;
    }

}

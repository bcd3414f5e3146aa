package io.skep.provision.engine;

import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.image.RebuiltTags;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.ForeignSettings;
import io.skep.provision.engine.daemon.security.Hardening;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import io.skep.provision.engine.step.EnginePart;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Detects existing engine settings on a host that the first apply would overwrite. */
public final class OverwrittenSettings {

    /** Both sides of a comparison are in plaintext during planning, so the digest's salt does not matter. */
    private static final Differ DIFFER = new Differ(new SecretDigest(EngineType.KIND));

    private static final Set<String> NON_SETTING_ATTRIBUTES = Set.of(
            EngineSpec.RUNNING,
            EngineSpec.HELD,
            EngineSpec.INTERRUPTED_CHANGE,
            EngineSpec.PRELOAD,
            RebuiltTags.ATTRIBUTE,
            EngineSpec.USERS,
            EngineSpec.PATCH_LEVEL);

    private OverwrittenSettings() {}

    /**
     * Returns the differences between the desired and the observed settings of an engine that is not in the state. The
     * observed values stand in for the prior state, as they do when the steps are planned.
     */
    public static List<Difference> differences(Entries desired, Entries observed) {
        return DIFFER.differences(EngineBlock.RESOURCE_SCHEMA, desired, observed, observed);
    }

    /** Returns the warning, if any, for a host that has a {@code daemon.json} but no engine. */
    static Optional<Diagnostic> leftoverFileWarning(ReadOnlyConnection host, Resource engine)
            throws RemoteException, InterruptedException {
        return JsonValues.parseObject(EngineFiles.readText(host, EngineFiles.DAEMON_JSON))
                .filter(_ -> !Hardening.daemonSettings(engine.spec()).entries().isEmpty())
                .flatMap(file -> warning(
                        engine.address(),
                        differences(
                                engine.spec(),
                                ForeignSettings.hide(DaemonSettings.observe(file, engine.spec()), engine.spec()))));
    }

    /** Returns a warning that lists the values that would be lost, or empty if the differences only add values. */
    public static Optional<Diagnostic> warning(Address engine, List<Difference> differences) {
        List<String> lines = differences.stream()
                .filter(difference -> !(difference.before() instanceof Value.Nothing)
                        && !NON_SETTING_ATTRIBUTES.contains(EnginePart.topLevelAttribute(difference)))
                .map(difference -> "  " + difference.path() + ": " + ValuePrinter.print(difference.before()) + " -> "
                        + ValuePrinter.print(difference.after()))
                .toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(EngineWarnings.ENGINE_SETTINGS_REPLACED
                        .about(
                                engine,
                                "The topology replaces these values on " + engine.label() + ":\n"
                                        + String.join("\n", lines))
                        .withHint("To keep a value, copy it from " + EngineFiles.DAEMON_JSON
                                + " into the engine block."));
    }
}

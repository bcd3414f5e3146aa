package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.diff.Differ;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.Hardening;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.JsonValues;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The settings of a host's owner that the first apply replaces. */
public final class OverwrittenSettings {

    /** Both sides of a comparison are in clear while planning, so the digest's salt does not matter. */
    private static final Differ DIFFER = new Differ(new SecretDigest(EngineType.KIND));

    private static final Set<String> NO_SETTINGS = Set.of(
            EngineSpec.RUNNING, EngineSpec.RESTART_DUE, EngineSpec.PRELOAD, EngineSpec.USERS, EngineSpec.PATCH_LEVEL);

    private OverwrittenSettings() {}

    /** The differences that an update would show. The steps treat what was observed as if it were in the state, and so does this. */
    public static List<Difference> differences(Entries desired, Entries observed) {
        return DIFFER.differences(EngineBlock.RESOURCE, desired, observed, observed);
    }

    /** The warning for a host that has no engine, but a {@code daemon.json}. */
    static Optional<Diagnostic> ofLeftoverFile(ReadContext window, Resource engine) throws InterruptedException {
        Address host = engine.address().as("host");
        if (!(window.seen(host) instanceof Observed.Present)
                || Hardening.asked(engine.spec()).entries().isEmpty()) {
            return Optional.empty();
        }
        try {
            return JsonValues.object(EngineFiles.text(window.look(host), EngineFiles.DAEMON))
                    .flatMap(file -> warning(
                            engine.address(), differences(engine.spec(), DaemonSettings.seen(file, engine.spec()))));
        } catch (RemoteException failed) {
            return Optional.of(Diagnostic.warning(
                    "Existing engine settings could not be read", host.label() + ": " + failed.getMessage() + "."));
        }
    }

    /** Lists the values that are lost; empty if the differences only add. */
    public static Optional<Diagnostic> warning(Address engine, List<Difference> differences) {
        List<String> lines = differences.stream()
                .filter(each ->
                        !(each.before() instanceof Value.Nothing) && !NO_SETTINGS.contains(EngineSteps.attribute(each)))
                .map(each ->
                        "  " + each.path() + ": " + shown(each, each.before()) + " -> " + shown(each, each.after()))
                .toList();
        return lines.isEmpty()
                ? Optional.empty()
                : Optional.of(Diagnostic.warning(
                                "Existing engine settings will be overwritten",
                                "The topology replaces these values on " + engine.label() + ":\n"
                                        + String.join("\n", lines))
                        .withHint("To keep a value, add it to the engine block."));
    }

    /** Warnings are stored in saved plans, and nothing marks the owner's values as sensitive. */
    private static String shown(Difference difference, Value value) {
        String text = ValuePrinter.line(value);
        return !(value instanceof Value.Nothing) && DaemonKeys.mayHoldCredential(difference.path() + " " + text)
                ? "(sensitive value)"
                : text;
    }
}

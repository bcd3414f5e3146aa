package io.skep.provision.engine;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.OriginalSettings;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.step.ChangeEngine;
import io.skep.provision.engine.step.ChangeEngineUser;
import io.skep.provision.engine.step.EnginePart;
import io.skep.provision.engine.step.HoldEngine;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.engine.step.UninstallEngine;
import io.skep.provision.engine.step.UpdateDockerGroup;
import io.skep.provision.resource.OnHostType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates a planned change of an engine into the steps that apply it. Has no side effects. */
public final class EngineSteps {

    /** The difference that a plan shows for an engine whose last change was interrupted. */
    static final Difference INTERRUPTED = new Difference(
            EngineSpec.INTERRUPTED_CHANGE, EngineSpec.TRUE, Values.bool(false), /* forcesReplacement= */ false);

    /** The difference that a plan shows for an engine whose packages are not held at its {@code version}. */
    static final Difference UNHELD =
            new Difference(EngineSpec.HELD, Values.bool(false), EngineSpec.TRUE, /* forcesReplacement= */ false);

    private EngineSteps() {}

    static List<Step> create(Change.Create create, PlanContext context) {
        Address address = create.address();
        Entries found = context.observed(address).valuesOrNone();
        Set<EnginePart> parts = EnumSet.allOf(EnginePart.class);
        ChangeEngine change = new ChangeEngine(
                address,
                create.after(),
                restartingParts(parts, found, create.after()),
                settingsTakingOver(create, context),
                EngineSpec.removedSettings(found, create.after()),
                /* renewCertificate= */ false,
                /* drained= */ false,
                /* nodeAddress= */ "",
                /* previousVersion= */ "",
                /* newEngine= */ true);
        return steps(change, parts, found, context);
    }

    private static boolean changesUser(Entries before, Entries after) {
        return !after.get(EngineSpec.ROOTLESS).equals(before.get(EngineSpec.ROOTLESS));
    }

    /**
     * Returns the spec for the settings of a new engine. It says which of them skep takes over from the host, so that the step
     * can record their {@linkplain OriginalSettings original values}. If the plan has seen that an existing host has no engine,
     * it names none: the installation then records the values in any leftover {@code daemon.json}.
     */
    private static Entries settingsTakingOver(Change.Create create, PlanContext context) {
        Address address = create.address();
        Change host = context.change(address.host());
        if (host instanceof Change.NoOp && context.observed(address) instanceof Observed.Absent) {
            return create.after();
        }
        Entries found = host instanceof Change.Replace
                ? Entries.NONE
                : context.observed(address).valuesOrNone();
        // An interrupted first apply stores its spec in the state, whether or not it wrote those
        // settings to the host. So a stored setting counts as written only if the host has the same
        // value.
        Set<String> written =
                create.resumed() ? OriginalSettings.sharedNames(context.storedSpec(address), found) : Set.of();
        return OriginalSettings.withTakeovers(create.after(), written, found, create.resumed());
    }

    static List<Step> update(Change.Update update, PlanContext context) {
        Address address = update.address();
        Set<String> managed =
                OriginalSettings.settingsOf(context.storedSpec(address)).keySet();
        Entries settings = context.isStored(address)
                ? OriginalSettings.withTakeovers(update.after(), managed, update.before(), context.isPending(address))
                : update.after();
        Entries removed = EngineSpec.removedSettings(update.before(), update.after());
        boolean renewCertificate = update.differences().stream()
                .anyMatch(difference -> difference.path().equals("tls.rotation"));
        String nodeAddress = dependentNodeAddress(context, address);
        // The node of a running engine is drained before a restart.
        boolean drained = !nodeAddress.isEmpty()
                && EngineSpec.of(update.before()).running()
                && update.differences().stream().anyMatch(EnginePart::requiresRestart);
        String previousVersion = rollbackVersion(context, update);
        Set<EnginePart> parts = changedParts(update, previousVersion);
        ChangeEngine change = new ChangeEngine(
                address,
                update.after(),
                restartingParts(parts, update.before(), update.after()),
                settings,
                removed,
                renewCertificate,
                drained && isRollbackDetectable(settings, removed, renewCertificate),
                nodeAddress,
                // After a change of user the engine cannot be tested until it is configured, so it cannot be rolled
                // back.
                changesUser(update.before(), update.after()) ? "" : previousVersion,
                /* newEngine= */ false);
        return steps(change, parts, update.before(), context);
    }

    /**
     * Returns the parts that the differences belong to. An update that has no differences, or only {@link #INTERRUPTED},
     * resumes an interrupted change of any part.
     */
    private static Set<EnginePart> changedParts(Change.Update update, String previousVersion) {
        List<Difference> differences = update.differences();
        List<Difference> besidesHold = differences.stream()
                .filter(difference -> !difference.equals(UNHELD))
                .toList();
        Set<EnginePart> parts = differences.isEmpty() || besidesHold.equals(List.of(INTERRUPTED))
                ? EnumSet.allOf(EnginePart.class)
                : differences.stream()
                        .map(difference -> EnginePart.of(EnginePart.topLevelAttribute(difference)))
                        .collect(Collectors.toCollection(() -> EnumSet.noneOf(EnginePart.class)));
        if (!previousVersion.isEmpty() && EngineSpec.of(update.after()).rollsBack()) {
            parts.add(EnginePart.BINARIES); // an interrupted upgrade may still need a rollback
        }
        return parts;
    }

    /**
     * Returns whether the next plan would notice that the settings were rolled back. The step of a drained node succeeds even
     * after a rollback, so the state then has the new spec, and only drift shows that the change is missing.
     *
     * <p>A missing certificate renewal is not drift, and neither is a removed setting that is still
     * on the host. A step with either must therefore fail instead. A removed log option is the
     * exception, because {@code log_opts} is compared as a whole.
     */
    private static boolean isRollbackDetectable(Entries settings, Entries removed, boolean renewCertificate) {
        return !renewCertificate
                && removed.entries().keySet().stream()
                        .allMatch(name ->
                                name.equals("log_opts") && settings.entries().containsKey(name));
    }

    /** Returns those of the changed parts that may restart the engine, and that this engine has. */
    private static List<EnginePart> restartingParts(Set<EnginePart> changed, Entries before, Entries after) {
        return changed.stream()
                .filter(part -> switch (part) {
                    case BINARIES, SETTINGS -> true;
                    case SYSTEM -> after.entries().containsKey(EngineSpec.PATCH_LEVEL);
                    case HOST_SETTINGS ->
                        Stream.of(before, after).anyMatch(spec -> spec.entries().containsKey(EngineSpec.RESTARTS_FOR));
                    case IMAGES, USERS, HOLD, STATE_ONLY -> false;
                })
                .sorted()
                .toList();
    }

    /** Returns the change as one step if several of its parts may restart the engine, and otherwise a step for each part. */
    private static List<ChangeEngine> withOneRestart(ChangeEngine change, PlanContext context) {
        long restarts = change.split().stream()
                .filter(part -> part.effects(context).stream().anyMatch(Effect.EngineDown.class::isInstance))
                .count();
        return restarts > 1 ? List.of(change) : change.split();
    }

    /** Returns the steps of the parts that may restart the engine, with those of the other changed parts around them. */
    private static List<Step> steps(ChangeEngine change, Set<EnginePart> parts, Entries before, PlanContext context) {
        Address address = change.address();
        Entries spec = change.spec();
        boolean userChanges = changesUser(before, spec);
        boolean installs = change.changes(EnginePart.BINARIES);
        // After a change of user another engine runs, so there is no restart to share.
        List<Step> steps = new ArrayList<>(userChanges ? change.split() : withOneRestart(change, context));
        if (before.get(EngineSpec.HELD).equals(UNHELD.before())) {
            // The hold follows the installation, which is in the first step.
            steps.add(installs ? 1 : 0, new HoldEngine(address));
        }
        if (userChanges || (EngineSpec.of(spec).isRootless() && installs)) {
            steps.addFirst(new ChangeEngineUser(address, spec));
        }
        if (parts.contains(EnginePart.IMAGES) && EngineSpec.of(spec).mayPreload()) {
            steps.add(new PreloadImages(address, spec));
        }
        Entries users = Entries.NONE.with(EngineSpec.USERS, spec.get(EngineSpec.USERS));
        Entries previousUsers = Entries.NONE.with(EngineSpec.USERS, before.get(EngineSpec.USERS));
        if (parts.contains(EnginePart.USERS) && !(users.equals(Entries.NONE) && previousUsers.equals(Entries.NONE))) {
            steps.add(new UpdateDockerGroup(address, users, previousUsers));
        }
        return steps;
    }

    /**
     * Returns the address of the swarm node whose steps run after the engine's, or an empty string if there is none.
     * Those steps reactivate the node and report any failure.
     */
    private static String dependentNodeAddress(PlanContext context, Address address) {
        Address node = address.node();
        boolean nodeExists = context.change(node) instanceof Change.Update
                || (context.change(node) instanceof Change.Create create
                        && create.resumed()
                        && context.observed(node) instanceof Observed.Present);
        return nodeExists ? node.toString() : "";
    }

    /**
     * Returns the version to reinstall if an upgrade fails, or an empty string if there is none.
     *
     * <p>Normally that is the running version. If an interrupted run may already have installed the
     * new version, it is the version in the state. A version that already satisfies the spec is not
     * being upgraded, so it is returned only if the engine gets another source, archive or bundle.
     */
    private static String rollbackVersion(PlanContext context, Change.Update update) {
        Address address = update.address();
        EngineOutputs outputs = EngineOutputs.of(
                context.observed(address) instanceof Observed.Present(Entries _, Entries observed)
                        ? observed
                        : context.reachability(address.host()).isStopped()
                                ? context.storedOutputs(address)
                                : Entries.NONE);
        Optional<String> interruptedVersion = context.isPending(address)
                ? outputs.previousVersion().filter(text -> !text.isEmpty())
                : Optional.empty();
        Optional<String> runningVersion =
                EngineSpec.of(update.before()).running() ? outputs.version() : Optional.empty();
        EngineSpec after = EngineSpec.of(update.after());
        boolean resumesFile = interruptedVersion.isPresent()
                && (after.comesFrom(EngineSource.ARCHIVE) || after.comesFrom(EngineSource.BUNDLE));
        boolean switchesOrigin = update.differences().stream()
                .map(EnginePart::topLevelAttribute)
                .anyMatch(name -> EnginePart.of(name) == EnginePart.BINARIES && !name.equals(EngineSpec.VERSION));
        return interruptedVersion
                .or(() -> runningVersion)
                .filter(candidate -> resumesFile || switchesOrigin || !after.allowsVersion(candidate))
                .orElse("");
    }

    /**
     * Returns the steps that remove an engine. There are none if its host is unreachable or will be
     * destroyed.
     */
    static List<Step> removalSteps(Address address, Entries before, PlanContext context) {
        Address host = address.host();
        boolean reachable = context.observed(host) instanceof Observed.Present
                && !(context.observed(address) instanceof Observed.Unreachable);
        if (!reachable || !OnHostType.hostRemains(context, host)) {
            return List.of();
        }
        Step unconfigure = new UnconfigureEngine(address, before);
        boolean uninstalls = EngineSpec.of(before).onDestroy().is(EngineSpec.OnDestroy.UNINSTALL);
        return uninstalls ? List.of(unconfigure, new UninstallEngine(address, before)) : List.of(unconfigure);
    }
}

package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineSurvey;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.installer.PackageOffer;
import io.skep.provision.engine.installer.PackageOffers;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Works out the versions that a plan leaves on one host. The host's package indexes decide. Where those cannot be read,
 * the topology's {@code version} or the name of its archive does, and {@link InstalledVersions} checks during the apply.
 *
 * @param reading what the refresh saw on the host; empty if it was not read
 */
record PlannedVersions(PlanContext context, Address engine, EngineSpec spec, Optional<EngineSurvey.Reading> reading) {

    /** How Docker names its static archives. */
    private static final Pattern ARCHIVE_NAME = Pattern.compile("docker-(\\d+\\.\\d+\\.\\d+)[^/]*$");

    /** Stands for the newest release, which Docker's repository and script install if no version is set. */
    private static final String NEWEST = "999";

    static PlannedVersions of(PlanContext context, Address engine) {
        return new PlannedVersions(
                context,
                engine,
                EngineSpec.of(context.spec(engine).orElse(Entries.NONE)),
                context.survey(EngineSurvey.class).flatMap(survey -> survey.reading(engine)));
    }

    EngineMove move() {
        EngineVersions before = before();
        Optional<EngineVersions> after =
                installs(before.engine()) ? Optional.of(afterInstallation(before)) : afterRestart(before);
        Change node = context.change(engine.node());
        return new EngineMove(
                engine,
                spec,
                before,
                after.orElse(before),
                after.isPresent(),
                context.spec(engine.node()).isPresent() || context.isStored(engine.node()),
                node instanceof Change.Create || node instanceof Change.Replace);
    }

    /** Returns what the refresh saw, unless the plan replaces that machine. */
    Optional<EngineSurvey.Reading> readingOfSameMachine() {
        return reading.filter(_ -> !(context.change(engine.host()) instanceof Change.Replace));
    }

    private EngineVersions before() {
        Entries outputs = context.observed(engine) instanceof Observed.Present present
                ? context.storedOutputs(engine).overlaidWith(present.outputs())
                : context.storedOutputs(engine);
        return reading.map(EngineSurvey.Reading::status)
                .filter(EngineStatus::installed)
                .map(EngineVersions::of)
                .orElseGet(() ->
                        new EngineVersions(EngineOutputs.of(outputs).version().orElse(""), ""));
    }

    private boolean installs(String running) {
        return switch (context.change(engine)) {
            case Change.Update update -> EngineType.installsSoftware(update);
            case Change.Replace _ -> true;
            // An engine that skep finds on a host stays if its version is acceptable.
            case Change.Create _ ->
                !(context.observed(engine) instanceof Observed.Present)
                        || context.change(engine.host()) instanceof Change.Replace
                        || !EngineVersion.matches(namedVersion().orElse(running), running);
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    /** A restart for any reason starts the package that is installed. */
    private Optional<EngineVersions> afterRestart(EngineVersions before) {
        return reading.map(EngineSurvey.Reading::status)
                .filter(status ->
                        status.needsRestart() && context.effects().has(engine.host(), Effect.EngineDown.class))
                .map(status -> new EngineVersions(status.binaryVersion(), before.containerd()));
    }

    private EngineVersions afterInstallation(EngineVersions before) {
        Optional<PackageOffers> offers = readingOfSameMachine().flatMap(EngineSurvey.Reading::currentOffers);
        String version =
                offers.flatMap(this::offeredEngine).or(this::namedVersion).orElse(hasDockersPackages() ? NEWEST : "");
        boolean upgrades = !before.engine().isEmpty() && EngineVersion.isNewer(version, before.engine());
        String unread = hasDockersPackages()
                        || reading.filter(EngineSurvey.Reading::dockersRpms).isPresent()
                ? NEWEST
                : "";
        String containerd = offers.flatMap(PackageOffers::containerd)
                .flatMap(offer -> upgrades || hasDockersPackages()
                        ? offer.candidate()
                        : offer.installed().or(offer::candidate))
                .map(EngineVersion::numbersOf)
                .orElse(unread);
        return new EngineVersions(version, containerd);
    }

    private Optional<String> offeredEngine(PackageOffers offers) {
        PackageOffer offer = offers.engine();
        Optional<String> constraint = spec.version().known();
        Optional<String> chosen = constraint.isEmpty()
                ? offer.candidate().filter(_ -> !spec.version().isSet())
                : offer.versions().stream()
                        .filter(offered -> EngineVersion.matchesPackage(constraint.get(), offered))
                        .findFirst();
        return chosen.map(EngineVersion::numbersOf);
    }

    /** Docker's repository has one {@code containerd.io} for all engine versions, so even an old engine brings the newest. */
    private boolean hasDockersPackages() {
        return spec.comesFrom(EngineSource.DOCKER) || spec.comesFrom(EngineSource.SCRIPT);
    }

    /**
     * Returns the version in the name of the engine's archive if that satisfies {@code version}, and otherwise
     * {@code version} itself.
     */
    private Optional<String> namedVersion() {
        Optional<String> archive =
                spec.archive().file().known().or(spec.archive().url()::known).or(spec.bundled()::archive);
        return archive.flatMap(name -> ARCHIVE_NAME.matcher(name).results().findFirst())
                .map(match -> match.group(1))
                .filter(named -> EngineVersion.matches(spec.version().known().orElse(named), named))
                .or(spec.version()::known);
    }
}

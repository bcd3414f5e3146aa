package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.EngineType;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a plan changes the version of one engine. An unknown version is an empty string.
 *
 * @param before the version that runs now
 * @param after the version or the version constraint after the plan
 * @param installs whether the plan installs an engine
 * @param inSwarm whether the host is a swarm node before or after the plan
 * @param joins whether the plan adds the host to the swarm
 */
record EngineMove(
        Address address,
        EngineSpec spec,
        String before,
        String after,
        boolean installs,
        boolean inSwarm,
        boolean joins) {

    /** How Docker names its static archives. */
    private static final Pattern ARCHIVE_NAME = Pattern.compile("docker-(\\d+\\.\\d+\\.\\d+)[^/]*$");

    /** Stands for the newest release, which Docker's repository and script install if no version is set. */
    private static final String NEWEST = "999";

    static EngineMove of(PlanContext context, Address engine) {
        EngineSpec spec = EngineSpec.of(context.spec(engine).orElse(Entries.NONE));
        Entries outputs = context.observed(engine) instanceof Observed.Present present
                ? context.storedOutputs(engine).overlaidWith(present.outputs())
                : context.storedOutputs(engine);
        String before = EngineOutputs.of(outputs).version().orElse("");
        boolean installs = switch (context.change(engine)) {
            case Change.Update update -> EngineType.installsSoftware(update);
            case Change.Replace _ -> true;
            // An engine that skep finds on a host stays if its version is acceptable.
            case Change.Create _ ->
                !(context.observed(engine) instanceof Observed.Present)
                        || context.change(engine.host()) instanceof Change.Replace
                        || !EngineVersion.matches(requestedVersion(spec).orElse(before), before);
            case Change.NoOp _, Change.Delete _, Change.Forget _ -> false;
        };
        String unpinned = hasDockersPackages(spec) ? NEWEST : "";
        Change node = context.change(engine.node());
        return new EngineMove(
                engine,
                spec,
                before,
                installs ? requestedVersion(spec).orElse(unpinned) : before,
                installs,
                context.spec(engine.node()).isPresent() || context.isStored(engine.node()),
                node instanceof Change.Create || node instanceof Change.Replace);
    }

    /** Returns whether the plan brings this engine's version to the host or to the swarm. */
    boolean arrives() {
        return installs || joins;
    }

    /** Returns the versions that run at some time during the plan. */
    Stream<String> versions() {
        return Stream.of(before, after);
    }

    static boolean hasDockersPackages(EngineSpec spec) {
        return spec.comesFrom(EngineSource.DOCKER) || spec.comesFrom(EngineSource.SCRIPT);
    }

    /**
     * Returns the version in the name of the engine's archive if that satisfies {@code version}, and otherwise
     * {@code version} itself.
     */
    private static Optional<String> requestedVersion(EngineSpec spec) {
        Optional<String> archive =
                spec.archive().file().known().or(spec.archive().url()::known).or(spec.bundled()::archive);
        return archive.flatMap(name -> ARCHIVE_NAME.matcher(name).results().findFirst())
                .map(match -> match.group(1))
                .filter(named -> EngineVersion.matches(spec.version().known().orElse(named), named))
                .or(spec.version()::known);
    }
}

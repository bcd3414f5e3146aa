package io.skep.provision.engine.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.provision.engine.EngineSurvey;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.engine.spec.VersionNote.Topic;
import java.util.Optional;

/**
 * What a plan does to the containerd of an engine, which decides some warnings about versions. Docker's repository has
 * one {@code containerd.io} package for all engine versions, so installing even an old engine can bring the newest
 * containerd.
 *
 * @param engine the change of the engine's version
 * @param reading what the refresh saw on the host; empty if it was not read
 */
record ContainerdMove(EngineMove engine, Optional<EngineSurvey.Reading> reading) {

    static ContainerdMove of(PlanContext context, EngineMove engine) {
        return new ContainerdMove(
                engine, context.survey(EngineSurvey.class).flatMap(survey -> survey.reading(engine.address())));
    }

    /** Returns whether the host has a containerd before 2. If it did not tell, an engine before 29 is taken to have one. */
    boolean hasOld() {
        return reading.map(EngineSurvey.Reading::containerd)
                .filter(EngineVersion::isKnown)
                .map(Topic.OPEN_FILES::excludes)
                .orElseGet(() -> isBefore29(engine.before()));
    }

    /** Returns whether the plan installs the newest containerd of Docker's packages for an engine that root runs. */
    boolean getsNewest() {
        boolean rpms = reading.filter(EngineSurvey.Reading::dockersRpms).isPresent();
        // dnf keeps an installed containerd as long as it satisfies the engine.
        boolean kept = rpms && !engine.before().isEmpty() && isBefore29(engine.after());
        boolean fromDocker = rpms || EngineMove.hasDockersPackages(engine.spec());
        return engine.installs() && fromDocker && !kept && !engine.spec().isRootless();
    }

    private static boolean isBefore29(String version) {
        return EngineVersion.isBetween("1", "28", version);
    }
}

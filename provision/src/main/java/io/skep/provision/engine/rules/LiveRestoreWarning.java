package io.skep.provision.engine.rules;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanCheck;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.engine.EngineSurvey;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.warning.EngineWarnings;
import java.util.List;

/**
 * Warns that a node's own {@code daemon.json} enables {@code live-restore}, which Docker does not allow in a swarm. The
 * apply's preflight checks will refuse it. The plan only warns, because the file can still be corrected before the
 * apply.
 *
 * <p>This reads the {@link EngineSurvey} that {@link VersionWarnings} provides.
 */
public final class LiveRestoreWarning implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.desiredAddresses(Kinds.ENGINE).stream()
                .filter(engine -> isInFile(context, engine) && isRefused(context, engine))
                .map(engine -> EngineWarnings.LIVE_RESTORE_ON_NODE
                        .about(
                                engine,
                                EngineFiles.DAEMON_JSON + " on " + engine.label()
                                        + " enables live-restore, with which an engine cannot start in or join a swarm.")
                        .withHint("Set options = { live-restore = false } in the engine block."))
                .toList();
    }

    private static boolean isInFile(PlanContext context, Address engine) {
        return context.survey(EngineSurvey.class)
                .flatMap(survey -> survey.reading(engine))
                .filter(EngineSurvey.Reading::liveRestore)
                .isPresent();
    }

    private static boolean isRefused(PlanContext context, Address engine) {
        boolean staysInFile = !(context.change(engine.host()) instanceof Change.Replace)
                && !setsOption(EngineSpec.of(context.storedSpec(engine)))
                && context.spec(engine)
                        .map(EngineSpec::of)
                        .filter(spec -> spec.options().isComplete() && !setsOption(spec))
                        .isPresent();
        boolean startsOrJoins = !(context.change(engine) instanceof Change.NoOp)
                || context.change(engine.node()) instanceof Change.Create;
        return staysInFile && startsOrJoins && context.spec(engine.node()).isPresent();
    }

    private static boolean setsOption(EngineSpec spec) {
        return spec.options().known().entries().containsKey("live-restore");
    }
}

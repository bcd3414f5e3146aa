package io.skep.provision.engine.rules;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.provision.engine.EngineSurvey;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.warning.EngineWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Warns of the known problems of the engine versions in a plan, and of versions that are installed but do not run. */
public final class VersionWarnings implements PlanCheck {

    @Override
    public List<Diagnostic> check(PlanContext context) {
        List<Diagnostic> warnings = new ArrayList<>();
        List<EngineMove> moves = new ArrayList<>();
        for (Address engine : context.addresses(Kinds.ENGINE)) {
            PlannedVersions planned = PlannedVersions.of(context, engine);
            EngineMove move = planned.move();
            moves.add(move);
            if (!move.changes() && context.spec(engine).isPresent()) {
                planned.reading()
                        .map(EngineSurvey.Reading::status)
                        .flatMap(status -> packageAhead(engine, move.spec(), status))
                        .ifPresent(warnings::add);
            }
        }
        warnings.addAll(VersionCheck.warnings(VersionCheck.Tense.PLANNED, moves, kind -> workloads(context, kind)));
        return warnings;
    }

    private static List<Workload> workloads(PlanContext context, String kind) {
        return context.addresses(kind).stream()
                .map(address -> new Workload(context.observed(address), context.spec(address), context.change(address)))
                .toList();
    }

    /** Returns a warning if the engine's next restart changes its version. */
    static Optional<Diagnostic> packageAhead(Address engine, EngineSpec spec, EngineStatus status) {
        if (!status.needsRestart()) {
            return Optional.empty();
        }
        String restart = "run `skep restart " + engine.label() + "`";
        return Optional.of(EngineWarnings.PACKAGE_AHEAD_OF_ENGINE
                .about(
                        engine,
                        "Docker Engine " + status.binaryVersion() + " is installed on " + engine.label() + ", but "
                                + status.version() + " still runs. The next restart or reboot changes the version.")
                .withHint(
                        spec.allowsVersion(status.binaryVersion())
                                ? "To choose the moment, " + restart + "."
                                : "Set version to the installed one, and apply. An apply brings the configured version"
                                        + " back only if the package source still offers it."));
    }
}

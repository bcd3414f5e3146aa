package io.skep.cli.warning;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.apply.LateCheck;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.warning.ProgressLine;
import io.skep.provision.engine.rules.InstalledVersions;
import io.skep.provision.wireguard.ClearJoins;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives the warnings about engine versions that only an apply can know, as its plan would have given them. A hazard is
 * told before the first step that it concerns, and that step fails if the hazard needs consent.
 */
public final class LateWarnings implements LateCheck.Watch {

    private final Plan plan;
    private final InstalledVersions versions;
    private final ConsentGate gate;
    private final ClearJoins clearJoins;
    private final Set<Optional<String>> toldHints = new HashSet<>();

    /** The versions for which {@link #hazards} were worked out. That takes long in a large fleet, which has few versions. */
    private Set<String> judged = Set.of();

    private List<Diagnostic> hazards = List.of();

    private LateWarnings(Plan plan, InstalledVersions versions, ConsentGate gate, ClearJoins clearJoins) {
        this.clearJoins = clearJoins;
        this.plan = plan;
        this.versions = versions;
        this.gate = gate;
    }

    public static LateCheck check(ConsentGate gate) {
        return (plan, resources, context, refreshed) -> new LateWarnings(
                plan,
                new InstalledVersions(plan, resources, context, refreshed),
                gate,
                new ClearJoins(resources, context));
    }

    @Override
    public boolean accepts(Diagnostic hazard) {
        return gate.obstacles(List.of(hazard), plan).isEmpty();
    }

    @Override
    public void beforeStep(Step step, ApplyContext context) throws InterruptedException {
        clearJoins.check(step, context);
        checkVersions(step, context);
    }

    private synchronized void checkVersions(Step step, ApplyContext context) {
        boolean joins = versions.joins(step.address());
        if (!joins && !InstalledVersions.mayConcern(step.address())) {
            return;
        }
        for (Diagnostic hazard : hazards()) {
            if (!joins && !resources(hazard).contains(step.address().toString())) {
                continue;
            }
            List<Diagnostic> obstacles = gate.obstacles(List.of(hazard), plan);
            if (!obstacles.isEmpty()) {
                throw new UserError(
                        ConsentGate.reason(obstacles) + ", which only the installed engines have shown",
                        NextStep.skep("plan"));
            }
            if (toldHints.add(hazard.hint())) {
                context.report(ProgressLine.warning(hazard));
            }
        }
    }

    @Override
    public List<Diagnostic> warnings() {
        return newAmong(versions.allWarnings());
    }

    private List<Diagnostic> hazards() {
        Set<String> found = versions.found();
        if (!found.equals(judged)) {
            judged = found;
            hazards = newAmong(versions.warningsOfEngines()).stream()
                    .filter(warning -> warning.risk().isHazard())
                    .toList();
        }
        return hazards;
    }

    private List<Diagnostic> newAmong(List<Diagnostic> warnings) {
        return new WarningSelection(plan.acceptances())
                .unaccepted(warnings).stream()
                        .filter(warning -> plan.warnings().stream().noneMatch(told -> covers(told, warning)))
                        .toList();
    }

    /** Each note on versions has a hint of its own. */
    private static boolean covers(Diagnostic told, Diagnostic warning) {
        return told.hint().equals(warning.hint()) && resources(told).containsAll(resources(warning));
    }

    private static List<String> resources(Diagnostic warning) {
        return warning.tag().map(tag -> tag.resources()).orElse(List.of());
    }
}

package io.skep.cli.warning;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.apply.LateCheck;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.warning.ProgressLine;
import io.skep.provision.engine.rules.InstalledVersions;
import io.skep.provision.wireguard.UnencryptedJoinCheck;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Gives the warnings about engine versions that only an apply can know, as its plan would have given them. A hazard is
 * told before the first step that it concerns, and that step fails if the hazard needs consent. Before each step, it
 * also runs the {@link UnencryptedJoinCheck}.
 */
public final class LateWarnings implements LateCheck.Watch {

    private final Plan plan;
    private final InstalledVersions versions;
    private final ConsentGate gate;
    private final UnencryptedJoinCheck joinCheck;
    private final Set<String> told = new HashSet<>();

    /** The versions for which {@link #hazards} were worked out. That takes long in a large fleet, which has few versions. */
    private Set<String> judged = Set.of();

    private List<Diagnostic> hazards = List.of();

    private LateWarnings(Plan plan, InstalledVersions versions, ConsentGate gate, UnencryptedJoinCheck joinCheck) {
        this.joinCheck = joinCheck;
        this.plan = plan;
        this.versions = versions;
        this.gate = gate;
    }

    public static LateCheck check(ConsentGate gate) {
        return (plan, resources, context, refreshed) -> new LateWarnings(
                plan,
                new InstalledVersions(plan, resources, context, refreshed),
                gate,
                new UnencryptedJoinCheck(resources, context));
    }

    @Override
    public boolean accepts(Diagnostic hazard) {
        return gate.obstacles(List.of(hazard), plan).isEmpty();
    }

    @Override
    public void beforeStep(Step step, ApplyContext context) throws InterruptedException {
        joinCheck.check(step, context);
        checkVersions(step, context);
    }

    private synchronized void checkVersions(Step step, ApplyContext context) {
        for (Diagnostic hazard : hazardsConcerning(step.address())) {
            List<Diagnostic> obstacles = gate.obstacles(List.of(hazard), plan);
            if (!obstacles.isEmpty()) {
                throw new UserError(
                        ConsentGate.reason(obstacles) + ", which only the installed engines have shown",
                        NextStep.skep("plan"));
            }
            if (told.add(topicOf(hazard))) {
                context.report(ProgressLine.warning(hazard));
            }
        }
    }

    @Override
    public List<Diagnostic> warnings() {
        return newAmong(versions.allWarnings());
    }

    /** A joining node brings its engine's version into the swarm, so every hazard concerns it. */
    private List<Diagnostic> hazardsConcerning(Address address) {
        if (versions.joins(address)) {
            return hazards();
        } else if (!InstalledVersions.mayConcern(address)) {
            return List.of();
        }
        return hazards().stream()
                .filter(hazard -> resources(hazard).contains(address.toString()))
                .toList();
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
                        .filter(warning -> plan.warnings().stream().noneMatch(shown -> covers(shown, warning)))
                        .toList();
    }

    private static boolean covers(Diagnostic shown, Diagnostic warning) {
        return topicOf(shown).equals(topicOf(warning)) && resources(shown).containsAll(resources(warning));
    }

    /** Tells the warnings about versions apart. They share IDs and their details name hosts, but each has its own hint. */
    private static String topicOf(Diagnostic warning) {
        return warning.hint().orElse("");
    }

    private static List<String> resources(Diagnostic warning) {
        return warning.tag().map(tag -> tag.resources()).orElse(List.of());
    }
}

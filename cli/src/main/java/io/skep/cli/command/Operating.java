package io.skep.cli.command;

import io.skep.cli.ExitCode;
import io.skep.plans.apply.ApplyStory;
import io.skep.plans.apply.Courier;
import io.skep.plans.apply.Outcome;
import io.skep.plans.apply.Reach;
import io.skep.plans.apply.Setting;
import io.skep.plans.apply.Step;
import io.skep.plans.apply.Stop;
import io.skep.plans.apply.Window;
import io.skep.plans.plan.Operation;
import io.skep.plans.plan.Plan;
import io.skep.plans.plan.PlanOptions;
import io.skep.plans.plan.PlanStory;
import io.skep.plans.plan.Planning;
import io.skep.plans.plan.Survey;
import io.skep.plans.plan.SurveyStory;
import io.skep.plans.state.State;
import io.skep.plans.text.Diagnostic;
import io.skep.plans.text.Sources;
import io.skep.plans.topology.Topology;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** An operation on the swarm: looks at it, does steps with lock and journal, and says what came of them. */
final class Operating {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Work work;
    private final Project project;
    private final Instant now;

    Operating(Work work, Project project) {
        this.work = work;
        this.project = project;
        this.now = work.skep().around().pace().now();
    }

    /** When it began. */
    Instant now() {
        return now;
    }

    /** The same as a part of names. */
    String stamp() {
        return STAMP.format(now);
    }

    /** What is recorded; where that is nothing it is said. */
    Optional<State> state() {
        Optional<State> state =
                work.store().load().filter(found -> !found.resources().isEmpty());
        if (state.isEmpty()) {
            say("Nothing is recorded here: no host and no swarm. To make them, type: "
                    + work.skep().typed() + " apply");
        }
        return state;
    }

    Survey survey(State state) throws InterruptedException {
        return new SurveyStory(setting()).tell(state);
    }

    /** What it takes to take down everything of a lost state; where there is no such plan, it is said why. */
    Optional<Plan> destruction(Topology topology, LostState lost) throws InterruptedException {
        Planning planning = new PlanStory(lost.in(setting())).tell(topology, PlanOptions.DESTROY);
        if (planning.plan().isEmpty()) {
            work.report().diagnostics(planning.diagnostics().list(), project.sources());
        }
        return planning.plan();
    }

    /** Does steps one after the other; empty where all are done, else the exit code, and what to type is said. */
    Optional<ExitCode> carriedOut(List<Step> steps, String typed) throws InterruptedException {
        State state = work.store().load().orElseThrow();
        Plan plan = Operation.of(state, steps);
        work.requireKeys(plan);
        return carriedOut(plan, UnaryOperator.identity(), typed);
    }

    /** The same with a plan, for the state that {@code where} puts in place of the topology's. */
    Optional<ExitCode> carriedOut(Plan plan, UnaryOperator<Setting> where, String typed) throws InterruptedException {
        Stop stop = new Stop();
        Interruption interruption = new Interruption(work.report().screen(), stop, Thread.currentThread());
        Outcome outcome;
        try (Signals _ = Signals.during(interruption::signal)) {
            outcome = new ApplyStory(where.apply(work.setting(project.resolving(), interruption)), stop).tell(plan);
        }
        if (outcome.complete()) {
            return Optional.empty();
        }
        ExitCode missed = outcome.missed().map(ExitCode::missed).orElse(ExitCode.PARTIAL);
        if (missed == ExitCode.REFUSED) {
            return Optional.of(missed);
        }
        say("\n" + (outcome.interrupted() ? "Stopped" : "Failed") + ": of the steps, "
                + outcome.done().size() + " done, " + outcome.failed().size() + " failed, "
                + outcome.skipped().size() + " not begun. To go on from there, type:\n  " + typed);
        return Optional.of(outcome.interrupted() ? ExitCode.INTERRUPTED : missed);
    }

    /** The window on what is recorded, without a look at all of it. */
    Window recorded(State state) {
        return reach(state).window();
    }

    /** The way to hosts as they are recorded. */
    Reach reach(State state) {
        return Reach.of(setting(), state);
    }

    Courier courier(Survey survey) {
        return new Courier(setting(), survey.window());
    }

    /** Says something that people and scripts without {@code -json} read. */
    void say(String text) {
        work.report().advice(text);
    }

    void warn(List<Diagnostic> warnings) {
        work.report().diagnostics(warnings.stream().distinct().toList(), Sources.NONE);
    }

    /** Says on the error stream, and to programs, why nothing is done. */
    void refuse(String why) {
        work.report().diagnostics(List.of(Diagnostic.error("Refused", why + ".")), Sources.NONE);
    }

    private Setting setting() {
        return work.setting(project.resolving(), work.report().screen());
    }
}

package io.skep.cli.scenarios.harness;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.view.FindingsView;
import io.skep.cli.view.plan.json.ImpactJson;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The result of one operation of a scenario.
 *
 * @param command present if the operation ran a command line, whose plan only its output shows
 */
public record TrialResult(
        Operation operation,
        Optional<TopologyShape> shape,
        Optional<State> priorState,
        Optional<Plan> plan,
        List<String> planDiagnostics,
        Optional<ApplyResult> applyResult,
        Optional<Throwable> failure,
        List<String> startedSteps,
        Duration duration,
        boolean mustConverge,
        Optional<CommandRun> command) {

    /** Returns the result of an event or a command line. */
    public static TrialResult withoutPlan(
            Operation operation, Optional<State> priorState, Duration duration, Optional<CommandRun> command) {
        return new TrialResult(
                operation,
                Optional.empty(),
                priorState,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                duration,
                false,
                command);
    }

    /** Returns a copy that marks this run as one that must have converged. */
    public TrialResult requiringConvergence() {
        return new TrialResult(
                operation,
                shape,
                priorState,
                plan,
                planDiagnostics,
                applyResult,
                failure,
                startedSteps,
                duration,
                true,
                command);
    }

    /** Returns a copy that claims to be an undisturbed apply of another topology, with the same plan and outcome. */
    public TrialResult asApplyOf(TopologyShape other) {
        return new TrialResult(
                Operation.apply(other),
                Optional.of(other),
                priorState,
                plan,
                planDiagnostics,
                applyResult,
                failure,
                startedSteps,
                duration,
                mustConverge,
                command);
    }

    /** Returns a copy in which the plan was refused, so that nothing was applied. */
    public TrialResult asRefused() {
        return new TrialResult(
                operation,
                shape,
                priorState,
                plan,
                planDiagnostics,
                /* applyResult= */ Optional.empty(),
                failure,
                startedSteps,
                duration,
                mustConverge,
                command);
    }

    /** Returns whether the plan was applied completely. */
    public boolean isComplete() {
        return applyResult.filter(ApplyResult::isComplete).isPresent()
                || command.filter(CommandRun::succeeded).isPresent();
    }

    /** Returns the impact as {@code -json} prints it, or empty if there was neither a plan nor a command line. */
    public Optional<JsonNode> impact() {
        return plan.map(ImpactJson::of).map(TrialResult::parse).or(() -> command.map(CommandRun::impact));
    }

    /** Returns the findings of the read-back as {@code -json} prints them. */
    public Stream<JsonNode> findings() {
        return Stream.concat(
                applyResult.stream()
                        .flatMap(applied -> applied.findings().stream())
                        .map(finding -> parse(FindingsView.json(finding))),
                command.stream()
                        .flatMap(run -> run.messages("read_back"))
                        .flatMap(message -> message.path("findings").valueStream()));
    }

    private static JsonNode parse(JsonWriter.Fields fields) {
        return JsonMapper.shared().readTree(JsonWriter.toJson(fields));
    }
}

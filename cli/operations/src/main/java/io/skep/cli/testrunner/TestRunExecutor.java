package io.skep.cli.testrunner;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.warning.ConsentGate;
import io.skep.cli.warning.NewRisks;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.eval.expression.ExpressionSession;
import io.skep.plans.core.config.eval.expression.Policy;
import io.skep.plans.core.deferral.Deferral;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.hcl.diagnostic.WarningTag;
import io.skep.plans.hcl.syntax.Documents;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.AssertionCheck;
import io.skep.plans.testing.RunEvaluation;
import io.skep.plans.testing.RunVariables;
import io.skep.plans.testing.TestFile;
import io.skep.plans.testing.TestReferenceValidator;
import io.skep.plans.testing.TestRun;
import io.skep.plans.testing.TestRunResult;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.warning.Acceptance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Executes one {@code run} block of a test file: loads the topology, injects the simulated events of its {@code world}
 * block, plans, applies, and evaluates the assertions.
 */
final class TestRunExecutor {

    private final SkepCommand skep;
    private final TestSandbox sandbox;
    private final TestRun run;
    private final RunEvaluation evaluation;
    private final Entries runOutputs;
    private final Function<Plan, Value> planValue;
    private Optional<LoadedTopology> loadedTopology = Optional.empty();
    private Optional<Topology> topology = Optional.empty();
    private Optional<Plan> plan = Optional.empty();
    private Map<Address, Observed> observed = Map.of();

    /**
     * Creates an executor for one run.
     *
     * @param runOutputs the outputs of earlier runs, by run name
     */
    TestRunExecutor(
            SkepCommand skep, TestSandbox sandbox, TestRun run, Entries runOutputs, Function<Plan, Value> planValue) {
        this.skep = skep;
        this.sandbox = sandbox;
        this.run = run;
        this.runOutputs = runOutputs;
        this.planValue = planValue;
        this.evaluation =
                new RunEvaluation(run.expectedFailures(), sandbox.components().blocks());
    }

    /** Returns the topology to use for teardown, or empty if the run ended before loading it. */
    Optional<LoadedTopology> loadedTopology() {
        return loadedTopology;
    }

    /**
     * Executes the run.
     *
     * @param cliVariables variable values from the command line, in order of increasing precedence
     */
    TestRunResult execute(TestFile file, List<VariableInput> cliVariables) throws InterruptedException {
        Diagnostics problems = new Diagnostics();
        List<VariableInput> inputs = new ArrayList<>(cliVariables);
        RunVariables values = new RunVariables(skep.directory(), problems);
        inputs.addAll(values.resolve(file, run, runOutputs));
        sandbox.override(values.overrides(file, run, runOutputs));
        problems.forEach(evaluation::report);
        Optional<State> priorState = sandbox.state();
        Optional<TestSnapshot> snapshot = Optional.empty();
        if (evaluation.canContinue()) {
            try {
                snapshot = runPhases(file, inputs);
            } catch (UserError | StalePlanException e) {
                evaluation.report(Diagnostic.error("Run aborted", String.valueOf(e.getMessage()), run.range()));
            }
        }
        if (evaluation.canContinue()) {
            evaluation.failUnmetExpectations();
        }
        boolean applied = run.applies() && plan.isPresent();
        return new TestRunResult(
                run,
                evaluation.status(),
                evaluation.diagnostics(),
                new Documents(List.of(file.document()))
                        .or(loadedTopology.map(LoadedTopology::sources).orElse(Sources.NONE)),
                plan,
                priorState.map(State::outputs).orElseGet(TreeMap::new),
                applied ? sandbox.state() : Optional.empty(),
                snapshot.map(TestSnapshot::outputs).orElseGet(TreeMap::new));
    }

    /**
     * Loads, plans and applies the topology. Returns the values that are known afterward, or empty if the run ended
     * early.
     */
    private Optional<TestSnapshot> runPhases(TestFile file, List<VariableInput> inputs) throws InterruptedException {
        LoadedTopology loaded = LoadedTopology.read(skep, sandbox.components(), inputs)
                .withValuesOf(sandbox::state, sandbox.components());
        loadedTopology = Optional.of(loaded);
        reportVariableErrors(loaded);
        topology = loaded.topology()
                .map(found -> found.map(new SandboxTopologyAdapter(
                        sandbox.components().types(), sandbox.directory(), skep.directory())::prepare));
        Optional<ExpressionSession> expressions = loaded.reader().expressionSession();
        if (topology.isEmpty() || expressions.isEmpty() || !evaluation.canContinue()) {
            failIfApplyWasSkipped("variable validation");
            return Optional.empty();
        }
        TestReferenceValidator validator =
                new TestReferenceValidator(topology.get(), loaded.reader(), loaded.policies());
        validator.validateExpectations(run.expectedFailures(), evaluation);
        validator.validateOverrides(file, run, evaluation);
        injectEvents(topology.get(), loaded, expressions.get());
        if (!evaluation.canContinue()) {
            return Optional.empty();
        }
        OperationContext context = sandbox.operationContext(loaded.resolver());
        plan = createPlan(context, topology.get(), loaded);
        if (plan.isEmpty()) {
            failIfApplyWasSkipped("planning");
            return Optional.empty();
        }
        if (run.applies()) {
            apply(context, plan.get());
        }
        return Optional.of(evaluateAssertions(
                topology.get(), loaded, loaded.reader().expressionSession().orElseThrow(), plan.get()));
    }

    private void reportVariableErrors(LoadedTopology loaded) {
        List<Diagnostic> otherProblems = new ArrayList<>(loaded.problems());
        boolean anyExpected = false;
        for (Map.Entry<String, List<Diagnostic>> variableErrors :
                loaded.reader().validationErrors().entrySet()) {
            otherProblems.removeAll(variableErrors.getValue());
            boolean expected = evaluation.acceptIfExpected("var." + variableErrors.getKey());
            anyExpected |= expected;
            if (!expected) {
                variableErrors.getValue().forEach(evaluation::report);
            }
        }
        if (!anyExpected) {
            // After an expected validation failure, the other problems are probably caused by the rejected value.
            otherProblems.forEach(evaluation::report);
        }
    }

    /** Fails a run with {@code command = apply} if an expected failure stopped it before anything was applied. */
    private void failIfApplyWasSkipped(String phase) {
        if (run.applies() && evaluation.canContinue()) {
            evaluation.fail(Diagnostic.error(
                            "Expected failure before apply",
                            evaluation.describeMetExpectations() + " failed as expected during " + phase
                                    + ", so nothing was applied.",
                            run.range())
                    .withHint("Set command = plan in this run."));
        }
    }

    private void injectEvents(Topology desired, LoadedTopology loaded, ExpressionSession expressions)
            throws InterruptedException {
        if (run.worldBlock().isPresent()) {
            Diagnostics problems = new Diagnostics();
            ExpressionSession session = TestSnapshot.fromState(desired, loaded.resolver(), sandbox.state())
                    .expressionSession(expressions, runOutputs, sandbox.hostNames(), Optional.empty());
            new InjectedEvents(run.worldBlock().get(), problems).inject(sandbox, session);
            problems.forEach(evaluation::report);
        }
    }

    private Optional<Plan> createPlan(OperationContext context, Topology desired, LoadedTopology loaded)
            throws InterruptedException {
        PlanResult planResult =
                new PlanOperation(context).run(desired, run.options(), refresh -> observed = refresh.observed());
        topology = Optional.of(planResult.topology());
        List<Diagnostic> checkFailures = planResult.plan().stream()
                .flatMap(createdPlan -> createdPlan.metadata().checks().stream())
                .flatMap(check -> check.failures().stream())
                .toList();
        for (Diagnostic problem : planResult.diagnostics()) {
            Optional<Address> failedResource = planResult.failedConditions().entrySet().stream()
                    .filter(entry -> entry.getValue().contains(problem))
                    .map(Map.Entry::getKey)
                    .findFirst();
            // Checks are evaluated again at the end of the run, when more values are known.
            if (failedResource.filter(evaluation::acceptIfExpected).isEmpty() && !checkFailures.contains(problem)) {
                evaluation.report(problem);
            }
        }
        boolean passed = planResult.plan().isEmpty()
                || satisfiesPolicies(planResult.plan().get(), loaded.policies(), planResult.values());
        return planResult.plan().filter(_ -> passed).filter(_ -> hasConsent(planResult, loaded));
    }

    /** A run fails where the command would be refused, unless it expects a resource of that hazard to fail. */
    private boolean hasConsent(PlanResult result, LoadedTopology loaded) {
        Plan created = result.plan().orElseThrow();
        List<Diagnostic> warnings = Stream.concat(loaded.problems().stream(), created.warnings().stream())
                .toList();
        Plan judged = ConsentGate.DEFAULT.recordIn(created.withWarnings(
                new NewRisks(result, loaded.problems(), sandbox::state, /* isStateInClear= */ false).judge(warnings),
                loaded.warningSelection().acceptances()));
        List<Diagnostic> obstacles = ConsentGate.DEFAULT.obstacles(judged.warnings(), judged);
        for (Diagnostic hazard : obstacles) {
            WarningTag tag = hazard.tag().orElseThrow();
            if (tag.resources().stream().map(Address::parse).noneMatch(evaluation::acceptIfExpected)) {
                evaluation.report(Diagnostic.error("Plan refused", ConsentGate.reason(List.of(hazard)) + ".")
                        .withHint("Remove its cause. To take the risk, add the ID to `" + Acceptance.ARGUMENT
                                + "` in the block."));
            }
        }
        return obstacles.isEmpty();
    }

    private boolean satisfiesPolicies(Plan createdPlan, Collection<Policy> policies, UnaryOperator<Value> values) {
        if (policies.isEmpty()) {
            return true;
        }
        Value checked = planValue.apply(createdPlan);
        boolean passed = true;
        for (Policy policy : policies) {
            List<Diagnostic> violations = policy.check(checked, values);
            passed &= violations.stream().noneMatch(Diagnostic::isError);
            if (!violations.isEmpty() && !evaluation.acceptIfExpected("policy." + policy.name())) {
                violations.forEach(evaluation::report);
            }
        }
        return passed;
    }

    private void apply(OperationContext context, Plan createdPlan) throws InterruptedException {
        ApplyResult applyResult = new ApplyOperation(context, new StopSignal()).run(createdPlan);
        for (ApplyResult.Failure failure : applyResult.failed()) {
            if (!evaluation.acceptIfExpected(failure.address())) {
                evaluation.report(Diagnostic.error(
                        "Apply failed", failure.address() + ": " + failure.title() + ": " + failure.error()));
            }
        }
        for (Deferral deferral : createdPlan.omissions().deferred()) {
            if (!evaluation.acceptIfExpected(deferral.address())) {
                evaluation.report(Diagnostic.error(
                        "Change deferred",
                        deferral.address() + " was not changed, because " + deferral.reason() + "."));
            }
        }
    }

    private TestSnapshot evaluateAssertions(
            Topology desired, LoadedTopology loaded, ExpressionSession expressions, Plan createdPlan) {
        TestSnapshot snapshot = run.applies()
                ? TestSnapshot.fromState(desired, loaded.resolver(), sandbox.state())
                : TestSnapshot.fromPlan(desired, loaded.resolver(), sandbox.state(), createdPlan, observed);
        if (run.options().mode() != PlanOptions.Mode.DESTROY) {
            for (Check check : snapshot.checks()) {
                List<Diagnostic> failures = check.failures();
                if (!failures.isEmpty() && !evaluation.acceptIfExpected("check." + check.name())) {
                    failures.forEach(evaluation::fail);
                }
            }
        }
        if (evaluation.canContinue()) {
            AssertionCheck assertions = new AssertionCheck(
                    snapshot.expressionSession(expressions, runOutputs, sandbox.hostNames(), plan.map(planValue)),
                    evaluation,
                    run.applies());
            run.assertions().forEach(assertions::check);
        }
        return snapshot;
    }
}

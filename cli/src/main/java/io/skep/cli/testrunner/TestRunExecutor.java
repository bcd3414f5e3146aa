package io.skep.cli.testrunner;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.context.SkepCommand;
import io.skep.cli.context.SkepVersion;
import io.skep.cli.view.plan.PlanJson;
import io.skep.plans.core.apply.ApplyOperation;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.config.Directives.Check;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.eval.ExpressionSession;
import io.skep.plans.core.config.eval.Policy;
import io.skep.plans.core.plan.CheckResults;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.hcl.syntax.Documents;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Executes one test run: loads the topology, injects the events of the {@code world} block, plans, applies, and
 * evaluates the assertions.
 */
final class TestRunExecutor {

    private final SkepCommand skep;
    private final TestSandbox world;
    private final TestRun run;
    private final RunEvaluation judgement;
    private final Entries earlier;
    private Optional<LoadedTopology> project = Optional.empty();
    private Optional<Topology> topology = Optional.empty();
    private Optional<Plan> plan = Optional.empty();

    /** @param earlier the outputs of earlier runs, by run name */
    TestRunExecutor(SkepCommand skep, TestSandbox world, TestRun run, Entries earlier) {
        this.skep = skep;
        this.world = world;
        this.run = run;
        this.earlier = earlier;
        this.judgement = new RunEvaluation(run.expectations(), world.rooms().blocks());
    }

    /** Returns the topology to use for teardown, or empty if the run ended before loading it. */
    Optional<LoadedTopology> project() {
        return project;
    }

    /**
     * Executes the run.
     *
     * @param typed variable values from the command line, in order of increasing precedence
     */
    TestRunResult play(TestFile file, List<VariableInput> typed) throws InterruptedException {
        Diagnostics problems = new Diagnostics();
        List<VariableInput> given = new ArrayList<>(typed);
        given.addAll(new RunVariables(skep.directory(), problems).of(file, run, earlier));
        problems.forEach(judgement::say);
        Optional<State> before = world.state();
        Optional<TestSnapshot> moment = Optional.empty();
        if (judgement.goesOn()) {
            try {
                moment = moment(given);
            } catch (UserError | StalePlanException failed) {
                judgement.say(Diagnostic.error("Run aborted", String.valueOf(failed.getMessage()), run.place()));
            }
        }
        if (judgement.goesOn()) {
            judgement.close();
        }
        boolean changed = run.applies() && plan.isPresent();
        return new TestRunResult(
                run,
                judgement.verdict(),
                judgement.said(),
                new Documents(List.of(file.document()))
                        .or(project.map(LoadedTopology::sources).orElse(Sources.NONE)),
                plan,
                before.map(State::outputs).orElseGet(TreeMap::new),
                changed ? world.state() : Optional.empty(),
                moment.map(TestSnapshot::outputs).orElseGet(TreeMap::new));
    }

    /** Performs the phases of the run and returns the values known at its end, or empty if it ended early. */
    private Optional<TestSnapshot> moment(List<VariableInput> given) throws InterruptedException {
        LoadedTopology read = LoadedTopology.read(skep, world.rooms(), given);
        project = Optional.of(read);
        variables(read);
        topology = read.topology().map(new TestTopology(world.folder())::ready);
        Optional<ExpressionSession> expressions = read.reader().expressions();
        if (topology.isEmpty() || expressions.isEmpty() || !judgement.goesOn()) {
            stopped("variable validation");
            return Optional.empty();
        }
        new TestReferenceValidator(topology.get(), read.reader(), read.policies()).check(run.expectations(), judgement);
        happen(topology.get(), read, expressions.get());
        if (!judgement.goesOn()) {
            return Optional.empty();
        }
        OperationContext setting = world.setting(read.resolving());
        plan = plan(setting, topology.get(), read);
        if (plan.isEmpty()) {
            stopped("planning");
            return Optional.empty();
        }
        if (run.applies()) {
            apply(setting, plan.get());
        }
        return Optional.of(judged(topology.get(), read, expressions.get(), plan.get()));
    }

    private void variables(LoadedTopology read) {
        List<Diagnostic> others = new ArrayList<>(read.problems());
        boolean met = false;
        for (Map.Entry<String, List<Diagnostic>> refused :
                read.reader().refusals().entrySet()) {
            others.removeAll(refused.getValue());
            boolean expected = judgement.expected("var." + refused.getKey());
            met |= expected;
            if (!expected) {
                refused.getValue().forEach(judgement::say);
            }
        }
        if (!met) {
            // After an expected validation failure, the other problems are probably caused by the rejected value.
            others.forEach(judgement::say);
        }
    }

    /** Fails an apply run if an expected failure stopped it before it could apply. */
    private void stopped(String where) {
        if (run.applies() && judgement.goesOn()) {
            judgement.fail(Diagnostic.error(
                            "Expected failure before apply",
                            judgement.met() + " failed as expected during " + where + ", so nothing was applied.",
                            run.place())
                    .withHint("Set command = plan in this run."));
        }
    }

    private void happen(Topology read, LoadedTopology from, ExpressionSession expressions) throws InterruptedException {
        if (run.world().isPresent()) {
            Diagnostics problems = new Diagnostics();
            ExpressionSession now = TestSnapshot.recorded(read, from.resolving(), world.state())
                    .expressions(expressions, earlier, world.hosts(), Optional.empty());
            new InjectedEvents(run.world().get(), problems).happen(world, now);
            problems.forEach(judgement::say);
        }
    }

    private Optional<Plan> plan(OperationContext setting, Topology wanted, LoadedTopology read) throws InterruptedException {
        PlanResult planning = new PlanOperation(setting).tell(wanted, run.options());
        List<Diagnostic> checks = planning.plan().stream()
                .flatMap(made -> made.terms().checks().stream())
                .flatMap(check -> CheckResults.failures(check).stream())
                .toList();
        for (Diagnostic problem : planning.diagnostics()) {
            Optional<Address> refused = planning.refusals().entrySet().stream()
                    .filter(each -> each.getValue().contains(problem))
                    .map(Map.Entry::getKey)
                    .findFirst();
            // Checks are evaluated again at the end of the run, when more values are known.
            if (refused.filter(judgement::expected).isEmpty() && !checks.contains(problem)) {
                judgement.say(problem);
            }
        }
        boolean kept =
                planning.plan().isEmpty() || keepsPolicies(planning.plan().get(), read.policies());
        return planning.plan().filter(_ -> kept);
    }

    private boolean keepsPolicies(Plan made, Collection<Policy> policies) {
        if (policies.isEmpty()) {
            return true;
        }
        Value seen = JsonDecoder.value(new PlanJson(SkepVersion.NUMBER).plan(made, Optional.empty()));
        boolean kept = true;
        for (Policy policy : policies) {
            List<Diagnostic> said = policy.judge(seen);
            kept &= said.stream().noneMatch(each -> each.severity() == Severity.ERROR);
            if (!said.isEmpty() && !judgement.expected("policy." + policy.name())) {
                said.forEach(judgement::say);
            }
        }
        return kept;
    }

    private void apply(OperationContext setting, Plan made) throws InterruptedException {
        ApplyResult outcome = new ApplyOperation(setting, new StopSignal()).tell(made);
        for (ApplyResult.Failure failure : outcome.failed()) {
            if (!judgement.expected(failure.address())) {
                judgement.say(Diagnostic.error(
                        "Apply failed", failure.address() + ": " + failure.title() + ": " + failure.error()));
            }
        }
    }

    private TestSnapshot judged(Topology read, LoadedTopology from, ExpressionSession expressions, Plan made) {
        TestSnapshot moment = run.applies()
                ? TestSnapshot.recorded(read, from.resolving(), world.state())
                : TestSnapshot.planned(read, from.resolving(), world.state(), made);
        if (run.options().mode() != PlanOptions.Mode.DESTROY) {
            for (Check check : moment.checks()) {
                List<Diagnostic> failures = CheckResults.failures(check);
                if (!failures.isEmpty() && !judgement.expected("check." + check.name())) {
                    failures.forEach(judgement::fail);
                }
            }
        }
        if (judgement.goesOn()) {
            AssertionCheck assertions = new AssertionCheck(
                    moment.expressions(expressions, earlier, world.hosts(), plan), judgement, run.applies());
            run.asserts().forEach(assertions::check);
        }
        return moment;
    }
}

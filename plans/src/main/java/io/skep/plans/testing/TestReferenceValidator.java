package io.skep.plans.testing;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.expression.Policy;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestRun.Expectation;
import io.skep.plans.warning.TopologyWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that the names used in test files are declared in the topology. */
public final class TestReferenceValidator {

    private static final Set<String> NON_RESOURCE_PREFIXES = Set.of("var", "check", "policy");

    private final TopologyReader reader;
    private final List<Policy> policies;
    private final Topology topology;

    public TestReferenceValidator(Topology topology, TopologyReader reader, List<Policy> policies) {
        this.reader = reader;
        this.policies = policies;
        this.topology = topology;
    }

    /**
     * Returns an error for each undeclared name in a file. Resource addresses are not checked here, because they can
     * depend on the variables of a run.
     */
    List<Diagnostic> validate(TestFile file) {
        List<Diagnostic> errors = new ArrayList<>();
        Collection<String> variables = variableNames();
        Stream.concat(file.variables().stream(), file.runs().stream().flatMap(run -> run.variables().stream()))
                .filter(reference -> !variables.contains(reference.name()))
                .forEach(reference -> errors.add(unknownVariable(reference, variables)));
        for (TestRun run : file.runs()) {
            run.expectedFailures().stream()
                    .filter(reference ->
                            NON_RESOURCE_PREFIXES.contains(reference.text().split("\\.", 2)[0]))
                    .filter(reference -> !declaredNames().contains(reference.text()))
                    .forEach(reference -> errors.add(unknownName(reference)));
        }
        return errors;
    }

    /** Reports each entry of {@code expect_failures} that the topology does not declare. */
    public void validateExpectations(Collection<Expectation> expectations, RunEvaluation evaluation) {
        SortedSet<String> declared = declaredNames();
        for (Expectation expectation : expectations) {
            // If the topology was not fully evaluated, resources may be missing from it, so no name
            // is rejected.
            boolean isDeclared = declared.contains(expectation.text())
                    || !topology.evaluation().isComplete()
                    || topology.resources().keySet().stream()
                            .anyMatch(address -> evaluation.refersTo(expectation, address));
            if (!isDeclared) {
                evaluation.report(unknownName(expectation));
            }
        }
    }

    /**
     * Warns about each override whose target is not in the run's topology. This is not an error,
     * because the target may be missing on purpose: the run's variables may set its {@code count}
     * to 0.
     */
    public void validateOverrides(TestFile file, TestRun run, RunEvaluation evaluation) {
        Set<Address> declared = topology.resources().keySet();
        Stream.concat(file.overrides().stream(), run.overrides().stream())
                .filter(override ->
                        topology.evaluation().isComplete() && declared.stream().noneMatch(override.target()::includes))
                .forEach(override -> evaluation.report(TopologyWarnings.TEST_OVERRIDE_UNUSED.insteadOf(Diagnostic.error(
                                "Override has no effect",
                                "The topology of this run has no " + override.target() + ".",
                                override.range())
                        .suggesting(
                                override.target().toString(),
                                declared.stream().map(Address::toString).toList()))));
    }

    private Collection<String> variableNames() {
        return reader.expressionSession()
                .map(expressions -> expressions.members("var"))
                .orElse(List.of());
    }

    private SortedSet<String> declaredNames() {
        TreeSet<String> declared = new TreeSet<>();
        variableNames().forEach(name -> declared.add("var." + name));
        topology.directives().checks().forEach(check -> declared.add("check." + check.name()));
        policies.stream().map(Policy::name).forEach(name -> declared.add("policy." + name));
        return declared;
    }

    private Diagnostic unknownName(Expectation expectation) {
        SortedSet<String> names = declaredNames();
        topology.resources()
                .keySet()
                .forEach(address -> names.add(address.block().toString()));
        return Diagnostic.error(
                        "Unknown name in expect_failures",
                        "The topology does not declare " + expectation.text()
                                + ". expect_failures can only list variables, checks, policies and resources.",
                        expectation.range())
                .suggesting(expectation.text(), names);
    }

    private static Diagnostic unknownVariable(AttributeSyntax attribute, Collection<String> variables) {
        return Diagnostic.error(
                        "Unknown variable",
                        "There is no variable named \"" + attribute.name() + "\".",
                        attribute.nameRange())
                .suggesting(attribute.name(), variables);
    }
}

package io.skep.cli.testrunner;

import io.skep.cli.testrunner.TestRun.Expectation;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.Policy;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that the names used in test files are declared in the topology. */
public final class TestReferenceValidator {

    private static final Set<String> WITHOUT_INSTANCES = Set.of("var", "check", "policy");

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
    List<Diagnostic> wrongIn(TestFile file) {
        List<Diagnostic> wrong = new ArrayList<>();
        Collection<String> variables = variables();
        Stream.concat(file.variables().stream(), file.runs().stream().flatMap(run -> run.variables().stream()))
                .filter(each -> !variables.contains(each.name()))
                .forEach(each -> wrong.add(unknownVariable(each, variables)));
        for (TestRun run : file.runs()) {
            run.expectations().stream()
                    .filter(each -> WITHOUT_INSTANCES.contains(each.text().split("\\.", 2)[0]))
                    .filter(each -> !known().contains(each.text()))
                    .forEach(each -> wrong.add(unknown(each)));
        }
        return wrong;
    }

    /** Reports each entry of {@code expect_failures} that the topology does not declare. */
    public void check(Collection<Expectation> expectations, RunEvaluation judgement) {
        SortedSet<String> known = known();
        for (Expectation each : expectations) {
            boolean there = known.contains(each.text())
                    || topology.resources().keySet().stream().anyMatch(address -> judgement.stands(each, address));
            if (!there) {
                judgement.say(unknown(each));
            }
        }
    }

    private Collection<String> variables() {
        return reader.expressions()
                .map(expressions -> expressions.members("var"))
                .orElse(List.of());
    }

    private SortedSet<String> known() {
        TreeSet<String> known = new TreeSet<>();
        variables().forEach(name -> known.add("var." + name));
        topology.directions().checks().forEach(check -> known.add("check." + check.name()));
        policies.stream().map(Policy::name).forEach(name -> known.add("policy." + name));
        return known;
    }

    private Diagnostic unknown(Expectation expectation) {
        SortedSet<String> names = known();
        topology.resources()
                .keySet()
                .forEach(address -> names.add(address.block().toString()));
        return hinted(
                "Unknown name in expect_failures",
                "The topology does not declare " + expectation.text() + ". expect_failures can only list variables, checks, policies and resources.",
                expectation.place(),
                expectation.text(),
                names);
    }

    private static Diagnostic unknownVariable(AttributeSyntax attribute, Collection<String> variables) {
        return hinted(
                "Unknown variable",
                "There is no variable named \"" + attribute.name() + "\".",
                attribute.nameRange(),
                attribute.name(),
                variables);
    }

    private static Diagnostic hinted(
            String summary, String detail, SourceRange place, String word, Collection<String> known) {
        Diagnostic diagnostic = Diagnostic.error(summary, detail, place);
        return NameSuggester.hint(word, known).map(diagnostic::withHint).orElse(diagnostic);
    }
}

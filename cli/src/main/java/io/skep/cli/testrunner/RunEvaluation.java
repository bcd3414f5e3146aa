package io.skep.cli.testrunner;

import io.skep.cli.testrunner.TestRun.Expectation;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the diagnostics of a test run, matches failures against {@code expect_failures}, and determines the status
 * of the run.
 */
public final class RunEvaluation {

    private final List<Expectation> expectations;
    private final Collection<BlockType> types;
    private final Set<Expectation> met = new LinkedHashSet<>();
    private final List<Diagnostic> said = new ArrayList<>();
    private TestStatus verdict = TestStatus.PASS;

    /** @param types the block types, which define the kinds of resources that one address covers */
    public RunEvaluation(List<Expectation> expectations, Collection<BlockType> types) {
        this.expectations = expectations;
        this.types = types;
    }

    public TestStatus verdict() {
        return verdict;
    }

    public List<Diagnostic> said() {
        return said;
    }

    /** Returns whether the run can continue, which is true until an error occurs. */
    public boolean goesOn() {
        return verdict != TestStatus.ERROR;
    }

    /** Returns the expected failures that have occurred, as written in the test and separated by commas. */
    public String met() {
        return met.stream().map(Expectation::text).collect(Collectors.joining(", "));
    }

    /** Adds a diagnostic that no expectation covers. An error ends the run. */
    public void say(Diagnostic diagnostic) {
        said.add(diagnostic);
        if (diagnostic.severity() == Severity.ERROR) {
            verdict = verdict.and(TestStatus.ERROR);
        }
    }

    /** Adds a test failure. The run continues. */
    public void fail(Diagnostic diagnostic) {
        said.add(new Diagnostic(
                Severity.ERROR,
                diagnostic.summary(),
                diagnostic.detail(),
                diagnostic.subjectOrNull(),
                diagnostic.values(),
                diagnostic.hintOrNull()));
        verdict = verdict.and(TestStatus.FAIL);
    }

    /**
     * Returns whether the named object, such as {@code check.odd}, is expected to fail. If so, marks the expectation as
     * met.
     */
    public boolean expected(String name) {
        return meet(expectations.stream().filter(each -> each.text().equals(name)));
    }

    /**
     * Returns whether the resource is expected to fail. If so, marks the expectation as met. An expectation may name
     * the resource, its block, or the host that it belongs to.
     */
    public boolean expected(Address failed) {
        return meet(expectations.stream().filter(each -> stands(each, failed)));
    }

    private boolean meet(Stream<Expectation> found) {
        List<Expectation> all = found.toList();
        met.addAll(all);
        return !all.isEmpty();
    }

    /** Returns whether an expectation refers to the resource. */
    boolean stands(Expectation expectation, Address resource) {
        return address(expectation)
                .filter(named -> kinds(named.kind())
                        .map(named::as)
                        .anyMatch(each -> each.equals(resource) || each.equals(resource.block())))
                .isPresent();
    }

    private Stream<String> kinds(String word) {
        return Stream.concat(
                Stream.of(word),
                types.stream().filter(type -> type.name().equals(word)).flatMap(type -> type.kinds().stream()));
    }

    private static Optional<Address> address(Expectation expectation) {
        try {
            return Optional.of(Address.parse(expectation.text()));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // TestReferenceValidator reports invalid names.
        }
    }

    /** Fails the run for each expected failure that did not occur. */
    public void close() {
        expectations.stream()
                .filter(each -> !met.contains(each))
                .forEach(each -> fail(Diagnostic.error(
                        "Missing expected failure",
                        each.text() + " was expected to fail in this run, but it did not report an error.",
                        each.place())));
    }
}

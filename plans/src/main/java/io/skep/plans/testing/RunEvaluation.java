package io.skep.plans.testing;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.TestRun.Expectation;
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
    private final Set<Expectation> metExpectations = new LinkedHashSet<>();
    private final List<Diagnostic> diagnostics = new ArrayList<>();
    private TestStatus status = TestStatus.PASS;

    /**
     * Creates the evaluation of one run.
     *
     * @param types the block types, which define the kinds of resources that each block declares
     */
    public RunEvaluation(List<Expectation> expectations, Collection<BlockType> types) {
        this.expectations = expectations;
        this.types = types;
    }

    public TestStatus status() {
        return status;
    }

    public List<Diagnostic> diagnostics() {
        return diagnostics;
    }

    /** Returns whether the run can continue, which is true until an error occurs. */
    public boolean canContinue() {
        return status != TestStatus.ERROR;
    }

    /** Returns the expected failures that have occurred, as written in the test and separated by commas. */
    public String describeMetExpectations() {
        return metExpectations.stream().map(Expectation::text).collect(Collectors.joining(", "));
    }

    /** Adds a diagnostic that no expectation covers. An error ends the run. */
    public void report(Diagnostic diagnostic) {
        diagnostics.add(diagnostic);
        if (diagnostic.isError()) {
            status = status.worst(TestStatus.ERROR);
        }
    }

    /** Adds a test failure. The run continues. */
    public void fail(Diagnostic diagnostic) {
        diagnostics.add(diagnostic.asError());
        status = status.worst(TestStatus.FAIL);
    }

    /**
     * Returns whether the named object, such as {@code check.health}, is expected to fail. If so, marks the expectation
     * as met.
     */
    public boolean acceptIfExpected(String name) {
        return markMet(
                expectations.stream().filter(expectation -> expectation.text().equals(name)));
    }

    /**
     * Returns whether the resource is expected to fail. If so, marks the expectation as met. An expectation may name
     * the resource, its block, or the host that it belongs to.
     */
    public boolean acceptIfExpected(Address failed) {
        return markMet(expectations.stream().filter(expectation -> refersTo(expectation, failed)));
    }

    private boolean markMet(Stream<Expectation> matching) {
        List<Expectation> matched = matching.toList();
        metExpectations.addAll(matched);
        return !matched.isEmpty();
    }

    /** Returns whether an expectation refers to the resource. */
    boolean refersTo(Expectation expectation, Address resource) {
        return parseAddress(expectation.text())
                .filter(address -> kindsOf(address.kind())
                        .map(address::as)
                        .anyMatch(candidate -> candidate.equals(resource) || candidate.equals(resource.block())))
                .isPresent();
    }

    /** Returns the kinds of resources that a block declares, such as a host's engine and node. */
    private Stream<String> kindsOf(String blockType) {
        return Stream.concat(
                Stream.of(blockType),
                types.stream().filter(type -> type.name().equals(blockType)).flatMap(type -> type.kinds().stream()));
    }

    static Optional<Address> parseAddress(String text) {
        try {
            return Optional.of(Address.parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // TestReferenceValidator reports invalid names.
        }
    }

    /** Fails the run for each expected failure that did not occur. */
    public void failUnmetExpectations() {
        expectations.stream()
                .filter(expectation -> !metExpectations.contains(expectation))
                .forEach(expectation -> fail(Diagnostic.error(
                        "Missing expected failure",
                        expectation.text() + " was expected to fail in this run, but it did not report an error.",
                        expectation.range())));
    }
}

package io.skep.plans.hcl.diagnostic;

import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Collects the errors and warnings from one load of the user's files, in the order they are found. It is passed to
 * every parser and evaluator, which add to it and continue as far as they can. Not thread-safe.
 */
public final class Diagnostics implements Iterable<Diagnostic> {
    private final List<Diagnostic> diagnostics = new ArrayList<>();

    public void add(Diagnostic diagnostic) {
        diagnostics.add(diagnostic);
    }

    /** Adds an error at a source range. */
    public void error(String summary, String detail, SourceRange subject) {
        add(Diagnostic.error(summary, detail, subject));
    }

    /** Adds all diagnostics of another collector. */
    public void addAll(Diagnostics others) {
        diagnostics.addAll(others.diagnostics);
    }

    /** Adds all diagnostics of another collector, sorted by their position in the file. */
    public void addInSourceOrder(Diagnostics others) {
        others.diagnostics.stream()
                .sorted((left, right) -> startOf(left).compareTo(startOf(right)))
                .forEach(diagnostics::add);
    }

    private static SourcePosition startOf(Diagnostic diagnostic) {
        return diagnostic.subject().map(SourceRange::start).orElse(SourcePosition.START);
    }

    /** Returns whether at least one diagnostic is an error rather than a warning. */
    public boolean hasErrors() {
        return !diagnostics.isEmpty() && diagnostics.stream().anyMatch(Diagnostic::isError);
    }

    /** Returns a copy of the diagnostics collected so far, in the order they were added. */
    public List<Diagnostic> list() {
        return List.copyOf(diagnostics);
    }

    @Override
    public Iterator<Diagnostic> iterator() {
        return list().iterator();
    }
}

package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * A value that is computed once, on first use, such as a variable, a local value or the instances of a block. Detects
 * circular references.
 */
public final class Lazy<T> {

    private final String title;
    private final SourceRange place;
    private final EvaluationState evaluation;
    private final Supplier<Optional<T>> computation;
    private boolean begun;
    private boolean done;
    private Optional<T> result = Optional.empty();
    private SortedSet<Address> needs = Collections.emptySortedSet();

    /**
     * Creates a value that is not computed yet.
     *
     * @param title its name in messages, such as {@code local.workers}
     * @param computation returns the result, or reports an error and returns empty
     */
    public Lazy(String title, SourceRange place, EvaluationState evaluation, Supplier<Optional<T>> computation) {
        this.title = title;
        this.place = place;
        this.evaluation = evaluation;
        this.computation = computation;
    }

    String title() {
        return title;
    }

    SourceRange place() {
        return place;
    }

    /** Returns the result. If there is none, throws a failure whose diagnostics have already been reported. */
    public T get() {
        return computed().orElseThrow(EvaluationFailure::reported);
    }

    /** Returns the result. Reports errors and returns empty if there is none. */
    public Optional<T> find() {
        try {
            return computed();
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(evaluation::report);
            return Optional.empty();
        }
    }

    /** Returns the resources that the computation referenced. */
    public SortedSet<Address> needs() {
        return needs;
    }

    private Optional<T> computed() {
        if (!done) {
            if (begun) {
                throw evaluation.circular(this);
            }
            begun = true;
            evaluation.begin(this);
            try {
                result = computation.get();
            } catch (EvaluationFailure failure) {
                failure.diagnostics().forEach(evaluation::report);
            } finally {
                needs = evaluation.end();
                done = true;
            }
        }
        return result;
    }
}

package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/** Something that is computed when it is first asked for: a variable, a local value, the instances of a block. */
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
     * @param title in messages: {@code local.workers}
     * @param computation gives the result, or reports why there is none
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

    /** The result; fails with an already reported failure where there is none. */
    public T get() {
        return computed().orElseThrow(EvaluationFailure::reported);
    }

    /** The result; empty where there is none, which is then reported. */
    public Optional<T> find() {
        try {
            return computed();
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(evaluation::report);
            return Optional.empty();
        }
    }

    /** The resources that were referred to while it was computed. */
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

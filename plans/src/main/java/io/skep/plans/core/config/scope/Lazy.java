package io.skep.plans.core.config.scope;

import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Supplier;

/**
 * A value that is computed once, on first use, such as a variable, a local value or the instances of a block. Detects circular references. If the computation is {@link Unresolved}, so is each use.
 */
public final class Lazy<T> {

    private final String title;
    private final SourceRange range;
    private final EvaluationState evaluation;
    private final Supplier<Optional<T>> computation;
    private boolean started;
    private boolean done;
    private boolean unresolved;
    private Optional<T> result = Optional.empty();
    private SortedSet<Address> dependencies = Collections.emptySortedSet();

    /**
     * Creates a value that is not computed yet.
     *
     * @param title its name in messages, such as {@code local.workers}
     * @param computation returns the result, or reports an error and returns empty
     */
    public Lazy(String title, SourceRange range, EvaluationState evaluation, Supplier<Optional<T>> computation) {
        this.title = title;
        this.range = range;
        this.evaluation = evaluation;
        this.computation = computation;
    }

    String title() {
        return title;
    }

    SourceRange range() {
        return range;
    }

    /** Returns the result. If there is none, throws a failure whose diagnostics have already been reported. */
    public T get() {
        return computeOnce().orElseThrow(EvaluationFailure::alreadyReported);
    }

    /** Returns the result. Reports errors and returns empty if there is none. */
    public Optional<T> find() {
        try {
            return computeOnce();
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(evaluation::report);
            return Optional.empty();
        }
    }

    /** Returns the resources that the computation referenced. */
    public SortedSet<Address> dependencies() {
        return dependencies;
    }

    private Optional<T> computeOnce() {
        if (!done) {
            if (started) {
                throw evaluation.reportCycle(this);
            }
            started = true;
            evaluation.begin(this);
            try {
                result = computation.get();
            } catch (EvaluationFailure failure) {
                unresolved = evaluation.tolerates(failure);
                if (!unresolved) {
                    failure.diagnostics().forEach(evaluation::report);
                }
            } catch (Unresolved _) {
                unresolved = true;
            } finally {
                dependencies = evaluation.end();
                done = true;
            }
        }
        if (unresolved) {
            throw new Unresolved();
        }
        return result;
    }
}

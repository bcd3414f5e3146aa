package io.skep.plans.failure;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The base of the unchecked failures that carry next steps. It is public because a multi-catch of two of them refers to it. */
public abstract class AdvisedException extends RuntimeException implements Advised {
    private static final long serialVersionUID = 1L;

    private final transient List<NextStep> nextSteps;

    AdvisedException(String message, @Nullable Throwable cause, List<NextStep> nextSteps) {
        super(message, cause);
        this.nextSteps = List.copyOf(nextSteps);
    }

    @Override
    public List<NextStep> nextSteps() {
        return nextSteps;
    }
}

package io.skep.provision.doctor;

import io.skep.plans.failure.NextStep;
import io.skep.provision.engine.step.EngineProblem;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An error or warning from a host check.
 *
 * @param fatal true if the problem prevents a swarm from working, false for a warning
 * @param check the name of the check, such as {@code disk}, as {@code docs/guides/doctor.md} lists them
 * @param host the display name of the affected host; empty if the finding is not about a single host
 * @param message a description of the problem
 * @param nextSteps how to fix the problem, in order
 */
public record Finding(boolean fatal, String check, String host, String message, List<NextStep> nextSteps) {

    /** Creates a finding that no command fixes. The remedy has no final period. */
    public Finding(boolean fatal, String check, String host, String message, String remedy) {
        this(fatal, check, host, message, List.of(new NextStep.Manual(remedy + ".")));
    }

    static Finding error(String check, String host, String message, String remedy) {
        return new Finding(true, check, host, message, remedy);
    }

    static Finding warning(String check, String host, String message, String remedy) {
        return new Finding(false, check, host, message, remedy);
    }

    /** Returns the instructions among the next steps, without a final period. */
    public String remedy() {
        return nextSteps.stream()
                .flatMap(step ->
                        step instanceof NextStep.Manual(String instruction) ? Stream.of(instruction) : Stream.empty())
                .collect(Collectors.joining(" "))
                .replaceFirst("\\.$", "");
    }

    /** Converts a problem with an engine's version or settings to a finding. */
    public static Finding of(EngineProblem problem) {
        return new Finding(problem.fatal(), "engine", problem.host(), problem.description(), problem.remedy());
    }

    /** Returns this finding downgraded to a warning. */
    Finding asWarning() {
        return new Finding(false, check, host, message, nextSteps);
    }
}

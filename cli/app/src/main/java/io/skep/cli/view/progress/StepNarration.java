package io.skep.cli.view.progress;

import io.skep.cli.terminal.TextSanitizer;
import io.skep.plans.core.model.StateOnlyStep;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.resource.Kinds;
import io.skep.plans.warning.ProgressLine;
import io.skep.swarm.cluster.AbandonSwarm;
import io.skep.swarm.cluster.DissolveSwarm;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides which steps and notes are news to a person, and what a step is called. JSON output has them all. Not thread-safe. */
final class StepNarration {
    private static final Set<String> STORED_IN_SWARM = Set.of(Kinds.SERVICE, Kinds.NETWORK, Kinds.SECRET, Kinds.CONFIG);

    private record Remark(ProgressSubject subject, ProgressLine line) {}

    private final IdentityHashMap<Step, String> titles = new IdentityHashMap<>();
    private final Map<Remark, String> firstStepOfRemark = new HashMap<>();
    private final Set<ProgressLine> remarksOfReads = new HashSet<>();
    private boolean swarmHasEnded;

    /** Returns the line without control characters. A note or a warning keeps all of its text, and an activity only its last line. */
    static ProgressLine sanitized(ProgressLine line) {
        return line.withText(
                line.isLasting()
                        ? TextSanitizer.allLines(line.text()).replace('\n', ' ').strip()
                        : TextSanitizer.lastLine(line.text()));
    }

    void track(Event event) {
        if (event instanceof Event.StepsPlanned plan) {
            swarmHasEnded = false;
            firstStepOfRemark.clear();
            plan.steps().forEach(upcoming -> titles.put(upcoming.step(), upcoming.title()));
        } else if (event instanceof Event.StepCompleted completed && completed.step() instanceof AbandonSwarm) {
            swarmHasEnded = true;
        }
    }

    /** Returns false for a step that only updates the state, as for a service that has gone with its swarm. Its failure is shown. */
    boolean isShown(Step step) {
        boolean wentWithSwarm = swarmHasEnded
                && (step instanceof DissolveSwarm
                        || STORED_IN_SWARM.contains(step.address().kind()));
        return !wentWithSwarm && !(step instanceof StateOnlyStep);
    }

    String title(Step step) {
        return StepMessages.withoutAddress(titles.getOrDefault(step, step.title()), step);
    }

    /** Returns a note or a warning, unless an earlier step has said it of the same subject. One step may repeat itself, as in a log. */
    Optional<ProgressLine> takeRemark(Event.StepProgress event) {
        ProgressLine line = sanitized(event.line());
        if (!line.isLasting()) {
            return Optional.empty();
        }
        String firstStep =
                firstStepOfRemark.computeIfAbsent(new Remark(ProgressSubject.of(event.step()), line), _ -> event.id());
        return firstStep.equals(event.id()) ? Optional.of(line) : Optional.empty();
    }

    /** Returns a read's line, unless it repeats a note or a warning. An apply reads the same things up to three times. */
    Optional<String> takeRemark(Event.ReadProgress event) {
        return !event.line().isLasting() || remarksOfReads.add(event.line())
                ? Optional.of(event.line().labeledText())
                : Optional.empty();
    }
}

package io.skep.cli.view.progress;

import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.text.Wording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks the running steps and refreshes from their events. Not thread-safe: the display that owns it must synchronize
 * access.
 */
final class RunningSteps {

    /**
     * A running step.
     *
     * @param lastOutput the last line that the step logged, initially empty
     */
    record RunningStep(Step step, Instant startedAt, Instant lastShownAt, String lastOutput) {
        RunningStep withOutput(String line) {
            return new RunningStep(step, startedAt, lastShownAt, line);
        }

        RunningStep withShownAt(Instant now) {
            return new RunningStep(step, startedAt, now, lastOutput);
        }
    }

    private final Map<String, RunningStep> steps = new LinkedHashMap<>();
    private int refreshesStarted;
    private int refreshesFinished;
    private Optional<Instant> refreshStartedAt = Optional.empty();

    void track(Event event, Instant now) {
        switch (event) {
            case Event.RefreshStarted _ -> {
                refreshStartedAt = refreshStartedAt.or(() -> Optional.of(now));
                refreshesStarted++;
            }
            case Event.RefreshFinished _ -> refreshesFinished++;
            case Event.StepStarted(String id, Step step) -> steps.put(id, new RunningStep(step, now, now, ""));
            case Event.StepProgress(String id, Step _, String line) ->
                steps.computeIfPresent(id, (_, running) -> running.withOutput(TextSanitizer.lastLine(line)));
            case Event.StepCompleted(String id, Step _, Duration _) -> steps.remove(id);
            case Event.StepFailed(String id, Step _, String _, Duration _) -> steps.remove(id);
            case Event.ChangeCompleted _, Event.ReadProgress _, Event.Stopping _ -> {}
        }
    }

    /** Returns the running steps, oldest first. */
    List<RunningStep> steps() {
        return new ArrayList<>(steps.values());
    }

    /** Returns the steps that have not been shown for the given interval, and marks them as shown. */
    List<RunningStep> takeOverdue(Duration interval, Instant now) {
        List<RunningStep> overdue = new ArrayList<>();
        steps.replaceAll((_, running) -> {
            if (Duration.between(running.lastShownAt(), now).compareTo(interval) < 0) {
                return running;
            }
            overdue.add(running);
            return running.withShownAt(now);
        });
        return overdue;
    }

    boolean isRefreshing() {
        return refreshesStarted > refreshesFinished;
    }

    /** Returns the progress of a running refresh, such as {@code Refreshing 11 resources, 4 done [3s]}. */
    String refreshProgress(Instant now) {
        return "Refreshing " + Wording.count(refreshesStarted, "resource") + ", " + refreshesFinished + " done ["
                + DurationFormat.elapsed(refreshDuration(now)) + "]";
    }

    /**
     * Returns the summary of a finished refresh, such as {@code Refreshed 11 resources in 1.2s.}, and resets the
     * counters. Returns empty if nothing was refreshed or the refresh is still running.
     */
    Optional<String> takeRefreshSummary(Instant now) {
        if (refreshesFinished == 0 || isRefreshing()) {
            return Optional.empty();
        }
        String line = "Refreshed " + Wording.count(refreshesFinished, "resource") + " in "
                + DurationFormat.total(refreshDuration(now)) + ".";
        refreshesStarted = 0;
        refreshesFinished = 0;
        refreshStartedAt = Optional.empty();
        return Optional.of(line);
    }

    private Duration refreshDuration(Instant now) {
        return refreshStartedAt.map(since -> Duration.between(since, now)).orElse(Duration.ZERO);
    }
}

package io.skep.cli.view.progress;

import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.warning.ProgressLine;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
    /** A plan may read a resource in several rounds. */
    private final Set<Address> existingResources = new HashSet<>();

    private Duration refreshShownAfter = Duration.ZERO;
    private Event.ApplyPhase phase = Event.ApplyPhase.IDLE;
    private Optional<Instant> refreshStartedAt = Optional.empty();

    void track(Event event, Instant now) {
        switch (event) {
            case Event.RefreshStarted _ -> {
                refreshStartedAt = refreshStartedAt.or(() -> Optional.of(now));
                refreshesStarted++;
            }
            case Event.RefreshFinished finished -> {
                refreshesFinished++;
                if (!finished.isNew()) {
                    existingResources.add(finished.address());
                }
            }
            case Event.PhaseEntered entered -> {
                resetRefresh();
                phase = entered.phase();
                if (phase == Event.ApplyPhase.READ_BACK) {
                    refreshStartedAt = Optional.of(now);
                }
            }
            case Event.StepStarted(String id, Step step) -> steps.put(id, new RunningStep(step, now, now, ""));
            case Event.StepProgress(String id, Step _, ProgressLine line) ->
                steps.computeIfPresent(id, (_, running) -> running.withOutput(TextSanitizer.lastLine(line.text())));
            case Event.StepCompleted(String id, Step _, Duration _) -> steps.remove(id);
            case Event.StepFailed(String id, Step _, String _, Duration _) -> steps.remove(id);
            case Event.ChangeCompleted _, Event.ReadProgress _, Event.Stopping _, Event.StepsPlanned _ -> {}
        }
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

    boolean isReading() {
        return refreshesStarted > refreshesFinished || phase == Event.ApplyPhase.READ_BACK;
    }

    /** Returns what the running reads are for, such as {@code Refreshing, 4 resources done [3s]}. */
    String readProgress(Instant now) {
        String activity = switch (phase) {
            case IDLE ->
                existingResources.isEmpty()
                        ? "Refreshing"
                        : "Refreshing, " + Wording.count(existingResources.size(), "resource") + " done";
            case STALE_CHECK -> "Checking that the plan is still current";
            case PREFLIGHT -> "Checking " + Wording.count(refreshesStarted, "host") + " before the first step";
            case READ_BACK -> "Checking what has changed";
        };
        return activity + " [" + DurationFormat.elapsed(refreshDuration(now)) + "]";
    }

    /**
     * Returns the summary of a finished refresh, such as {@code Refreshed 11 resources in 1.2s.}, and resets the
     * counters. Returns empty if nothing exists yet, if the refresh is still running, and for the reads of an apply.
     */
    Optional<String> takeRefreshSummary(Instant now) {
        if (refreshesFinished == 0 || isReading()) {
            return Optional.empty();
        }
        boolean isNews = !existingResources.isEmpty() && phase == Event.ApplyPhase.IDLE;
        String line = "Refreshed " + Wording.count(existingResources.size(), "resource") + " in "
                + DurationFormat.total(refreshDuration(now)) + ".";
        resetRefresh();
        return isNews ? Optional.of(line) : Optional.empty();
    }

    /** Returns the progress of reads that have not been shown for the given interval, and marks them as shown. */
    Optional<String> takeOverdueRead(Duration interval, Instant now) {
        if (!isReading() || refreshDuration(now).minus(refreshShownAfter).compareTo(interval) < 0) {
            return Optional.empty();
        }
        refreshShownAfter = refreshDuration(now);
        return Optional.of(readProgress(now));
    }

    private void resetRefresh() {
        refreshesStarted = 0;
        refreshesFinished = 0;
        existingResources.clear();
        refreshStartedAt = Optional.empty();
        refreshShownAfter = Duration.ZERO;
    }

    private Duration refreshDuration(Instant now) {
        return refreshStartedAt.map(since -> Duration.between(since, now)).orElse(Duration.ZERO);
    }
}

package io.skep.cli.view.progress;

import io.skep.cli.terminal.DurationFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** How far the steps of one host or service have come. Not thread-safe. */
final class ProgressRow {

    /** In the order in which rows get the room of a window that is too small for all. */
    enum Status {
        RUNNING,
        FAILED,
        UNFINISHED,
        NOT_STARTED,
        DONE
    }

    private final ProgressSubject subject;
    private final String achievement;
    private final Map<String, String> activities = new LinkedHashMap<>();
    private int planned;
    private int completed;
    private Optional<String> failedTitle = Optional.empty();
    private Duration worked = Duration.ZERO;
    private Instant workingSince = Instant.EPOCH;

    /** Creates a row without steps. {@code achievement} is the word for its success, such as {@code Added}. */
    ProgressRow(ProgressSubject subject, String achievement) {
        this.subject = subject;
        this.achievement = achievement;
    }

    void addStep() {
        planned++;
    }

    /** Notes that a step runs, and what to show for it. */
    void working(String id, String activity, Instant now) {
        if (activities.isEmpty()) {
            workingSince = now;
        }
        activities.put(id, activity);
    }

    boolean isRunning(String id) {
        return activities.containsKey(id);
    }

    void completed(String id, Instant now) {
        completed++;
        end(id, now);
    }

    void failed(String id, String title, Instant now) {
        failedTitle = Optional.of(title);
        end(id, now);
    }

    private void end(String id, Instant now) {
        worked = elapsed(now);
        workingSince = now;
        activities.remove(id);
    }

    /** The time in which the row only waits for others does not count. */
    private Duration elapsed(Instant now) {
        return activities.isEmpty() ? worked : worked.plus(Duration.between(workingSince, now));
    }

    ProgressSubject subject() {
        return subject;
    }

    Status status() {
        if (!activities.isEmpty()) {
            return Status.RUNNING;
        } else if (failedTitle.isPresent()) {
            return Status.FAILED;
        } else if (completed == planned) {
            return Status.DONE;
        }
        return completed == 0 ? Status.NOT_STARTED : Status.UNFINISHED;
    }

    /** Returns the columns that follow the label: the completed steps, the time, and what is happening. */
    String columns(Instant now) {
        String activity = switch (status()) {
            case RUNNING -> activities.values().iterator().next();
            case FAILED -> "Failed: " + failedTitle.orElseThrow();
            case UNFINISHED, NOT_STARTED -> "Waiting";
            case DONE -> achievement;
        };
        String time = status() == Status.NOT_STARTED ? "" : DurationFormat.elapsed(elapsed(now));
        return "%5s %5s  %s".formatted(completed + "/" + planned, time, activity);
    }

    /** Returns the word for the row once no more steps will run. */
    String outcome() {
        return switch (status()) {
            case DONE -> achievement;
            case FAILED -> "Failed";
            case RUNNING, UNFINISHED -> "Unfinished";
            case NOT_STARTED -> "Not started";
        };
    }
}

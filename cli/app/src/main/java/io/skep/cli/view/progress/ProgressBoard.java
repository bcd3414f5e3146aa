package io.skep.cli.view.progress;

import io.skep.cli.terminal.DurationFormat;
import io.skep.cli.terminal.TextCells;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.cli.view.brief.DerivedResources;
import io.skep.plans.core.model.StateOnlyStep;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.warning.ProgressLine;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows of a running plan, one for each {@link ProgressSubject}. Not thread-safe. */
final class ProgressBoard {
    private final Map<String, ProgressRow> rowsByStep = new HashMap<>();
    private final List<ProgressRow> rows;

    /** The rows with a step for something that the user wrote. A host has a row also for the images that it keeps. */
    private final Set<ProgressRow> rowsOfUser = new HashSet<>();

    private final StepNarration narration;
    private final Instant startedAt;
    private int completedSteps;

    ProgressBoard(Event.StepsPlanned plan, StepNarration narration, Instant now) {
        this.narration = narration;
        this.startedAt = now;
        Map<Address, String> achievements = new HashMap<>();
        plan.symbols().forEach((address, symbol) -> achievements.put(address, achievement(symbol)));
        Map<ProgressSubject, ProgressRow> bySubject = new HashMap<>();
        for (Event.UpcomingStep upcoming : plan.steps()) {
            if (!(upcoming.step() instanceof StateOnlyStep)) {
                ProgressRow row = bySubject.computeIfAbsent(
                        ProgressSubject.of(upcoming.step()),
                        subject -> new ProgressRow(subject, achievements.getOrDefault(subject.address(), "Done")));
                row.addStep();
                if (!DerivedResources.includesKind(upcoming.step().address())) {
                    rowsOfUser.add(row);
                }
                rowsByStep.put(upcoming.id(), row);
            }
        }
        this.rows = bySubject.values().stream()
                .sorted(Comparator.comparing(ProgressRow::subject))
                .toList();
    }

    /** The words also fit a server that skep only adopts or releases. A host that stays has steps because a part of it changes. */
    private static String achievement(String symbol) {
        return switch (symbol) {
            case "+" -> "Added";
            case "<=" -> "Read";
            case "-/+", "+/-" -> "Replaced";
            case "-", "." -> "Removed";
            default -> "Changed";
        };
    }

    void track(Event event, Instant now) {
        switch (event) {
            case Event.StepStarted(String id, Step step)
            when narration.isShown(step) -> rowOf(id).ifPresent(row -> row.working(id, title(row, step), now));
            case Event.StepProgress(String id, Step step, ProgressLine line) ->
                rowOf(id)
                        .filter(row -> row.isRunning(id))
                        .ifPresent(row -> row.working(id, activity(row, step, line), now));
            case Event.StepCompleted(String id, Step _, Duration _) ->
                rowOf(id).ifPresent(row -> {
                    row.completed(id, now);
                    completedSteps++;
                });
            case Event.StepFailed(String id, Step step, String _, Duration _) ->
                rowOf(id).ifPresent(row -> row.failed(id, title(row, step), now));
            default -> {}
        }
    }

    private Optional<ProgressRow> rowOf(String id) {
        return Optional.ofNullable(rowsByStep.get(id));
    }

    private String title(ProgressRow row, Step step) {
        return row.subject().shorten(narration.title(step));
    }

    /** A step that only observes reports what it waits for, which says more than its title. */
    private String activity(ProgressRow row, Step step, ProgressLine line) {
        String output = TextSanitizer.lastLine(line.text());
        if (output.isEmpty() || line.isLasting()) {
            return title(row, step);
        }
        return step.isPassive() ? output : title(row, step) + ": " + output;
    }

    /** Returns at most so many rows, in a fixed order. Those that run or have failed are the last to be left out. */
    List<ProgressRow> visibleRows(int limit) {
        return rows.stream()
                .sorted(Comparator.comparing(ProgressRow::status))
                .limit(limit)
                .sorted(Comparator.comparing(ProgressRow::subject))
                .toList();
    }

    int widestLabel() {
        return rows.stream()
                .mapToInt(row -> TextCells.count(row.subject().label()))
                .max()
                .orElse(0);
    }

    String total(int visibleRows, Instant now) {
        int hidden = rows.size() - visibleRows;
        return completedSteps + " of " + Wording.count(rowsByStep.size(), "step") + " done ["
                + DurationFormat.elapsed(Duration.between(startedAt, now)) + "]"
                + (hidden == 0 ? "" : ", " + Wording.count(hidden, "line") + " not shown");
    }

    /** Returns one line for each outcome, with the failures last. A run that did all that its plan said gets none. */
    List<String> summary() {
        if (rows.stream().allMatch(row -> row.status() == ProgressRow.Status.DONE)) {
            return List.of();
        }
        Map<String, List<ProgressSubject>> byOutcome = rows.stream()
                .filter(row -> rowsOfUser.contains(row) || row.status() == ProgressRow.Status.FAILED)
                .sorted(Comparator.comparing(ProgressRow::status).reversed())
                .collect(Collectors.groupingBy(
                        ProgressRow::outcome,
                        LinkedHashMap::new,
                        Collectors.mapping(ProgressRow::subject, Collectors.toList())));
        return byOutcome.entrySet().stream()
                .map(group -> group.getKey() + ": " + describeByKind(group.getValue()))
                .toList();
    }

    private static String describeByKind(List<ProgressSubject> subjects) {
        Map<String, List<ProgressSubject>> byKind = subjects.stream()
                .collect(Collectors.groupingBy(
                        subject -> subject.address().kind(), LinkedHashMap::new, Collectors.toList()));
        return byKind.values().stream().map(ProgressSubject::describe).collect(Collectors.joining(", "));
    }
}

package io.skep.cli.view;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.diff.CompactRows;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Happening;
import io.skep.plans.core.state.RunFinding.Thing;
import io.skep.plans.core.state.RunFinding.Verdict;
import io.skep.plans.text.Wording;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Renders what an apply really restarted, moved or left out of service, for the apply's own output and for {@code skep
 * history}.
 */
public final class FindingsView {

    private static final int MAX_PLAIN_LINES = 20;
    private static final int MAX_NAMES = 5;

    /** What needs the user's attention comes last, where it stays on the screen. */
    private static final List<Verdict> ORDER = List.of(
            Verdict.PLANNED, Verdict.UNRELATED, Verdict.UNREAD, Verdict.HELD_BACK, Verdict.UNPLANNED, Verdict.UNMET);

    private FindingsView() {}

    /**
     * Returns the findings under a heading for each verdict.
     *
     * @param alarming highlights a heading that needs the user's attention
     * @param full whether to list every finding, instead of shortening the lists that need no attention
     */
    public static String render(
            List<RunFinding> findings, UnaryOperator<String> alarming, boolean full, TextWidth width) {
        StringBuilder out = new StringBuilder();
        for (Verdict verdict : ORDER) {
            List<RunFinding> group = findings.stream()
                    .filter(finding -> finding.verdict() == verdict)
                    .toList();
            if (group.isEmpty()) {
                continue;
            }
            out.append(isAlarm(verdict) ? alarming.apply(heading(verdict)) : heading(verdict))
                    .append('\n');
            List<String> lines = full || verdict != Verdict.PLANNED
                    ? group.stream().map(RunFinding::message).toList()
                    : condense(group);
            int shown = full || isAlarm(verdict) ? lines.size() : Math.min(lines.size(), MAX_PLAIN_LINES);
            for (String line : lines.subList(0, shown)) {
                out.append(width.wrapLine("  " + ControlCharacters.escapeName(line), "  "))
                        .append('\n');
            }
            if (shown < lines.size()) {
                out.append("  and ").append(lines.size() - shown).append(" more, which `skep history RUN` lists\n");
            }
        }
        return out.toString();
    }

    /**
     * Returns the findings that tell the user something new. That leaves out a removal that the plan has listed, and what became of
     * the given helper services. After a failure it also leaves out the planned changes of services, so that the cause stays in view.
     */
    public static List<RunFinding> news(ApplyResult result, Set<String> helpers) {
        return result.findings().stream()
                .filter(finding -> finding.verdict() != Verdict.PLANNED || isNews(finding, result, helpers))
                .toList();
    }

    private static boolean isNews(RunFinding planned, ApplyResult result, Set<String> helpers) {
        boolean isOfService = planned.kind() == Thing.SERVICE;
        if (!result.isComplete()) {
            return !isOfService || planned.event() == Happening.REMOVED;
        }
        return planned.event() != Happening.REMOVED && !(isOfService && helpers.contains(planned.name()));
    }

    /** Says once what happened to several hosts, and leaves out that a deleted machine's node is gone. */
    private static List<String> condense(List<RunFinding> findings) {
        Set<String> deleted = findings.stream()
                .filter(finding -> is(finding, Thing.MACHINE, Happening.REMOVED))
                .map(RunFinding::name)
                .collect(Collectors.toSet());
        Map<String, List<RunFinding>> alike = findings.stream()
                .filter(finding -> !(is(finding, Thing.NODE, Happening.REMOVED) && deleted.contains(finding.name())))
                .collect(Collectors.groupingBy(
                        finding -> plural(finding).orElse(finding.message()), LinkedHashMap::new, Collectors.toList()));
        return alike.values().stream().map(FindingsView::describe).toList();
    }

    private static String describe(List<RunFinding> alike) {
        List<String> names = alike.stream()
                .map(RunFinding::name)
                .sorted(CompactRows.BY_NAME_AND_NUMBER)
                .toList();
        return plural(alike.getFirst())
                .filter(_ -> alike.size() > 1)
                .map(clause -> alike.size() + " " + clause + ": " + Wording.list(names, MAX_NAMES))
                .orElse(alike.getFirst().message());
    }

    private static Optional<String> plural(RunFinding finding) {
        String things = HistoryJson.name(finding.kind()) + "s";
        if (!Set.of(Thing.MACHINE, Thing.ENGINE, Thing.NODE).contains(finding.kind())) {
            return Optional.empty();
        }
        return switch (finding.event()) {
            case RESTARTED -> Optional.of(things + " restarted");
            case STOPPED -> Optional.of(things + " stopped");
            case DRAINED -> Optional.of(things + " were drained, and stay so");
            case REMOVED -> Optional.of(things + (finding.kind() == Thing.MACHINE ? " were deleted" : " were removed"));
            case MOVED, DISCONNECTED, DOWN, KEPT, UNKNOWN -> Optional.empty();
        };
    }

    private static boolean is(RunFinding finding, Thing kind, Happening event) {
        return finding.kind() == kind && finding.event() == event;
    }

    private static boolean isAlarm(Verdict verdict) {
        return verdict == Verdict.UNPLANNED || verdict == Verdict.UNMET;
    }

    private static String heading(Verdict verdict) {
        return switch (verdict) {
            case PLANNED -> "What happened:";
            case UNRELATED -> "Changed meanwhile, with no sign that this apply caused it:";
            case UNREAD -> "Could not be checked afterward:";
            case HELD_BACK -> "Not deleted, because the apply did not complete:";
            case UNPLANNED -> "Happened during this apply, although the plan did not say so:";
            case UNMET -> "Still out of service:";
        };
    }

    /** Returns the JSON form of a finding. */
    public static JsonWriter.Fields json(RunFinding finding) {
        return JsonWriter.object()
                .with("verdict", finding.verdict())
                .with("kind", finding.kind())
                .with("name", finding.name())
                .with("event", finding.event())
                .with("hosts", finding.hosts())
                .with("message", finding.message());
    }
}

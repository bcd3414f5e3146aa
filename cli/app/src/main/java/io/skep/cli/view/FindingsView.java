package io.skep.cli.view;

import io.skep.cli.terminal.ControlCharacters;
import io.skep.cli.terminal.JsonWriter;
import io.skep.plans.core.state.RunFinding;
import io.skep.plans.core.state.RunFinding.Verdict;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Renders what an apply really restarted, moved or left out of service, for the apply's own output and for {@code skep
 * history}.
 */
public final class FindingsView {

    private static final int MAX_PLAIN_LINES = 20;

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
    public static String render(List<RunFinding> findings, UnaryOperator<String> alarming, boolean full) {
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
            int shown = full || isAlarm(verdict) ? group.size() : Math.min(group.size(), MAX_PLAIN_LINES);
            for (RunFinding finding : group.subList(0, shown)) {
                out.append("  ")
                        .append(ControlCharacters.escapeName(finding.message()))
                        .append('\n');
            }
            if (shown < group.size()) {
                out.append("  and ").append(group.size() - shown).append(" more, which `skep history RUN` lists\n");
            }
        }
        return out.toString();
    }

    private static boolean isAlarm(Verdict verdict) {
        return verdict == Verdict.UNPLANNED || verdict == Verdict.UNMET;
    }

    private static String heading(Verdict verdict) {
        return switch (verdict) {
            case PLANNED -> "Restarted, moved or removed, within the plan's impact:";
            case UNRELATED -> "Changed meanwhile, with no sign that this apply caused it:";
            case UNREAD -> "Could not be read back:";
            case HELD_BACK -> "Losses held back, because the apply did not complete:";
            case UNPLANNED -> "Happened during this apply, although the plan's impact did not name it:";
            case UNMET -> "Still out of service:";
        };
    }

    /** Returns the JSON form of a finding. */
    public static JsonWriter.Fields json(RunFinding finding) {
        return JsonWriter.object()
                .with("verdict", HistoryJson.name(finding.verdict()))
                .with("kind", HistoryJson.name(finding.kind()))
                .with("name", finding.name())
                .with("event", HistoryJson.name(finding.event()))
                .with("hosts", finding.hosts())
                .with("message", finding.message());
    }
}

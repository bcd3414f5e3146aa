package io.skep.cli.view.plan.summary;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.ControlCharacters;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.hook.RunHook;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the hooks that a plan will run. */
public final class HookRunsView {

    static final String HEADING = "Hooks that will run";

    private static final int MAX_NAMED_HOSTS = 10;

    private HookRunsView() {}

    public static List<RunHook> runsOf(Plan plan) {
        return plan.steps().stream()
                .flatMap(planned -> planned.step() instanceof RunHook run ? Stream.of(run) : Stream.empty())
                .toList();
    }

    /** Returns the section and an empty line after it, or an empty string if no hook runs. */
    public static String render(Plan plan, AnsiStyle style, PlanDetail detail) {
        String lines =
                lines(plan, detail).stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
        return lines.isEmpty() ? "" : style.bold(HEADING) + "\n\n" + lines + "\n";
    }

    /** Returns the lines as a topic for other formats than text, or empty if no hook runs. */
    public static Optional<ImpactView.Topic> topic(Plan plan, PlanDetail detail) {
        List<ImpactView.Item> items = lines(plan, detail).stream()
                .map(line -> new ImpactView.Item("", line, ""))
                .toList();
        return items.isEmpty() ? Optional.empty() : Optional.of(new ImpactView.Topic(HEADING, false, items));
    }

    /** Returns one line for each hook and event, such as {@code hook.lb runs on before_drain for alpha, bravo}. */
    static List<String> lines(Plan plan, PlanDetail detail) {
        int limit = detail == PlanDetail.FULL ? Integer.MAX_VALUE : MAX_NAMED_HOSTS;
        Map<String, List<String>> hostsByHook = new LinkedHashMap<>();
        runsOf(plan)
                .forEach(run -> hostsByHook
                        .computeIfAbsent(run.hook() + " runs on " + run.event(), _ -> new ArrayList<>())
                        .add(run.address().label()));
        List<String> lines = new ArrayList<>();
        hostsByHook.forEach((hook, hosts) -> lines.add(hook + " for " + Wording.list(hosts, limit)));
        return lines.stream().map(ControlCharacters::escapeName).toList();
    }
}

package io.skep.cli.view.plan;

import io.skep.plans.core.plan.Plan;
import io.skep.plans.hook.RunHook;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the hooks that a plan will run. */
final class HookRunsView {

    private static final int MAX_NAMED_HOSTS = 10;

    private HookRunsView() {}

    static List<RunHook> runsOf(Plan plan) {
        return plan.steps().stream()
                .flatMap(planned -> planned.step() instanceof RunHook run ? Stream.of(run) : Stream.empty())
                .toList();
    }

    /** Returns one line for each hook and event, such as {@code hook.lb runs on before_drain for alpha, bravo}. */
    static List<String> lines(Plan plan) {
        Map<String, List<String>> hostsByHook = new LinkedHashMap<>();
        runsOf(plan)
                .forEach(run -> hostsByHook
                        .computeIfAbsent(run.hook() + " runs on " + run.event(), _ -> new ArrayList<>())
                        .add(run.address().label()));
        List<String> lines = new ArrayList<>();
        hostsByHook.forEach((hook, hosts) -> lines.add(hook + " for "
                + String.join(", ", hosts.subList(0, Math.min(hosts.size(), MAX_NAMED_HOSTS)))
                + (hosts.size() > MAX_NAMED_HOSTS ? " and " + (hosts.size() - MAX_NAMED_HOSTS) + " more" : "")));
        return lines;
    }
}

package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.cli.terminal.TextSanitizer;
import io.skep.plans.text.Wording;
import io.skep.swarm.usage.SwarmUsage;
import io.skep.swarm.usage.Usage;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Renders the use of CPU and memory as tables or as JSON. */
public record UsageView(SwarmUsage swarm) {
    private static final String UNKNOWN = "-";

    /** Returns the tables, without a trailing newline. */
    public String text(boolean eachTask) {
        Table hosts = new Table("HOST", "TASKS", "CPUS", "MEMORY");
        for (SwarmUsage.Node node : swarm.nodes()) {
            hosts.addRow(node.name(), Integer.toString(node.tasks().size()), cpus(node.usage()), memory(node.usage()));
        }
        Table services = eachTask ? taskTable() : serviceTable();
        String errors = swarm.nodes().stream()
                .filter(node -> !node.error().isEmpty())
                .map(node -> "\n" + node.name() + " was not measured: " + TextSanitizer.lastLine(node.error()))
                .collect(Collectors.joining());
        return ((services.isEmpty() ? "No matching task is running.\n" : services.render()) + "\n" + hosts.render()
                        + errors)
                .stripTrailing();
    }

    private Table serviceTable() {
        Table table = new Table("SERVICE", "TASKS", "CPUS", "MEMORY", "NEAREST TO A LIMIT");
        for (SwarmUsage.Service service : swarm.services()) {
            int measured = service.measured().size();
            table.addRow(
                    service.name(),
                    (measured < service.tasks().size() ? measured + " of " : "")
                            + service.tasks().size(),
                    cpus(service.usage()),
                    memory(service.usage()),
                    nearestToLimit(service.tasks()));
        }
        return table.withoutEmptyColumns();
    }

    private Table taskTable() {
        Table table = new Table("TASK", "HOST", "CPUS", "MEMORY");
        for (SwarmUsage.Service service : swarm.services()) {
            service.tasks().stream()
                    .sorted(Comparator.comparingLong(task -> task.info().slot()))
                    .forEach(task -> table.addRow(
                            task.info().name(), task.info().hostName(), cpus(task.usage()), memory(task.usage())));
        }
        return table;
    }

    /** A limit is each task's own, so one task can reach it while the service's sum looks harmless. */
    private static String nearestToLimit(List<SwarmUsage.Task> tasks) {
        ToDoubleFunction<SwarmUsage.Task> share = task -> task.usage()
                .map(usage -> Math.max(usage.cpuShare(), usage.memoryShare()))
                .orElse(0.0);
        return tasks.stream()
                .filter(task -> tasks.size() > 1 && share.applyAsDouble(task) > 0)
                .max(Comparator.comparingDouble(share))
                .flatMap(task -> task.usage()
                        .map(usage -> task.info().name() + ": " + percent(share.applyAsDouble(task))
                                + (usage.cpuShare() > usage.memoryShare() ? " CPU" : " memory")))
                .orElse("");
    }

    private static String cpus(Optional<Usage> measured) {
        return measured.map(usage -> String.format(Locale.ROOT, "%.2f", usage.cpus())
                        + (usage.cpuLimit() > 0
                                ? String.format(
                                        Locale.ROOT, " / %.2f (%s)", usage.cpuLimit(), percent(usage.cpuShare()))
                                : ""))
                .orElse(UNKNOWN);
    }

    private static String memory(Optional<Usage> measured) {
        return measured.map(usage -> Wording.memory(usage.memory())
                        + (usage.memoryLimit() > 0
                                ? " / " + Wording.memory(usage.memoryLimit()) + " (" + percent(usage.memoryShare())
                                        + ")"
                                : ""))
                .orElse(UNKNOWN);
    }

    private static String percent(double share) {
        return Math.round(share * 100) + "%";
    }

    /** Returns the JSON document. Its {@code format_version} increases with every incompatible change. */
    public String json() {
        return JsonWriter.toJson(JsonWriter.object()
                .with("format_version", "1.0")
                .withEach(
                        "services",
                        swarm.services(),
                        service -> JsonWriter.object()
                                .with("name", service.name())
                                .with("usage", service.usage().map(UsageView::usageJson))
                                .withEach("tasks", service.tasks(), UsageView::taskJson))
                .withEach(
                        "hosts",
                        swarm.nodes(),
                        node -> JsonWriter.object()
                                .with("name", node.name())
                                .with("usage", node.usage().map(UsageView::usageJson))
                                .with("error", node.error())));
    }

    private static JsonWriter.Fields taskJson(SwarmUsage.Task task) {
        return JsonWriter.object()
                .with("id", task.info().id())
                .with("name", task.info().name())
                .with("host", task.info().hostName())
                .with("usage", task.usage().map(UsageView::usageJson));
    }

    private static BigDecimal rounded(double cpus) {
        return BigDecimal.valueOf(cpus).setScale(3, RoundingMode.HALF_UP).stripTrailingZeros();
    }

    private static JsonWriter.Fields usageJson(Usage usage) {
        return JsonWriter.object()
                .with("cpus", rounded(usage.cpus()))
                .with("cpu_limit", usage.cpuLimit() > 0 ? rounded(usage.cpuLimit()) : null)
                .with("memory_bytes", usage.memory())
                .with("memory_limit_bytes", usage.memoryLimit() > 0 ? usage.memoryLimit() : null);
    }
}

package io.skep.cli.machine.command;

import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.template.GoTemplate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code ls} command, which queries all machines concurrently and lists them. */
final class MachineLsCommand {
    private static final String TABLE_PREFIX = "table";
    private static final String DEFAULT_FORMAT =
            "table {{ .Name }}\t{{ .Active }}\t{{ .DriverName}}\t{{ .State }}\t{{ .URL }}"
                    + "\t{{ .Swarm }}\t{{ .DockerVersion }}\t{{ .Error}}";

    private MachineLsCommand() {}

    static void run(MachineInvocation invocation) throws InterruptedException {
        MachineInventory inventory = MachineInventory.load(invocation);
        MachineInventory matching =
                inventory.filtered(MachineFilter.parse(invocation.arguments().list("filter")), invocation);
        if (invocation.arguments().bool("quiet")) {
            matching.machines().forEach(machine -> invocation.out().println(machine.name()));
            return;
        }
        String requestedFormat = invocation.arguments().text("format");
        String format = requestedFormat.isEmpty() ? DEFAULT_FORMAT : requestedFormat;
        boolean isTable = format.startsWith(TABLE_PREFIX);
        String rowFormat = (isTable ? format.substring(TABLE_PREFIX.length()) : format)
                .strip()
                .replace("\\t", "\t")
                .replace("\\n", "\n");
        List<String> lines = new ArrayList<>();
        GoTemplate template = GoTemplate.parseStrict(rowFormat);
        if (isTable) {
            lines.add(template.render(headers()));
        }
        for (MachineRow row : matching.query(invocation, invocation.arguments().number("timeout"))) {
            lines.add(template.render(row.fields()));
        }
        (isTable ? alignColumns(lines) : lines).forEach(invocation.out()::println);
    }

    private static Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Name", "NAME");
        headers.put("Active", "ACTIVE");
        headers.put("ActiveHost", "ACTIVE_HOST");
        headers.put("ActiveSwarm", "ACTIVE_SWARM");
        headers.put("DriverName", "DRIVER");
        headers.put("State", "STATE");
        headers.put("URL", "URL");
        headers.put("SwarmOptions", "SWARM_OPTIONS");
        headers.put("Swarm", "SWARM");
        headers.put("EngineOptions", "ENGINE_OPTIONS");
        headers.put("Error", "ERRORS");
        headers.put("DockerVersion", "DOCKER");
        headers.put("ResponseTime", "RESPONSE");
        return headers;
    }

    /**
     * Aligns tab-separated columns like Go's text/tabwriter with a minimum width of 5 and a padding of 3. The last
     * column is not padded.
     */
    static List<String> alignColumns(List<String> lines) {
        List<List<String>> rows =
                lines.stream().map(line -> Arrays.asList(line.split("\t", -1))).toList();
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        List<StringBuilder> builders =
                rows.stream().map(_ -> new StringBuilder()).toList();
        for (int column = 0; column < columns; column++) {
            int width = 0;
            for (List<String> row : rows) {
                if (column < row.size() - 1) {
                    width = Math.max(width, Math.max(5, row.get(column).length() + 3));
                }
            }
            for (int i = 0; i < rows.size(); i++) {
                List<String> row = rows.get(i);
                if (column < row.size()) {
                    boolean isLastColumn = column == row.size() - 1;
                    String cell = row.get(column);
                    builders.get(i).append(cell).append(isLastColumn ? "" : " ".repeat(width - cell.length()));
                }
            }
        }
        return builders.stream().map(StringBuilder::toString).toList();
    }
}

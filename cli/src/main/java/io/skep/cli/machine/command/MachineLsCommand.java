package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.args.MachineFlag;
import io.skep.cli.machine.args.MachineInvocation;
import io.skep.cli.machine.template.GoTemplate;
import io.skep.cli.machine.template.GoTemplateException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The {@code ls} command, which queries all machines concurrently and lists them. */
public final class MachineLsCommand implements MachineCommand {
    private static final String TABLE = "table";
    private static final String USUAL = "table {{ .Name }}\t{{ .Active }}\t{{ .DriverName}}\t{{ .State }}\t{{ .URL }}"
            + "\t{{ .Swarm }}\t{{ .DockerVersion }}\t{{ .Error}}";

    @Override
    public String name() {
        return "ls";
    }

    @Override
    public String usage() {
        return "List machines";
    }

    @Override
    public List<MachineFlag> flags() {
        return List.of(
                MachineFlag.truth("quiet", "Enable quiet mode").orLetter("q"),
                MachineFlag.list("filter", "Filter output based on conditions provided"),
                MachineFlag.number("timeout", 10, "Timeout in seconds, default to 10s").orLetter("t"),
                MachineFlag.text("format", "", "Pretty-print machines using a Go template")
                        .orLetter("f"));
    }

    @Override
    public void run(MachineInvocation call) throws InterruptedException {
        MachineInventory all = MachineInventory.of(call);
        MachineInventory listing = all.filtered(MachineFilter.of(call.typed().list("filter")), call);
        if (call.typed().truth("quiet")) {
            listing.machines().forEach(machine -> call.out().println(machine.name()));
            return;
        }
        String asked = call.typed().text("format");
        String format = asked.isEmpty() ? USUAL : asked;
        boolean table = format.startsWith(TABLE);
        String line = (table ? format.substring(TABLE.length()) : format)
                .strip()
                .replace("\\t", "\t")
                .replace("\\n", "\n");
        List<String> lines = new ArrayList<>();
        try {
            GoTemplate template = GoTemplate.ofRecord(line);
            if (table) {
                lines.add(template.text(heads()));
            }
            for (MachineRow each : listing.asked(call, call.typed().number("timeout"))) {
                lines.add(template.text(each.fields()));
            }
        } catch (GoTemplateException wrong) {
            throw MachineError.failed(wrong.getMessage());
        }
        (table ? aligned(lines) : lines).forEach(call.out()::println);
    }

    private static Map<String, String> heads() {
        Map<String, String> heads = new LinkedHashMap<>();
        heads.put("Name", "NAME");
        heads.put("Active", "ACTIVE");
        heads.put("ActiveHost", "ACTIVE_HOST");
        heads.put("ActiveSwarm", "ACTIVE_SWARM");
        heads.put("DriverName", "DRIVER");
        heads.put("State", "STATE");
        heads.put("URL", "URL");
        heads.put("SwarmOptions", "SWARM_OPTIONS");
        heads.put("Swarm", "SWARM");
        heads.put("EngineOptions", "ENGINE_OPTIONS");
        heads.put("Error", "ERRORS");
        heads.put("DockerVersion", "DOCKER");
        heads.put("ResponseTime", "RESPONSE");
        return heads;
    }

    /**
     * Aligns tab-separated columns like Go's text/tabwriter with a minimum width of 5 and a padding of 3. The last
     * column is not padded.
     */
    static List<String> aligned(List<String> lines) {
        List<List<String>> rows =
                lines.stream().map(line -> Arrays.asList(line.split("\t", -1))).toList();
        int columns = rows.stream().mapToInt(List::size).max().orElse(0);
        List<StringBuilder> texts = rows.stream().map(_ -> new StringBuilder()).toList();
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
                    boolean last = column == row.size() - 1;
                    String word = row.get(column);
                    texts.get(i).append(word).append(last ? "" : " ".repeat(width - word.length()));
                }
            }
        }
        return texts.stream().map(StringBuilder::toString).toList();
    }
}

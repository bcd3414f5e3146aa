package io.skep.cli.view;

import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.provision.doctor.HostLatency;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the latency between hosts for {@code skep doctor}. */
record LatencyView(List<HostLatency> latencies) {

    private static final int MAX_OTHER_ROWS = 10;

    /**
     * Returns a matrix with a column for each target, or an empty string if nothing was measured. It has a row for each
     * target, and for the slowest of the other hosts.
     */
    String text() {
        if (latencies.isEmpty()) {
            return "";
        }
        List<String> targets =
                latencies.stream().map(HostLatency::to).distinct().sorted().toList();
        Map<String, List<HostLatency>> bySource =
                latencies.stream().collect(Collectors.groupingBy(HostLatency::from, TreeMap::new, Collectors.toList()));
        Table table = new Table(
                Stream.concat(Stream.of("Latency (ms)"), targets.stream().map(target -> "to " + target))
                        .toArray(String[]::new));
        List<List<HostLatency>> others = new ArrayList<>();
        bySource.forEach((source, row) -> {
            if (targets.contains(source)) {
                addRow(table, targets, row);
            } else {
                others.add(row);
            }
        });
        // A target that responds to nobody must not hide the differences between the others.
        others.sort(Comparator.comparingLong(LatencyView::countUnknown)
                .thenComparing(LatencyView::highest)
                .reversed());
        others.stream().limit(MAX_OTHER_ROWS).forEach(row -> addRow(table, targets, row));
        int omitted = others.size() - MAX_OTHER_ROWS;
        return "\n" + table.render()
                + (omitted > 0 ? "and " + omitted + " more, none of them slower. Pass -json to see all.\n" : "");
    }

    private static long countUnknown(List<HostLatency> row) {
        return row.stream().filter(latency -> latency.roundTrip().isEmpty()).count();
    }

    private static Duration highest(List<HostLatency> row) {
        return Collections.max(row.stream()
                .map(latency -> latency.roundTrip().orElse(Duration.ZERO))
                .toList());
    }

    private static void addRow(Table table, List<String> targets, List<HostLatency> row) {
        String[] cells = Collections.nCopies(targets.size() + 1, "").toArray(String[]::new);
        cells[0] = "from " + row.getFirst().from();
        for (HostLatency latency : row) {
            cells[targets.indexOf(latency.to()) + 1] = latency.roundTrip()
                    .map(time -> milliseconds(time, 1).toPlainString())
                    .orElse("?");
        }
        table.addRow(cells);
    }

    List<JsonWriter.Fields> json() {
        return latencies.stream()
                .map(latency -> JsonWriter.object()
                        .with("from", latency.from())
                        .with("to", latency.to())
                        .with("round_trip_milliseconds", latency.roundTrip().map(time -> milliseconds(time, 3))))
                .toList();
    }

    private static BigDecimal milliseconds(Duration time, int decimals) {
        return BigDecimal.valueOf(time.toNanos(), 6).setScale(decimals, RoundingMode.HALF_UP);
    }
}

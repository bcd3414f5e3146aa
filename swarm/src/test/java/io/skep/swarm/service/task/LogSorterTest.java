package io.skep.swarm.service.task;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogSorterTest {
    @ParameterizedTest
    @ValueSource(longs = {5_000, Long.MAX_VALUE})
    void sorts_by_time_and_keeps_equal_times_in_order_whatever_fits_in_memory(long maxBytes) {
        Random random = new Random(1);
        List<LogEntry> entries = IntStream.range(0, 500)
                .mapToObj(number -> new LogEntry(
                        "id",
                        "web.1",
                        "a",
                        Instant.ofEpochSecond(random.nextInt(20), random.nextInt(2)),
                        random.nextBoolean(),
                        "\"é\"\t\0 " + number))
                .toList();
        List<LogEntry> sorted = new ArrayList<>();

        try (LogSorter sorter = new LogSorter(maxBytes)) {
            entries.forEach(sorter::add);
            assertThat(sorter.drainTo(sorted::add)).isTrue();
            assertThat(sorter.drainTo(sorted::add)).isFalse();
        }

        assertThat(sorted)
                .isEqualTo(entries.stream()
                        .sorted(Comparator.comparing(LogEntry::at))
                        .toList());
    }
}

package io.skep.swarm.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SamplesTest {
    @Test
    void a_host_is_not_busy_while_it_waits_for_a_disk_and_its_cache_is_free() {
        HostSample first = HostSample.of("cpu  100 0 100 700 100 0 0 0 50 0\ncpu0 1\ncpu1 1\nintr 5\n");
        HostSample second = HostSample.of("cpu  130 0 120 800 150 0 0 0 80 0\ncpu0 1\ncpu1 1\nintr 5\n");

        assertThat(first.usageUntil(second, "MemTotal:  4000 kB\nMemFree:  100 kB\nMemAvailable:  3000 kB\n"))
                .isEqualTo(new Usage(0.5, 2, 1000 * 1024, 4000 * 1024));
    }

    @Test
    void a_container_is_measured_by_its_hosts_clock_and_without_its_cache() {
        ContainerSample first = sample("00", 1_000_000_000L, "\"inactive_file\":1,\"total_inactive_file\":300")
                .orElseThrow();
        ContainerSample second =
                sample("02", 4_000_000_000L, "\"inactive_file\":400").orElseThrow();

        assertThat(second.cpusSince(first)).isEqualTo(1.5);
        assertThat(first.memory()).isEqualTo(700);
        assertThat(second.memory()).isEqualTo(600);
        assertThat(sample("03", 0, "")).as("a container that has ended").isEmpty();
    }

    @Test
    void a_sum_with_an_unlimited_part_has_no_limit() {
        assertThat(new Usage(1, 2, 10, 20).plus(new Usage(1, 0, 10, 20))).isEqualTo(new Usage(2, 0, 20, 40));
    }

    private static Optional<ContainerSample> sample(String second, long cpuNanos, String memory) {
        return ContainerSample.of(EngineJson.parse("""
                {"read":"2026-01-01T01:00:%s+01:00","cpu_stats":{"cpu_usage":{"total_usage":%d}},
                 "memory_stats":{"usage":1000,"stats":{%s}}}
                """.formatted(second, cpuNanos, memory)));
    }
}

package io.skep.swarm.usage;

import io.skep.plans.remote.RemoteException;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A container's counters at one moment of its host's clock.
 *
 * @param cpuTime the CPU time that it has used since it started
 */
record ContainerSample(Instant at, Duration cpuTime, long memory) {

    /** Returns empty if the container has ended. */
    static Optional<ContainerSample> read(EngineReader engine, String id) throws RemoteException, InterruptedException {
        // Without one-shot, the engine waits for two samples of its own, which takes up to two seconds.
        return engine.find(ApiPath.to("/containers", id, "stats")
                        .with("stream", "false")
                        .with("one-shot", "true"))
                .flatMap(ContainerSample::of);
    }

    static Optional<ContainerSample> of(JsonNode stats) {
        long cpuNanos = stats.at("/cpu_stats/cpu_usage/total_usage").asLong(0);
        if (cpuNanos == 0) {
            return Optional.empty();
        }
        // The first name is that of cgroup v1, and the second that of v2.
        JsonNode details = stats.at("/memory_stats/stats");
        long cache = details.path("total_inactive_file")
                .asLong(details.path("inactive_file").asLong(0));
        return Optional.of(new ContainerSample(
                Instant.parse(stats.path("read").asString()),
                Duration.ofNanos(cpuNanos),
                Math.max(0, stats.at("/memory_stats/usage").asLong(0) - cache)));
    }

    /** Returns the CPUs that were busy since an earlier sample. */
    double cpusSince(ContainerSample earlier) {
        long elapsed = Duration.between(earlier.at, at).toNanos();
        return elapsed > 0 ? (double) cpuTime.minus(earlier.cpuTime).toNanos() / elapsed : 0;
    }
}

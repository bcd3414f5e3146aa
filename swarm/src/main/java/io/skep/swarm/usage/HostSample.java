package io.skep.swarm.usage;

import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A host's CPU counters at one moment. They include the programs outside containers.
 *
 * @param busyTicks the time that its CPUs have worked since it started
 * @param allTicks that time, and the time that they were idle
 */
record HostSample(long cpus, long busyTicks, long allTicks) {
    private static final Pattern ONE_CPU = Pattern.compile("(?m)^cpu\\d");
    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** The further columns are guests' times, which the first two include. */
    private static final int COLUMNS = 8;

    /** Returns empty for a host without {@code /proc}, such as a simulated one. */
    static Optional<HostSample> read(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return text(host, "/proc/stat").map(HostSample::of);
    }

    static HostSample of(String stat) {
        long[] ticks = Arrays.stream(stat.lines().findFirst().orElseThrow().split(" +", -1))
                .skip(1)
                .limit(COLUMNS)
                .mapToLong(Long::parseLong)
                .toArray();
        long all = Arrays.stream(ticks).sum();
        return new HostSample(ONE_CPU.matcher(stat).results().count(), all - ticks[IDLE] - ticks[IO_WAIT], all);
    }

    /** Reads the host again, and returns its use since this sample. */
    Optional<Usage> usageSince(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Optional<HostSample> later = read(host);
        Optional<String> memory = text(host, "/proc/meminfo");
        return later.flatMap(sample -> memory.map(info -> usageUntil(sample, info)));
    }

    Usage usageUntil(HostSample later, String meminfo) {
        long elapsed = later.allTicks - allTicks;
        long total = bytes(meminfo, "MemTotal");
        return new Usage(
                elapsed > 0 ? (double) cpus * (later.busyTicks - busyTicks) / elapsed : 0,
                (double) cpus,
                total - bytes(meminfo, "MemAvailable"),
                total);
    }

    private static long bytes(String meminfo, String key) {
        return meminfo.lines()
                .filter(line -> line.startsWith(key + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .sum();
    }

    private static Optional<String> text(ReadOnlyConnection host, String path)
            throws RemoteException, InterruptedException {
        return host.download(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}

package io.skep.cli.settings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks guarantee 21 on real hosts. {@code -Dskep.seed=S} sets the first seed, {@code -Dskep.runs=N} the number of seeds and
 * {@code -Dskep.operations=N} their length. {@code -Dskep.slots=REGEX} chooses the things to manage by their names in {@link Slots}.
 */
class RandomSettingsTest {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Tag("lab")
    void a_short_run() throws Exception {
        run(Long.getLong("skep.seed", 1), false, 15, ".*");
    }

    @ParameterizedTest
    @MethodSource("sharedKernelSeeds")
    @Tag("slow")
    @Tag("hosts")
    void on_a_shared_kernel(long seed) throws Exception {
        run(seed, false, 60, ".*");
    }

    @ParameterizedTest
    @MethodSource("ownKernelSeeds")
    @Tag("slow")
    @Tag("kernels")
    void with_disks_and_swap(long seed) throws Exception {
        run(seed, true, 30, "/mnt/(disk|fresh|scratch)|.*swap|sysctl vm|.*(picky|site).conf|ann");
    }

    static LongStream sharedKernelSeeds() {
        return seeds(8);
    }

    static LongStream ownKernelSeeds() {
        return seeds(1);
    }

    private static LongStream seeds(long count) {
        long first = Long.getLong("skep.seed", 2);
        return LongStream.range(first, first + Long.getLong("skep.runs", count));
    }

    private void run(long seed, boolean ownKernel, int usualLength, String usualSlots) throws Exception {
        int length = Integer.getInteger("skep.operations", usualLength);
        String slots = System.getProperty("skep.slots", usualSlots);
        UntidyHost host = new UntidyHost(directory, ownKernel);
        try {
            host.create();
            SettingsRun run = new SettingsRun(seed, host, slots);
            try {
                run.perform(length);
                System.out.printf("Seed %d passed %d operations.%n", seed, run.operations());
            } catch (Exception | AssertionError failure) {
                Files.writeString(directory.resolve("operations.txt"), failure.getMessage() + "\n\n" + run);
                throw new AssertionError(
                        """
                        Seed %d failed at operation %d: %s

                        %s
                        skep's outputs are in %s. To replay the operations, run:
                        ./dev slow %s -Dtest=RandomSettingsTest -Dskep.seed=%1$d -Dskep.runs=1 -Dskep.operations=%d -Dskep.slots='%s'""".formatted(
                                        seed,
                                        run.operations(),
                                        failure.getMessage(),
                                        run,
                                        directory,
                                        ownKernel ? "kernels" : "hosts",
                                        length,
                                        slots),
                        failure);
            }
        } finally {
            host.destroy();
        }
    }
}

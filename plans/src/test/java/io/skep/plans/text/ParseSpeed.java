package io.skep.plans.text;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.format.HclFormatter;
import io.skep.plans.hcl.parser.HclSyntax;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Measures the time to parse 1 MB of HCL, both in a cold JVM and after warm-up. Run by {@code bench/hcl.sh}, never by
 * the build.
 */
public final class ParseSpeed {
    private static final int ROUNDS = 15;

    private ParseSpeed() {}

    /**
     * The wall-clock time and the CPU time of the parsing thread. Other load on the machine affects only the wall-clock
     * time.
     */
    private record Timing(double wall, double cpu) {
        @Override
        public String toString() {
            return "%.3f s (wall %.3f s)".formatted(cpu, wall);
        }
    }

    public static void main(String[] arguments) {
        String text = generateInput(1 << 20);
        Timing cold = measure(() -> parse(text));
        List<Timing> warm = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            warm.add(measure(() -> parse(text)));
        }
        warm.sort(Comparator.comparingDouble(Timing::cpu));
        Timing doubleSize = measure(() -> parse(text + text));
        Timing format = measure(() -> format(text));
        System.out.printf(
                "1 MB of HCL: cold %s, warm %s; 2 MB %s; fmt %s; peak heap %d MB%n",
                cold, warm.get(ROUNDS / 2), doubleSize, format, peakHeap() >> 20);
    }

    private static long peakHeap() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getPeakUsage().getUsed())
                .sum();
    }

    private static void parse(String text) {
        Diagnostics diagnostics = new Diagnostics();
        if (HclSyntax.parseHcl(new SourceFile("bench.hcl", text), diagnostics)
                        .body()
                        .blocks()
                        .isEmpty()
                || diagnostics.hasErrors()) {
            throw new IllegalStateException("The benchmark input is invalid: " + diagnostics.list());
        }
    }

    private static void format(String text) {
        if (HclFormatter.format(new SourceFile("bench.hcl", text), new Diagnostics())
                .isEmpty()) {
            throw new IllegalStateException("The benchmark input is invalid");
        }
    }

    private static Timing measure(Runnable action) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long startNanos = System.nanoTime();
        long cpu = threads.getCurrentThreadCpuTime();
        action.run();
        return new Timing((System.nanoTime() - startNanos) / 1e9, (threads.getCurrentThreadCpuTime() - cpu) / 1e9);
    }

    /** Generates realistic blocks until the text reaches the given size in bytes. */
    private static String generateInput(int bytes) {
        StringBuilder text = new StringBuilder(bytes + 1000);
        int size = 0;
        for (int number = 0; size < bytes; number++) {
            String block = """
                # The host number %1$d, in rack %2$d.
                host "worker-%1$d" {
                  for_each = { for name, each in local.workers : name => each if each.rack == %2$d && !each.retired }
                  name     = "worker-${each.key}-%1$d" // unique
                  driver "generic" {
                    address = cidrhost("10.%2$d.0.0/16", %1$d + 2 * (var.offset - 1))
                    user    = "vagrant"
                    key     = var.keys["rack-%2$d"][0].path
                    ports   = [22, 2376, 2377, 7946, 4789]
                  }
                  engine {
                    labels = { size = "small", role = each.value.manager ? "manager" : "worker", "rack.id" = "%2$d" }
                    notes  = <<-EOT
                      Host ${each.key} of %%{ if var.test }the test%%{ else }the house%%{ endif }.
                      Ünïcode, and a second line.
                    EOT
                  }
                }

                """.formatted(number, number % 250);
            text.append(block);
            size += block.getBytes(StandardCharsets.UTF_8).length;
        }
        return text.toString();
    }
}

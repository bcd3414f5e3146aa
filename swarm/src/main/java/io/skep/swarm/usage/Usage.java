package io.skep.swarm.usage;

/**
 * The CPU and memory that something uses, and may use.
 *
 * @param cpus the CPUs that were busy, on average
 * @param memory in bytes, without the cache that the kernel can drop
 * @param cpuLimit in CPUs, or 0 if there is no limit
 * @param memoryLimit in bytes, or 0 if there is no limit
 */
public record Usage(double cpus, double cpuLimit, long memory, long memoryLimit) {

    /** The sum has a limit only if both parts have one. */
    public Usage plus(Usage other) {
        return new Usage(
                cpus + other.cpus,
                cpuLimit > 0 && other.cpuLimit > 0 ? cpuLimit + other.cpuLimit : 0,
                memory + other.memory,
                memoryLimit > 0 && other.memoryLimit > 0 ? memoryLimit + other.memoryLimit : 0);
    }

    /** Returns the used part of the CPU limit, or 0 without one. */
    public double cpuShare() {
        return cpuLimit > 0 ? cpus / cpuLimit : 0;
    }

    /** Returns the used part of the memory limit, or 0 without one. */
    public double memoryShare() {
        return memoryLimit > 0 ? (double) memory / memoryLimit : 0;
    }
}

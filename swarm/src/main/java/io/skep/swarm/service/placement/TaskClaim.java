package io.skep.swarm.service.placement;

import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.PortConfig;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.engineapi.document.TaskTemplate;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The CPU, memory and host ports that one or more tasks reserve on their node, and that other tasks therefore cannot
 * use. A node that does not report its CPU or memory is assumed to have enough.
 *
 * @param nanoCpus the reserved CPU, in billionths of a CPU
 * @param memoryBytes the reserved memory
 * @param hostPorts the fixed ports that are published in host mode, such as {@code 80/tcp}
 */
public record TaskClaim(long nanoCpus, long memoryBytes, Set<String> hostPorts) {
    /** What an empty node holds. */
    public static final TaskClaim NONE = new TaskClaim(0, 0, Set.of());

    public TaskClaim {
        hostPorts = Set.copyOf(hostPorts);
    }

    /** Reads what a task from the Engine API holds. */
    public static TaskClaim ofTask(SwarmTask task) {
        return of(task.template(), task.ports());
    }

    /** Reads what a task with this template and these published ports holds. */
    public static TaskClaim of(TaskTemplate template, List<PortConfig> ports) {
        return new TaskClaim(
                template.reservedNanoCpus(),
                template.reservedMemory(),
                ports.stream()
                        .filter(port -> port.hostMode() && port.published() != 0)
                        .map(port -> port.published() + "/" + port.protocol())
                        .collect(Collectors.toSet()));
    }

    static TaskClaim of(ServiceSpec service) {
        ServiceSpec.Reservations reservations = service.resources().reservations();
        return new TaskClaim(
                reservations.nanoCpus(),
                reservations.memory().known().orElse(0L),
                service.ports().stream()
                        .filter(port -> port.isHostMode()
                                && port.published().known().orElse(0L) != 0
                                && !port.protocol().isUnknown())
                        .map(port ->
                                port.published().get() + "/" + port.protocol().get())
                        .collect(Collectors.toSet()));
    }

    /** Returns what this and the other claim hold together. */
    public TaskClaim plus(TaskClaim other) {
        Set<String> ports = new HashSet<>(hostPorts);
        ports.addAll(other.hostPorts);
        return new TaskClaim(nanoCpus + other.nanoCpus, memoryBytes + other.memoryBytes, ports);
    }

    /** Returns whether any CPU or memory is reserved. */
    public boolean reserves() {
        return nanoCpus > 0 || memoryBytes > 0;
    }

    /** Returns whether the two claims cannot be on one node because of a port. */
    public boolean sharesPortWith(TaskClaim other) {
        return !Collections.disjoint(hostPorts, other.hostPorts);
    }

    /** Returns whether a node has the CPU and the memory for this claim, beside what its tasks hold. */
    public boolean fitsBeside(TaskClaim held, NodeView node) {
        return timesBeside(held, node) > 0;
    }

    /** Returns how many such claims fit on an empty node. */
    long timesOn(NodeView node) {
        return Math.min(timesBeside(NONE, node), hostPorts.isEmpty() ? Integer.MAX_VALUE : 1);
    }

    private long timesBeside(TaskClaim held, NodeView node) {

        return Math.min(
                times(nanoCpus, held.nanoCpus, node.nanoCpus()),
                times(memoryBytes, held.memoryBytes, node.memoryBytes()));
    }

    private static long times(long wanted, long held, OptionalLong total) {
        return wanted <= 0 || total.isEmpty() ? Integer.MAX_VALUE : (total.getAsLong() - held) / wanted;
    }
}

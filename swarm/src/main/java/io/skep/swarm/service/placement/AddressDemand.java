package io.skep.swarm.service.placement;

import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.service.spec.ServiceSpec;

/**
 * The number of IP addresses that a service needs on each of its networks.
 *
 * @param tasks the number of concurrent tasks; for a global service, the number of nodes that are certain to be
 *     eligible
 * @param surge the number of additional tasks during a start-first update
 * @param virtualIps the number of virtual IPs: one per service with the endpoint mode {@code vip}
 */
public record AddressDemand(long tasks, long surge, long virtualIps) {

    /** Returns the demand of a service in a swarm with the given number of nodes. */
    public static AddressDemand of(Entries values, long nodeCount) {
        ServiceSpec spec = ServiceSpec.of(values);
        long tasks = spec.replicas();
        if (spec.mode().isGlobal()) {
            tasks = spec.constraints().isEmpty() ? nodeCount : 0;
        } else if (spec.mode().isJob()) {
            tasks = Math.min(tasks, spec.maxConcurrent().orElse(tasks));
        }
        long parallelism = spec.update().parallelism();
        long surge = parallelism == 0 ? tasks : Math.min(parallelism, tasks);
        return new AddressDemand(tasks, spec.update().startsFirst() ? surge : 0, spec.hasVirtualIp() ? 1 : 0);
    }

    /** Returns the combined demand of two services on the same network. */
    public AddressDemand plus(AddressDemand other) {
        return new AddressDemand(tasks + other.tasks, surge + other.surge, virtualIps + other.virtualIps);
    }
}

package io.skep.swarm.service.placement;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.spec.ModeMapper;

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
    public static AddressDemand of(Entries spec, long nodeCount) {
        long tasks = Values.longOf(spec, "replicas").orElse(1L);
        if (ModeMapper.isGlobal(spec)) {
            tasks = Values.textsOf(spec, "constraints").isEmpty() ? nodeCount : 0;
        } else if (ModeMapper.isJob(spec)) {
            tasks = Math.min(tasks, Values.longOf(spec, "max_concurrent").orElse(tasks));
        }
        Entries update = Values.entriesOf(spec, "update");
        long surge = 0;
        if (Values.textOf(update, "order").filter("start-first"::equals).isPresent()) {
            long parallelism = Values.longOf(update, "parallelism").orElse(1L);
            surge = parallelism == 0 ? tasks : Math.min(parallelism, tasks);
        }
        boolean hasVirtualIp =
                Values.textOf(spec, "endpoint_mode").orElse("vip").equals("vip");
        return new AddressDemand(tasks, surge, hasVirtualIp ? 1 : 0);
    }

    /** Returns the combined demand of two services on the same network. */
    public AddressDemand plus(AddressDemand other) {
        return new AddressDemand(tasks + other.tasks, surge + other.surge, virtualIps + other.virtualIps);
    }
}

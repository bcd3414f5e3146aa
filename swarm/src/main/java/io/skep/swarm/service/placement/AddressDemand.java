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
 * @param virtual the number of virtual IPs, which is one for a service that has one
 */
public record AddressDemand(long tasks, long surge, long virtual) {

    /** Returns the demand of a service in a swarm with the given number of nodes. */
    public static AddressDemand of(Entries spec, long nodes) {
        long tasks = Values.longOf(spec, "replicas").orElse(1L);
        if (ModeMapper.global(spec)) {
            tasks = Values.textsOf(spec, "constraints").isEmpty() ? nodes : 0;
        } else if (ModeMapper.job(spec)) {
            tasks = Math.min(tasks, Values.longOf(spec, "max_concurrent").orElse(tasks));
        }
        Entries update = Values.entriesOf(spec, "update");
        long surge = 0;
        if (Values.textOf(update, "order").filter("start-first"::equals).isPresent()) {
            long atOnce = Values.longOf(update, "parallelism").orElse(1L);
            surge = atOnce == 0 ? tasks : Math.min(atOnce, tasks);
        }
        boolean virtual = Values.textOf(spec, "endpoint_mode").orElse("vip").equals("vip");
        return new AddressDemand(tasks, surge, virtual ? 1 : 0);
    }

    /** Returns the combined demand of two services on the same network. */
    public AddressDemand plus(AddressDemand other) {
        return new AddressDemand(tasks + other.tasks, surge + other.surge, virtual + other.virtual);
    }
}

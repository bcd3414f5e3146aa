package io.skep.swarm.service.task;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.document.TaskTemplate;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The grace period of a task whose service sets none. From Docker Engine 29.7, that is the engine's {@code default-stop-timeout}.
 * A task may be on any node, so the longest one counts.
 */
public record DefaultStopTimeout(Duration period) {

    public static Duration of(ApplyContext context) {
        return longest(context.outputs(Kinds.ENGINE).keySet().stream()
                .flatMap(engine -> Stream.of(
                        context.plannedSpec(engine), context.observed(engine).valuesOrNone())));
    }

    public static Duration of(PlanContext context) {
        return context.once(
                        DefaultStopTimeout.class,
                        () -> new DefaultStopTimeout(longest(context.addresses(Kinds.ENGINE).stream()
                                .flatMap(engine -> Stream.concat(
                                        context.spec(engine).stream(), context.valuesBefore(engine).stream())))))
                .period();
    }

    private static Duration longest(Stream<Entries> engines) {
        return engines.flatMap(
                        engine -> Values.longOf(Values.entriesOf(engine, "options"), "default-stop-timeout").stream())
                .map(Duration::ofSeconds)
                .reduce(TaskTemplate.DEFAULT_GRACE_PERIOD, (one, other) -> one.compareTo(other) < 0 ? other : one);
    }
}

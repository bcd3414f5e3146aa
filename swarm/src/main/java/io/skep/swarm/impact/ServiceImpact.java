package io.skep.swarm.impact;

import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader.Default;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a plan may do to the tasks and the data of one service. It is an upper bound, and holds no sensitive value.
 *
 * @param service the service's address; for one that skep does not manage, {@code service.} and its name
 * @param managed whether skep manages the service
 * @param effects every way in which the plan may stop tasks, the most sweeping first
 * @param attributes the changed attributes that make an update replace tasks
 * @param volumes all of the service's local volumes and bind mounts
 * @param leftBehind those of them whose data may stay on a node while the tasks that used it run elsewhere, or end
 * @param destroyedHosts the hosts that the plan destroys and that may hold some of the service's data
 * @param unplaceable whether the nodes cannot run all of the service's tasks after the apply
 * @param rollouts how many rolling updates replace its tasks. A replaced network takes two: one attaches the service to
 *     the new network, and one detaches it from the old one, so that any two tasks always share a network.
 * @param gracePeriod present if the plan may wait long for the tasks, or may not give them their time
 */
public record ServiceImpact(
        Address service,
        boolean managed,
        List<TaskStop> effects,
        List<String> attributes,
        List<String> volumes,
        List<String> leftBehind,
        List<Address> destroyedHosts,
        boolean unplaceable,
        int rollouts,
        Optional<LongGracePeriod> gracePeriod,
        Serving serving) {

    /**
     * A {@code stop_grace_period} above the default that matters to the plan.
     *
     * @param cutShort whether the plan may kill a task before the period ends. If not, a step waits for the tasks.
     */
    public record LongGracePeriod(Duration length, boolean cutShort) {}

    /** Precedes the path of an anonymous volume in {@link #leftBehind}. No volume's name has a space, and a bind source starts with a slash. */
    static final String ANONYMOUS = "the anonymous volume at ";

    public ServiceImpact {
        effects = effects.stream().distinct().sorted().toList();
        attributes = List.copyOf(attributes);
        volumes = List.copyOf(volumes);
        leftBehind = List.copyOf(leftBehind);
        destroyedHosts = List.copyOf(destroyedHosts);
    }

    /** Returns whether the plan leaves the service and its data alone. */
    boolean isEmpty() {
        return effects.isEmpty() && leftBehind.isEmpty() && destroyedHosts.isEmpty() && !unplaceable;
    }

    /** Returns the form in which a plan stores this. The keys belong to the format of saved plans. */
    Entries toStored() {
        return Entries.NONE
                .with("address", Values.text(service.toString()))
                .with("managed", Values.bool(managed))
                .with(
                        "effects",
                        Values.texts(effects.stream().map(TaskStop::key).toList()))
                .with("attributes", Values.texts(attributes))
                .with("volumes", Values.texts(volumes))
                .with("left_behind", Values.texts(leftBehind))
                .with(
                        "destroyed_hosts",
                        Values.texts(
                                destroyedHosts.stream().map(Address::toString).toList()))
                .with("unplaceable", Values.bool(unplaceable))
                .with("serving", serving.toStored())
                .with("rollouts", rollouts > 1 ? Values.number(rollouts) : Value.NOTHING)
                .with(
                        "grace_seconds",
                        gracePeriod
                                .<Value>map(
                                        period -> Values.number(period.length().toSeconds()))
                                .orElse(Value.NOTHING))
                .with(
                        "grace_cut_short",
                        gracePeriod
                                .<Value>map(period -> Values.bool(period.cutShort()))
                                .orElse(Value.NOTHING));
    }

    /** The stored form, as {@link #toStored} writes it. */
    record Stored(
            String address,
            boolean managed,
            List<String> effects,
            List<String> attributes,
            List<String> volumes,
            List<String> leftBehind,
            List<String> destroyedHosts,
            boolean unplaceable,
            @Default("1") int rollouts,
            Optional<Long> graceSeconds,
            boolean graceCutShort,
            Serving.Stored serving) {

        ServiceImpact toImpact() {
            List<TaskStop> causes = Stream.of(TaskStop.values())
                    .filter(effect -> effects.contains(effect.key()))
                    .toList();
            return new ServiceImpact(
                    Address.parse(address),
                    managed,
                    causes,
                    attributes,
                    volumes,
                    leftBehind,
                    destroyedHosts.stream().map(Address::parse).toList(),
                    unplaceable,
                    rollouts,
                    graceSeconds.map(seconds -> new LongGracePeriod(Duration.ofSeconds(seconds), graceCutShort)),
                    serving.toServing(causes));
        }
    }

    /** Returns the data of {@link #leftBehind} that Swarm removes with the tasks' containers. */
    public List<String> erased() {
        return leftBehind.stream().filter(name -> name.startsWith(ANONYMOUS)).toList();
    }

    /**
     * Returns the data of {@link #leftBehind} that stays on its node: everything but the anonymous
     * volumes.
     */
    public List<String> stranded() {
        return leftBehind.stream().filter(name -> !name.startsWith(ANONYMOUS)).toList();
    }
}

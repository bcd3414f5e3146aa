package io.skep.cli.readback;

import io.skep.cli.impact.PlanImpact;
import io.skep.plans.core.apply.ReadBack;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.impact.HostImpact;
import io.skep.swarm.impact.SwarmImpact;
import io.skep.swarm.manager.NodeSpec;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.volume.PlaceVolume;
import io.skep.swarm.volume.copy.EraseOldCopy;
import io.skep.swarm.volume.copy.RestoreOldCopy;
import io.skep.swarm.volume.copy.RestoreVolume;
import io.skep.swarm.volume.copy.StrandedCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers the two questions by which a difference after an apply is judged:
 *
 * <ul>
 *   <li>Did the plan announce it? Then it is <em>planned</em>. The methods that start with {@code may} tell.
 *   <li>Did a step work on the thing that changed? Then an unannounced difference is <em>unplanned</em>, and otherwise
 *       it is <em>unrelated</em>. The methods that start with {@code has} tell.
 * </ul>
 */
final class Expectation {

    private final PlanIndex index;
    private final PlanImpact impact;
    private final Footprint started;
    private final Map<String, Address> startedServices;
    private final Map<String, Address> volumes;
    private final Map<String, List<TaskStop>> taskStops = new HashMap<>();
    private final Map<Address, HostImpact> hosts = new HashMap<>();
    private final boolean movesNetworks;

    /** False if the swarm was not surveyed, or the plan was saved without a forecast for the services. */
    private final boolean listsAllServices;

    /** Creates the expectation. {@code volumes} has the declared volumes that existed, by their names in Docker. */
    Expectation(Plan plan, ReadBack.Reach reach, Map<String, Address> volumes) {
        this.index = new PlanIndex(plan);
        this.impact = PlanImpact.of(plan);
        this.started = Footprint.of(reach.started());
        this.startedServices = started.byName(Kinds.SERVICE);
        this.volumes = volumes;
        this.movesNetworks = !started.byName(Kinds.NETWORK).isEmpty();
        Optional<SwarmImpact> forecast = SwarmImpact.fromStored(plan.metadata().forecasts());
        this.listsAllServices = forecast.filter(SwarmImpact::complete).isPresent();
        if (forecast.isEmpty()) {
            for (Address service : effects().subjects(Effect.StopsTasks.class)) {
                effects()
                        .on(service, Effect.StopsTasks.class)
                        .forEach(stop -> taskStopsOf(service).add(stop.cause()));
            }
        }

        impact.services().forEach(service -> taskStopsOf(service.service()).addAll(service.effects()));
        impact.hosts().forEach(host -> hosts.put(host.host(), host));
    }

    private List<TaskStop> taskStopsOf(Address service) {
        return taskStops.computeIfAbsent(
                ObjectNames.dockerName(service.withoutDeposedSuffix()), _ -> new ArrayList<>());
    }

    PlanEffects effects() {
        return index.effects();
    }

    HostImpact impactOn(Address host) {
        return hosts.getOrDefault(host, HostImpact.untouched(host));
    }

    boolean mayRestartEngine(Address host) {
        return effects().has(host, Effect.EngineDown.class);
    }

    /** Returns whether the impact names the end of a service's task on a host. */
    boolean mayStopTask(SwarmService service, Optional<Address> host) {
        List<TaskStop> stops = taskStops.getOrDefault(service.name(), List.of());
        boolean interrupted = host.filter(this::mayInterrupt).isPresent();
        if (stops.isEmpty()) {
            return interrupted && !listsAllServices;
        }
        boolean onlyOnInterruptedNodes = stops.equals(List.of(TaskStop.RESCHEDULE));
        // A start-first service gets an extra replica during a drain. The swarm may then stop a task on any node.
        return interrupted || service.startsFirst() || !onlyOnInterruptedNodes;
    }

    boolean mayInterrupt(Address host) {
        Address current = host.withoutDeposedSuffix();
        return effects().interrupts(current)
                || index.change(host) instanceof Change.Delete
                || index.change(current) instanceof Change.Replace;
    }

    /** Returns whether the plan erases, retires, restores or moves the declared volume of this name. */
    boolean mayTakeVolume(String name) {
        Address volume = volumes.get(name);
        if (volume == null) {
            return false;
        }
        boolean moves =
                impact.volumes().stream().anyMatch(moved -> moved.address().equals(volume.toString()));
        return moves
                || effects().has(volume, Effect.ReplacesData.class)
                || effects().has(volume, Effect.ErasesData.class)
                || effects().has(volume, Effect.RetiresData.class);
    }

    /** Returns whether a declared volume of this name was on a host before the apply. */
    boolean wasHeldBy(String name, Address host) {
        return Optional.ofNullable(volumes.get(name))
                .flatMap(volume -> LocalVolumeSpec.ifLocal(index.before(volume)))
                .filter(before -> before.hostAddress().equals(host))
                .isPresent();
    }

    /** Returns whether a step is there to bring back or to erase the old copy of this name. */
    boolean worksOnOldCopy(String name) {
        return index.plan().steps().stream().anyMatch(planned -> switch (planned.step()) {
            case RestoreOldCopy restore -> restore.copy().equals(name);
            case EraseOldCopy erase -> erase.copy().equals(name);
            case PlaceVolume place -> isOldCopyOfNewVolume(name, place.address());
            case RestoreVolume restore -> isOldCopyOfNewVolume(name, restore.address());
            default -> false;
        });
    }

    private boolean isOldCopyOfNewVolume(String name, Address volume) {
        return index.spec(volume)
                .flatMap(LocalVolumeSpec::ifLocal)
                .filter(spec -> !volumes.containsKey(spec.name()) && name.startsWith(spec.name() + ".old-"))
                .isPresent();
    }

    /** Returns whether a step is there to rename the stranded copy that has this name on a host. */
    boolean setsAside(String name, Address host) {
        return index.plan().steps().stream()
                .anyMatch(planned -> planned.step() instanceof StrandedCopy.SetAside step
                        && step.name().equals(name)
                        && step.target().equals(host));
    }

    /** Returns whether the plan erases the old copy of this name on a host. */
    boolean erasesOldCopy(String name, Address host) {
        return effects().on(host, Effect.ErasesOldCopy.class).contains(new Effect.ErasesOldCopy(host, name));
    }

    /** Returns whether the plan leaves a host's node drained on purpose. */
    boolean keepsDrained(Address host) {
        return index.spec(host.node())
                        .filter(spec -> NodeSpec.of(spec).isDrained())
                        .filter(_ -> !effects().has(host.node(), Effect.ActivatesNode.class))
                        .isPresent()
                || effects().on(host.node(), Effect.DrainsNode.class).stream()
                        .anyMatch(drain -> drain.purpose() == DrainPurpose.AVAILABILITY);
    }

    boolean hasWorkedOn(Address resource) {
        return started.resources().contains(resource);
    }

    boolean hasWorkedOnHost(Address host) {
        return started.hosts().contains(host);
    }

    /** Returns whether the plan interrupts the tasks that use the declared volume of this name. */
    boolean mayPauseUsersOf(String name) {
        Address volume = volumes.get(name);
        return volume != null && effects().has(volume, Effect.InterruptsUsers.class);
    }

    boolean hasWorkedOnVolume(String name) {
        Address volume = volumes.get(name);
        return volume != null && hasWorkedOn(volume);
    }

    /**
     * Returns whether a step may have updated a service. That includes any step on a network, which updates the
     * attached services.
     */
    boolean hasWorkedOnService(String service) {
        return startedServices.containsKey(service) || movesNetworks;
    }

    /** Returns whether a step has set a service's number of replicas, which an autoscaler may also do. */
    boolean hasScaled(String service) {
        Address address = startedServices.get(service);
        return address != null
                && index.differences(address).stream()
                        .anyMatch(difference -> difference.path().equals("replicas"));
    }
}

package io.skep.cli.impact;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.EarlyPlanContext;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanIndex;
import io.skep.plans.effect.DrainPurpose;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.LossKind;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.provision.engine.rules.RestartCauses;
import io.skep.provision.firewall.ClosedPorts;
import io.skep.swarm.impact.HostImpact;
import io.skep.swarm.impact.ServiceImpact;
import io.skep.swarm.impact.SwarmImpact;
import io.skep.swarm.volume.VolumeImpact;
import io.skep.swarm.volume.backup.DoomedSnapshots;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What applying a plan does to a running cluster. It is derived from the effects and the order of the plan's steps, and
 * from the plan's forecasts: the predictions that were stored in the plan when it was made. If a saved plan has no
 * forecast for the services, one is derived from its changes.
 *
 * @param drains the drained nodes in batches; the nodes of one batch may be out of service together
 * @param undrainedRestarts the hosts whose engine stops although no step drains it
 * @param reboots the machines that reboot, with or without a drain
 * @param poweredOff the machines that are powered off, and stay so
 * @param uninstalled the hosts that stay, but whose running engine is uninstalled
 * @param restartCauses why an engine restarts, by its host's address, if a change of the engine is the cause
 * @param hosts the hosts on which the plan may affect things that skep does not manage, such as standalone containers
 * @param outlooks whether each service whose tasks may stop keeps serving
 * @param quorum empty if the plan creates or dissolves the swarm, or leaves out some of its managers
 * @param volumes the declared volumes that are moved or restored
 * @param replacedData the declared volumes that get other data, while their present data becomes an old copy
 * @param providerUpdates the resources that a provider changes in place, with effects that skep cannot know
 * @param hiddenImages the hosts whose engine may no longer see its existing images after the change
 * @param closedPorts the ports in use that a firewall change closes
 * @param units the units that host settings stop or restart
 * @param waysBack where the data of each removed or replaced volume can be recovered from
 * @param doomedSnapshots the snapshots that the next backup removes, because the plan shortens {@code keep}
 */
public record PlanImpact(
        List<List<Drain>> drains,
        List<Address> undrainedRestarts,
        List<HostReboot> reboots,
        List<Address> poweredOff,
        List<Address> uninstalled,
        Map<String, String> restartCauses,
        List<HostImpact> hosts,
        SwarmImpact swarm,
        List<ServiceOutlook> outlooks,
        Optional<QuorumMargin> quorum,
        List<PermanentLoss> losses,
        List<VolumeImpact> volumes,
        List<Address> replacedData,
        List<Address> providerUpdates,
        List<Address> hiddenImages,
        List<ClosedPorts> closedPorts,
        List<InterruptedUnit> units,
        List<WayBack> waysBack,
        List<DoomedSnapshots> doomedSnapshots) {

    /** A node whose tasks are stopped. */
    public record Drain(Address node, DrainPurpose purpose, boolean manager) {}

    public PlanImpact {
        drains = drains.stream().map(List::copyOf).toList();
        undrainedRestarts = List.copyOf(undrainedRestarts);
        hosts = List.copyOf(hosts);
        losses = List.copyOf(losses);
    }

    /** Computes the impact of a plan. Contacts no host. */
    public static PlanImpact of(Plan plan) {
        PlanIndex index = new PlanIndex(plan);
        PlanEffects effects = index.effects();
        SwarmImpact swarm = SwarmImpact.fromStored(plan.metadata().forecasts())
                .orElseGet(() -> SwarmImpact.of(new EarlyPlanContext(index)));
        List<Address> undrained = effects.subjects(Effect.EngineDown.class).stream()
                .filter(host -> swarm.onlyNode() || !isDrainedMeanwhile(host, index))
                .toList();
        List<HostImpact> hosts = HostImpact.fromStored(plan.metadata().forecasts(), effects);
        List<DoomedSnapshots> doomed =
                DoomedSnapshots.fromStored(plan.metadata().forecasts(), effects);
        return new PlanImpact(
                DrainOrder.of(index, swarm.onlyNode()),
                undrained,
                HostReboot.of(index),
                List.copyOf(effects.subjects(Effect.StopsMachine.class)),
                List.copyOf(effects.subjects(Effect.StopsEngine.class)),
                RestartCauses.fromStored(plan.metadata().forecasts()),
                hosts,
                swarm,
                ServiceOutlook.of(plan, swarm.services()),
                QuorumMargin.of(index),
                PermanentLoss.of(effects, swarm, hosts, doomed),
                VolumeImpact.fromStored(plan.metadata().forecasts()),
                List.copyOf(effects.subjects(Effect.ReplacesData.class)),
                List.copyOf(effects.subjects(Effect.UpdatesProviderObject.class)),
                List.copyOf(effects.subjects(Effect.HidesData.class)),
                ClosedPorts.fromStored(plan.metadata().forecasts(), effects),
                InterruptedUnit.of(index),
                WayBack.of(index),
                doomed);
    }

    /**
     * Returns whether a host's node is drained while its engine is down, and then returns on the same machine. The
     * drain of a host that is removed or replaced does not count, so engine restarts on that machine are listed
     * separately.
     */
    private static boolean isDrainedMeanwhile(Address host, PlanIndex index) {
        return index.effects().on(host.node(), Effect.DrainsNode.class).stream()
                .anyMatch(drain -> drain.purpose() == DrainPurpose.RESTART
                        || (drain.purpose() == DrainPurpose.REPLACE
                                && !(index.change(host) instanceof Change.Replace)));
    }

    /** Returns the reboot of a host, or of a node's host. */
    public Optional<HostReboot> rebootOf(Address hostOrNode) {
        return reboots.stream()
                .filter(reboot -> reboot.host().equals(hostOrNode.host()))
                .findFirst();
    }

    /** Returns the services whose tasks may stop. */
    public List<ServiceImpact> services() {
        return swarm.services().stream()
                .filter(service -> !service.effects().isEmpty())
                .toList();
    }

    /**
     * Returns the services whose tasks may leave their data behind on a node. Services whose local volumes may be
     * destroyed are left out, because {@link #losses} lists them.
     */
    public List<ServiceImpact> leavingData() {
        return swarm.services().stream()
                .filter(service -> !service.stranded().isEmpty())
                .filter(service -> losses.stream()
                        .noneMatch(loss -> loss.kind() == LossKind.LOCAL_VOLUMES
                                && loss.address().equals(service.service())))
                .toList();
    }

    /** Returns the services that need more tasks than the nodes can run after the apply. */
    public List<Address> unplaceable() {
        return swarm.services().stream()
                .filter(ServiceImpact::unplaceable)
                .map(ServiceImpact::service)
                .toList();
    }

    /** Returns whether the plan interrupts nothing, loses nothing and never lowers the quorum margin. */
    public boolean isEmpty() {
        return drains.isEmpty()
                && undrainedRestarts.isEmpty()
                && reboots.isEmpty()
                && hosts.isEmpty()
                && services().isEmpty()
                && leavingData().isEmpty()
                && swarm.complete()
                && losses.isEmpty()
                && volumes.isEmpty()
                && replacedData.isEmpty()
                && providerUpdates.isEmpty()
                && hiddenImages.isEmpty()
                && closedPorts.isEmpty()
                && units.isEmpty()
                && doomedSnapshots.isEmpty()
                && quorum.flatMap(QuorumMargin::step).isEmpty();
    }
}

package io.skep.swarm.impact;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.impact.HostContents.OtherSwarm;
import io.skep.swarm.impact.HostContents.OwnersContainer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a plan may do to things on one host that skep does not manage: standalone containers, volumes, and the tasks of
 * another swarm. For example, an engine upgrade restarts a container from {@code docker run}, and removes one from
 * {@code docker run --rm}.
 *
 * <p>A plan stores this among its forecasts, so that it can be shown without reading the host again.
 *
 * @param read false if the host's engine was not read, so that anything on it may be affected
 * @param volumes the local volumes that are lost with the machine, and that skep does not own
 * @param otherSwarm present if the engine is a node that this topology does not manage
 */
public record HostImpact(
        Address host,
        boolean read,
        List<AffectedContainer> containers,
        List<String> volumes,
        Optional<OtherSwarm> otherSwarm) {

    private static final String KEY = "hosts";
    private static final SpecReader<Forecasts> READER = SpecReader.of(Forecasts.class);

    /** What happens to a container. Saved plans and JSON output use the names in lower case. */
    public enum ContainerFate {
        /** It stops with the engine, and skep starts it again. */
        RESTART,
        /** It stops with a machine that is powered off, or with an engine that is uninstalled. */
        STOP,
        /** It loses its overlay networks when the host leaves the swarm. */
        DISCONNECT,
        /** The engine removes it when it stops. */
        AUTO_REMOVE,
        /** Its machine is deleted. */
        REMOVE;

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean isLoss() {
            return this == AUTO_REMOVE || this == REMOVE;
        }
    }

    /** A container that is no task. */
    public record AffectedContainer(String name, ContainerFate fate) {}

    public HostImpact {
        containers = List.copyOf(containers);
        volumes = List.copyOf(volumes);
    }

    /** Returns the hosts whose engine goes down, whose machine is deleted, or whose node leaves the swarm. */
    static SortedSet<Address> affectedHosts(PlanEffects effects) {
        SortedSet<Address> hosts = effects.subjects(Effect.EngineDown.class);
        hosts.addAll(effects.subjects(Effect.DeletesMachine.class));
        effects.subjects(Effect.EndsMembership.class).forEach(node -> hosts.add(node.host()));
        return hosts;
    }

    /**
     * Returns the impacts in a plan's forecasts, without the empty ones. An affected host that has no forecast counts
     * as unread.
     */
    public static List<HostImpact> fromStored(Entries forecasts, PlanEffects effects) {
        Map<Address, HostImpact> stored = new HashMap<>();
        READER.read(forecasts).hosts().stream()
                .map(StoredHost::toImpact)
                .forEach(impact -> stored.put(impact.host(), impact));
        return affectedHosts(effects).stream()
                .map(host -> stored.getOrDefault(host, unread(host)))
                .filter(impact -> !impact.equals(untouched(impact.host())))
                .toList();
    }

    static HostImpact unread(Address host) {
        return new HostImpact(host, false, List.of(), List.of(), Optional.empty());
    }

    public static HostImpact untouched(Address host) {
        return new HostImpact(host, true, List.of(), List.of(), Optional.empty());
    }

    /** Returns whether the plan destroys all that a host's engine holds. An uninstallation leaves that on the disk. */
    static boolean losesContents(Address host, PlanEffects effects) {
        return effects.has(host, Effect.DeletesMachine.class);
    }

    /** Works out the impact on a host's contents. {@code liveRestore} is whether containers outlast a restart of the engine. */
    static HostImpact of(Address host, HostContents contents, PlanEffects effects, boolean liveRestore) {
        List<AffectedContainer> containers = new ArrayList<>();
        for (OwnersContainer container : contents.containers()) {
            fate(container, host, effects, liveRestore)
                    .ifPresent(fate -> containers.add(new AffectedContainer(container.name(), fate)));
        }
        return new HostImpact(host, true, containers, contents.volumes(), contents.otherSwarm());
    }

    private static Optional<ContainerFate> fate(
            OwnersContainer container, Address host, PlanEffects effects, boolean liveRestore) {
        if (losesContents(host, effects)) {
            return Optional.of(ContainerFate.REMOVE);
        } else if (!container.running()) {
            return Optional.empty();
        }
        boolean staysDown = effects.has(host, Effect.StopsMachine.class) || effects.has(host, Effect.StopsEngine.class);
        boolean stops = staysDown
                || effects.has(host, Effect.RestartsMachine.class)
                || (effects.has(host, Effect.RestartsEngine.class) && !liveRestore);
        if (stops && container.autoRemove()) {
            return Optional.of(ContainerFate.AUTO_REMOVE);
        } else if (container.onOverlay() && effects.has(host.node(), Effect.EndsMembership.class)) {
            return Optional.of(ContainerFate.DISCONNECT);
        }
        if (!stops) {
            return Optional.empty();
        }
        return Optional.of(staysDown ? ContainerFate.STOP : ContainerFate.RESTART);
    }

    /** Returns the names of the containers whose fate passes a test. */
    public List<String> containerNames(Predicate<ContainerFate> test) {
        return containers.stream()
                .filter(container -> test.test(container.fate()))
                .map(AffectedContainer::name)
                .toList();
    }

    /**
     * Returns the losses that an earlier forecast did not list. There are none if that forecast could not read the
     * host, because it then warned that anything may be lost.
     */
    List<String> lossesBeyond(HostImpact earlier) {
        return earlier.read
                ? losses().stream()
                        .filter(Predicate.not(earlier.losses()::contains))
                        .toList()
                : List.of();
    }

    private List<String> losses() {
        return Stream.concat(
                        containerNames(ContainerFate::isLoss).stream().map(name -> "container " + name),
                        volumes.stream().map(name -> "volume " + name))
                .map(loss -> loss + " on " + host.label())
                .toList();
    }

    /** Returns the entries that a plan stores among its forecasts. The keys belong to the format of saved plans. */
    static Entries toStored(List<HostImpact> impacts) {
        return impacts.isEmpty()
                ? Entries.NONE
                : Entries.NONE.with(
                        KEY,
                        new Value.Items(impacts.stream()
                                .<Value>map(HostImpact::toStored)
                                .toList()));
    }

    private Entries toStored() {
        Map<String, String> fates = new TreeMap<>();
        containers.forEach(
                container -> fates.put(container.name(), container.fate().key()));
        return Entries.NONE
                .with("address", Values.text(host.toString()))
                .with("read", Values.bool(read))
                .with("containers", Values.textEntries(fates))
                .with("volumes", Values.texts(volumes))
                .with("other_swarm", otherSwarm.<Value>map(HostImpact::toStored).orElse(Value.NOTHING));
    }

    private static Entries toStored(OtherSwarm swarm) {
        return Entries.NONE
                .with("manager", Values.bool(swarm.manager()))
                .with("owner", swarm.owner().<Value>map(Values::text).orElse(Value.NOTHING))
                .with("services", Values.texts(swarm.services()));
    }

    private record Forecasts(List<StoredHost> hosts) {}

    private record StoredHost(
            String address,
            boolean read,
            SortedMap<String, String> containers,
            List<String> volumes,
            Optional<OtherSwarm> otherSwarm) {

        HostImpact toImpact() {
            List<AffectedContainer> affected = containers.entrySet().stream()
                    .map(entry -> new AffectedContainer(
                            entry.getKey(),
                            ContainerFate.valueOf(entry.getValue().toUpperCase(Locale.ROOT))))
                    .toList();
            return new HostImpact(Address.parse(address), read, affected, volumes, otherSwarm);
        }
    }
}

package io.skep.swarm.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.ErrorText;
import io.skep.swarm.document.ObservedValues;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Looks at the containers of one host, and says what is there in the words of the topology. */
final class LegacyRefresher {

    /** What an engine of before 23.0 keeps its networks in, which docker-machine's users set beside legacy Swarm. */
    static final String CLUSTER_STORE = "cluster_store";

    private final ReadContext window;
    private final RefreshTarget target;
    private final Map<LegacyRole, LegacyContainer> ours = new EnumMap<>(LegacyRole.class);

    private LegacyRefresher(ReadContext window, RefreshTarget target) {
        this.window = window;
        this.target = target;
    }

    static Observed look(ReadContext window, RefreshTarget target) throws InterruptedException {
        Address host = target.address().as("host");
        if (window.seen(host) instanceof Observed.Absent || window.seen(host.as("engine")) instanceof Observed.Absent) {
            return new Observed.Absent();
        }
        try {
            return new LegacyRefresher(window, target).at(HostEngines.look(window, host));
        } catch (RemoteException silent) {
            return new Observed.Unreachable(ErrorText.of(silent));
        }
    }

    private Observed at(EngineReader engine) throws RemoteException, InterruptedException {
        String store = engine.info().path("ClusterStore").asString("");
        Optional<Observed> foreign = Optional.empty();
        for (LegacyRole part : LegacyRole.values()) {
            Optional<LegacyContainer> found = LegacyContainers.of(engine, part, target.outputs());
            if (found.isEmpty()) {
                continue;
            }
            Optional<String> why = LegacyContainers.foreign(found.get(), part, window.ownership(), target.outputs());
            if (why.isEmpty()) {
                ours.put(part, found.get());
            } else if (foreign.isEmpty() && asked().contains(part)) {
                // The manager's where both are: its name stands for both.
                foreign = Optional.of(foreign(engine, found.get(), why.get()));
            }
        }
        // What is to go altogether goes, whoever took the other name meanwhile.
        boolean goes = target.wanted().isEmpty() && !ours.isEmpty();
        if (foreign.isPresent() && !goes) {
            return foreign.get();
        }
        return ours.isEmpty() ? new Observed.Absent() : new Observed.Present(values(), outputs(store));
    }

    private Set<LegacyRole> asked() {
        EnumSet<LegacyRole> asked = EnumSet.noneOf(LegacyRole.class);
        target.wanted().map(LegacyRole::of).ifPresent(asked::addAll);
        target.recorded().map(LegacyRole::of).ifPresent(asked::addAll);
        return asked;
    }

    private Observed foreign(EngineReader engine, LegacyContainer container, String why) {
        String remedy = OwnerLabels.unmarked(container.labels())
                ? "; take it up (import { to = " + target.address() + ", id = \"" + container.name()
                        + "\" }, or skep adopt), or remove it (docker rm -f " + container.name() + ")"
                : "";
        return new Observed.Foreign("a container " + container.name() + " is on " + engine.host() + ": " + why + remedy);
    }

    private Entries values() throws RemoteException, InterruptedException {
        Entries like = target.spec();
        LegacyContainer first = ours.values().iterator().next();
        ObservedValues seeing = new ObservedValues()
                .put(LegacySchema.ROLE, Values.text(first.part().word()))
                .put(LegacySchema.AGENT, Values.bool(first.part() == LegacyRole.AGENT || ours.containsKey(LegacyRole.AGENT)))
                .put(LegacySchema.DISCOVERY, Values.text(first.told().discovery()))
                .put(LegacySchema.IMAGE, Values.text(first.image()))
                .put(LegacySchema.EXPERIMENTAL, Values.bool(first.told().experimental()))
                .put(LegacySchema.ADVERTISE, like.get(LegacySchema.ADVERTISE));
        manager(seeing, Optional.ofNullable(ours.get(LegacyRole.MANAGER)), like);
        agent(seeing, Optional.ofNullable(ours.get(LegacyRole.AGENT)), like);
        return seeing.put(
                        LegacySchema.RUNNING, Values.bool(ours.values().stream().allMatch(LegacyContainer::running)))
                .put(LegacySchema.UNLIKE, Values.texts(unlike(first)))
                .entries();
    }

    private static void manager(ObservedValues seeing, Optional<LegacyContainer> manager, Entries like) {
        for (String name :
                List.of(LegacySchema.STRATEGY, LegacySchema.LISTEN, LegacySchema.OPTIONS, LegacySchema.TLS)) {
            // A host that is no manager tells nothing of it, and nothing comes of it there.
            seeing.put(name, like.get(name));
        }
        manager.map(LegacyContainer::told)
                .ifPresent(told -> seeing.put(LegacySchema.STRATEGY, Values.text(told.strategy()))
                        .put(LegacySchema.LISTEN, Values.text(told.listen()))
                        .put(LegacySchema.OPTIONS, Values.texts(told.options()))
                        .put(LegacySchema.TLS, Values.bool(told.tls())));
    }

    private static void agent(ObservedValues seeing, Optional<LegacyContainer> agent, Entries like) {
        seeing.put(LegacySchema.JOIN_OPTIONS, like.get(LegacySchema.JOIN_OPTIONS))
                .put(LegacySchema.ENGINE_PORT, like.get(LegacySchema.ENGINE_PORT));
        agent.map(LegacyContainer::told)
                .ifPresent(told -> seeing.put(LegacySchema.JOIN_OPTIONS, Values.texts(told.options()))
                        .put(LegacySchema.ENGINE_PORT, Values.number(told.port())));
    }

    private List<String> unlike(LegacyContainer first) throws RemoteException, InterruptedException {
        List<String> unlike = new ArrayList<>();
        // What is not wanted any more may be as it likes.
        Optional<String> address = target.wanted().isEmpty()
                ? Optional.empty()
                : Optional.of(AdvertiseAddress.of(window, target.address().as("host"), target.spec()));
        for (LegacyContainer each : ours.values()) {
            unlike.addAll(ContainerDocument.strange(each));
            boolean elsewhere = address.isPresent()
                    && (!address.get().equals(each.told().address())
                            || (each.part() == LegacyRole.MANAGER
                                    && each.told().port() != each.told().listenPort()));
            if (elsewhere) {
                unlike.add(each.name() + " advertises " + each.told().advertise());
            }
            if (!each.told().discovery().equals(first.told().discovery())) {
                unlike.add(each.name() + " has the discovery " + each.told().discovery());
            }
            if (!each.image().equals(first.image())) {
                unlike.add(each.name() + " is of the image " + each.image());
            }
            if (each.told().experimental() != first.told().experimental()) {
                unlike.add(each.name() + " is experimental, or the other is");
            }
        }
        return unlike.stream().sorted().toList();
    }

    private Entries outputs(String store) {
        ObservedValues outputs = new ObservedValues();
        ours.forEach((part, container) -> outputs.put(part.output(), Values.text(container.id())));
        Optional.ofNullable(ours.get(LegacyRole.MANAGER))
                .ifPresent(manager -> outputs.put("endpoint", Values.text(endpoint(manager.told()))));
        outputs.put(CLUSTER_STORE, Values.text(store));
        return OwnerLabels.kept(target.outputs(), outputs.entries());
    }

    /** What a docker client is told to reach a manager. */
    static String endpoint(LegacyArguments manager) {
        return "tcp://" + manager.advertise();
    }
}

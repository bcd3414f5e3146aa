package io.skep.swarm.cluster.legacy;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.manager.AdvertiseAddress;
import io.skep.swarm.manager.HostEngines;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the legacy Swarm containers of one host and reports them as the attributes of a {@code legacy_swarm} block. */
final class LegacyRefresher {

    static final String CLUSTER_STORE = "cluster_store";

    private final ReadContext context;
    private final RefreshTarget target;
    private final Map<LegacyRole, LegacyContainer> owned = new EnumMap<>(LegacyRole.class);

    private LegacyRefresher(ReadContext context, RefreshTarget target) {
        this.context = context;
        this.target = target;
    }

    static Observed refresh(ReadContext context, RefreshTarget target) throws InterruptedException {
        Address host = target.address().host();
        if (hasNoEngine(context, host)) {
            return new Observed.Absent();
        }
        try {
            return new LegacyRefresher(context, target).observe(HostEngines.reader(context, host));
        } catch (RemoteException e) {
            return new Observed.Unreachable(FailureMessage.of(e));
        }
    }

    static boolean hasNoEngine(ReadContext context, Address host) {
        return context.observed(host) instanceof Observed.Absent
                || context.observed(host.engine()) instanceof Observed.Absent;
    }

    private Observed observe(EngineReader engine) throws RemoteException, InterruptedException {
        String clusterStore = engine.info().clusterStore();
        Optional<Observed> foreign = Optional.empty();
        for (LegacyRole role : LegacyRole.values()) {
            Optional<LegacyContainer> found = LegacyContainer.find(engine, role, target.outputs());
            if (found.isEmpty()) {
                continue;
            }
            Optional<String> reason = found.get().foreignReason(role, context.ownership(), target.outputs());
            if (reason.isEmpty()) {
                owned.put(role, found.get());
            } else if (foreign.isEmpty() && isExpected(role)) {
                // If both containers are unmanaged, report the manager. An import by its name adopts both.
                foreign = Optional.of(foreignContainer(engine, found.get(), reason.get()));
            }
        }
        // During a destroy, report the owned container as present even if an unmanaged container now has the other
        // role's name.
        boolean destroying = target.desired().isEmpty() && !owned.isEmpty();
        if (foreign.isPresent() && !destroying) {
            return foreign.get();
        }
        return owned.isEmpty() ? new Observed.Absent() : new Observed.Present(observedValues(), outputs(clusterStore));
    }

    private boolean isExpected(LegacyRole role) {
        return Stream.of(target.desired(), target.stored())
                .flatMap(Optional::stream)
                .anyMatch(spec -> LegacySpec.of(spec).roles().contains(role));
    }

    private Observed foreignContainer(EngineReader engine, LegacyContainer container, String reason) {
        String remedy = OwnerLabels.hasNoOwner(container.labels())
                ? ". Adopt it with `skep adopt` or import { to = "
                        + target.address().reference() + ", id = \"" + container.name() + "\" }, or run `docker rm -f "
                        + container.name() + "` to remove it"
                : "";
        return new Observed.Foreign(
                "container " + container.name() + " already exists on " + engine.host() + ": " + reason + remedy);
    }

    private Entries observedValues() throws RemoteException, InterruptedException {
        Entries spec = target.spec();
        LegacyContainer first = owned.values().iterator().next();
        ObservedValues values = new ObservedValues()
                .put(LegacySpec.ROLE, Values.text(first.role().keyword()))
                .put(
                        LegacySpec.AGENT,
                        Values.bool(first.role() == LegacyRole.AGENT || owned.containsKey(LegacyRole.AGENT)))
                .put(LegacySpec.DISCOVERY, Values.text(first.arguments().discovery()))
                .put(LegacySpec.IMAGE, Values.text(first.image()))
                .put(LegacySpec.EXPERIMENTAL, Values.bool(first.arguments().experimental()))
                .put(LegacySpec.ADVERTISE, spec.get(LegacySpec.ADVERTISE));
        // A role that has no container has no settings to observe. Report the spec's, so that they show no differences.
        LegacyType.MANAGER_ATTRIBUTES.forEach(name -> values.put(name, spec.get(name)));
        LegacyType.AGENT_ATTRIBUTES.forEach(name -> values.put(name, spec.get(name)));
        owned.forEach((role, container) -> putRoleValues(values, role, container.arguments()));
        return values.put(
                        LegacySpec.RUNNING, Values.bool(owned.values().stream().allMatch(LegacyContainer::running)))
                .put(LegacySpec.UNLIKE, Values.texts(findDifferences(first)))
                .entries();
    }

    private static void putRoleValues(ObservedValues values, LegacyRole role, LegacyArguments arguments) {
        if (role == LegacyRole.MANAGER) {
            values.put(LegacySpec.STRATEGY, Values.text(arguments.strategy()))
                    .put(LegacySpec.LISTEN, Values.text(arguments.listen()))
                    .put(LegacySpec.OPTIONS, Values.texts(arguments.options()))
                    .put(LegacySpec.TLS, Values.bool(arguments.tls()));
        } else {
            values.put(LegacySpec.JOIN_OPTIONS, Values.texts(arguments.options()))
                    .put(LegacySpec.ENGINE_PORT, Values.number(arguments.port()));
        }
    }

    private List<String> findDifferences(LegacyContainer first) throws RemoteException, InterruptedException {
        List<String> differences = new ArrayList<>();
        // The advertised address does not matter for a resource that is no longer configured.
        Optional<String> address = target.desired().isEmpty()
                ? Optional.empty()
                : Optional.of(AdvertiseAddress.resolve(
                        context,
                        target.address().host(),
                        LegacySpec.of(target.spec()).advertiseAddr()));
        for (LegacyContainer container : owned.values()) {
            differences.addAll(LegacyContainerSpec.findDeviations(container));
            boolean advertiseDiffers = address.isPresent()
                    && (!address.get().equals(container.arguments().address())
                            || (container.role() == LegacyRole.MANAGER
                                    && container.arguments().port()
                                            != container.arguments().listenPort()));
            if (advertiseDiffers) {
                differences.add(container.name() + " advertises "
                        + container.arguments().advertise());
            }
            if (!container.arguments().discovery().equals(first.arguments().discovery())) {
                differences.add(container.name() + " has the discovery "
                        + container.arguments().discovery());
            }
            if (!container.image().equals(first.image())) {
                differences.add(container.name() + " is of the image " + container.image());
            }
            if (container.arguments().experimental() != first.arguments().experimental()) {
                differences.add(container.name() + " is experimental, or the other is");
            }
        }
        return differences.stream().sorted().toList();
    }

    private Entries outputs(String clusterStore) {
        ObservedValues outputs = new ObservedValues();
        owned.forEach((role, container) -> outputs.put(role.idOutput(), Values.text(container.id())));
        Optional.ofNullable(owned.get(LegacyRole.MANAGER))
                .ifPresent(manager -> outputs.put("endpoint", Values.text(endpoint(manager.arguments()))));
        outputs.put(CLUSTER_STORE, Values.text(clusterStore));
        return OwnerLabels.keepImportedFlag(target.outputs(), outputs.entries());
    }

    /** Returns the URL at which a Docker client reaches the manager. */
    static String endpoint(LegacyArguments manager) {
        return "tcp://" + manager.advertise();
    }
}

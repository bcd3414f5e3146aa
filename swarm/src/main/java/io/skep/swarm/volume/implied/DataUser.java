package io.skep.swarm.volume.implied;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Lifecycle;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.manager.NodeDocument;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.DisposableData;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A service of the topology that mounts local data.
 *
 * @param stored its spec in the state, which is empty for a new service
 * @param data the writable mounts whose data is on the task's node, unless that data is disposable
 * @param held whether the state stands in for its block, so that nothing may change it
 */
record DataUser(
        Address address,
        ServiceSpec spec,
        ServiceSpec stored,
        List<ServiceSpec.Mount> data,
        Lifecycle lifecycle,
        boolean isNew,
        boolean held) {

    static List<DataUser> allOf(Topology topology, SortedMap<Address, ResourceState> state) {
        List<DataUser> users = new ArrayList<>();
        SortedMap<Address, ServiceSpec> services = new TreeMap<>();
        Address.ofKind(topology.resources(), Kinds.SERVICE)
                .forEach((address, service) -> services.put(address, ServiceSpec.of(service.spec())));
        DisposableData disposable = new DisposableData(services);
        services.forEach((address, spec) -> {
            if (!spec.mounts().isEmpty()) {
                Optional<ResourceState> stored = Optional.ofNullable(state.get(address));
                users.add(new DataUser(
                        address,
                        spec,
                        ServiceSpec.of(stored.map(ResourceState::spec).orElse(Entries.NONE)),
                        LocalVolumes.writtenBy(spec).stream()
                                .filter(mount -> !disposable.contains(
                                        address, mount.source().known().orElse("")))
                                .toList(),
                        topology.directives().lifecycle(address),
                        stored.isEmpty() && !topology.directives().imports().containsKey(address),
                        topology.directives().held().contains(address)));
            }
        });
        return users;
    }

    /** Returns the names of the volumes that it mounts, as far as a plan may show them. */
    List<String> volumes() {
        return volumeMounts().map(mount -> mount.source().get()).distinct().toList();
    }

    private Stream<ServiceSpec.Mount> volumeMounts() {
        return spec.mounts().stream()
                .filter(mount -> mount.type().equals("volume") && mount.rawSource() instanceof Value.Text);
    }

    /** Returns whether the last apply has mounted a volume. */
    boolean mounted(String volume) {
        return LocalVolumeSpec.mountedBy(stored).contains(volume);
    }

    boolean writesTo(String volume) {
        return data().stream()
                .anyMatch(
                        mount -> mount.type().equals("volume") && mount.source().is(volume));
    }

    /** Returns whether it mounts a volume without a driver or options, which is all that skep can move. */
    boolean mountsPlainly(String volume) {
        return volumeMounts()
                .filter(mount -> mount.source().is(volume))
                .map(ServiceSpec.Mount::volume)
                .allMatch(options -> !options.driver().isUnknown()
                        && Set.of("", "local").contains(options.driver().known().orElse(""))
                        && options.options().isComplete()
                        && options.options().known().isEmpty());
    }

    /** Returns whether it has the constraint of a volume after an update. */
    boolean canFollow(String volume) {
        return acceptsConstraints() || stored.constraints().contains(LocalVolumeSpec.constraint(volume));
    }

    boolean acceptsConstraints() {
        return !held && !OpaqueValues.isSecret(spec.rawConstraints()) && (isNew || !lifecycle.ignores("constraints"));
    }

    /** Returns whether a plan can tell on which nodes the service may run. */
    boolean hasKnownConstraints() {
        return !OpaqueValues.containsUnknown(spec.rawConstraints());
    }

    /** Returns whether its block has a {@code host}. */
    boolean hasOwnHost() {
        return !held && spec.constraints().stream().anyMatch(DataUser::isPin);
    }

    static boolean isPin(String constraint) {
        return constraint.startsWith(NodeDocument.HOST_CONSTRAINT);
    }

    /** Returns the name of the host to which the last apply has tied it. */
    Optional<String> storedPin() {
        return stored.constraints().stream()
                .filter(DataUser::isPin)
                .map(constraint -> constraint.substring(NodeDocument.HOST_CONSTRAINT.length()))
                .findFirst();
    }
}

package io.skep.swarm.service;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.effect.WithoutEffect;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.rollout.ServiceRequestOptions;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.supply.ImageNeed;
import io.skep.swarm.service.supply.ImageSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a new service with a single task its {@link KeptVolumes} at once, so that a crash of its first task loses no files. A plan
 * cannot do that, because it pulls no image.
 *
 * <p>Swarm still chooses the node. Every node that it may pick has the volumes' gates, until the task is assigned to one.
 */
record FirstVolumes(ApplyContext context, EngineApi manager, Address address, KeptVolumes volumes) {
    private static final Duration ASSIGNMENT = Duration.ofSeconds(30);

    /** Chooses the volumes of a service that is about to be created. Most get none. */
    static FirstVolumes choose(ApplyContext context, EngineApi manager, Address address, ServiceRequestOptions request)
            throws InterruptedException {
        SortedMap<String, String> byPath = new TreeMap<>();
        try {
            dataPaths(context, manager, address, request)
                    .forEach(path -> byPath.put(path, KeptVolumes.firstName(address, path, context.stepId())));
        } catch (RemoteException e) {
            // Swarm may pick a node that can get the image. Otherwise the rollout fails, with the task's own error.
            context.warnNow(
                    CHECK_SKIPPED, "the volumes that the image declares were not read: " + FailureMessage.of(e));
        }
        return new FirstVolumes(context, manager, address, new KeptVolumes(byPath));
    }

    /** Returns the volumes that an earlier attempt of this step has chosen. No plan knows of those. */
    static FirstVolumes resume(
            ApplyContext context, EngineApi manager, Address address, Entries existing, Entries desired) {
        SortedMap<String, String> byPath =
                new TreeMap<>(KeptVolumes.in(existing).firstOf(address).byPath());
        byPath.values().removeAll(LocalVolumeSpec.mountedBy(ServiceSpec.of(desired)));
        return new FirstVolumes(context, manager, address, new KeptVolumes(byPath));
    }

    private static List<String> dataPaths(
            ApplyContext context, EngineApi manager, Address address, ServiceRequestOptions request)
            throws RemoteException, InterruptedException {
        ServiceSpec service = ServiceSpec.of(request.spec());
        if (!KeptVolumes.hasSingleTask(service) || !service.startsTasksAtOnce()) {
            return List.of();
        }
        ImageNeed need = ImageNeed.of(service, /* running= */ "");
        List<Address> nodes = need.nodesAmong(context, manager.nodes());
        if (nodes.isEmpty()) {
            return List.of();
        }
        // The services that an apply creates at once share out their pulls.
        Address node = nodes.get(Math.floorMod(ObjectNames.dockerName(address).hashCode(), nodes.size()));
        Optional<ImageView> image = ImageView.find(HostEngines.reader(context, node), need.image());
        if (image.isEmpty()) {
            ImageSource.of(context, need.image()).supply(context, node, request.auth());
            image = ImageView.find(HostEngines.api(context, node), need.image());
        }
        if (image.isEmpty()) {
            return List.of();
        }
        List<String> paths = new ArrayList<>(
                KeptVolumes.openPaths(request.spec(), image.get().volumes()));
        if (savesNothing(image.get(), request.spec())) {
            paths.remove("/data");
        }
        if (!paths.isEmpty()) {
            // A lasting volume would hide what each later image has there, such as its code.
            paths.removeAll(ImageVolumes.filled(context, node.host(), image.get(), paths));
        }
        return paths;
    }

    /** Redis with an empty argument, as in {@code --save ""}, is a cache. {@code task-files.sh} has the same rule. */
    private static boolean savesNothing(ImageView image, Entries service) {
        return image.config()
                        .path("Env")
                        .valueStream()
                        .anyMatch(variable -> variable.asString("").matches("(REDIS|VALKEY)_VERSION=.*"))
                && Stream.of("command", "args")
                        .flatMap(field -> OpaqueValues.texts(service.get(field)))
                        .anyMatch(String::isEmpty);
    }

    Entries addTo(Entries service) {
        return volumes.addWithGatesTo(service);
    }

    /** Lets the service's task start on any node that its own rules allow. */
    void offer(ServiceSpec service) throws RemoteException, InterruptedException {
        if (!volumes.byPath().isEmpty()) {
            Placement placement = Placement.of(service);
            setGates(node -> placement.capacityOf(node) > 0
                    && NodeOutputs.nodeWithId(context, node.id()).isPresent());
        }
    }

    /** Ties the service to the node of its task. If no node has room in time, the next plan chooses one. */
    void settle(String serviceId) throws RemoteException, InterruptedException {
        if (volumes.byPath().isEmpty()) {
            return;
        }
        Backoff backoff = context.backoff(ASSIGNMENT, Duration.ofMillis(300));
        do {
            Optional<String> chosen = SwarmTask.ofService(manager, serviceId).stream()
                    .filter(task -> !task.nodeId().isEmpty() && !task.isUnwanted())
                    .map(SwarmTask::nodeId)
                    .findFirst();
            if (chosen.isPresent()) {
                setGates(node -> node.id().equals(chosen.get()));
                context.note(
                        "the files in " + String.join(" and ", volumes.byPath().keySet())
                                + " outlast the task, so the service stays on its host");
                return;
            }
        } while (backoff.awaitNext());
    }

    @WithoutEffect("Only the new service asks for these labels, and the node of its task keeps them.")
    private void setGates(Predicate<NodeView> isOpen) throws RemoteException, InterruptedException {
        List<String> gates =
                volumes.byPath().values().stream().map(LocalVolumeSpec::gate).toList();
        for (NodeView node : manager.nodes()) {
            boolean open = isOpen.test(node);
            if (gates.stream().anyMatch(gate -> node.labels().has(gate) != open)) {
                manager.updateNodeIfPresent(node.id(), spec -> {
                    ObjectNode labels = spec.withObjectProperty("Labels").remove(gates);
                    if (open) {
                        gates.forEach(gate -> labels.put(gate, "true"));
                    }
                    return spec;
                });
            }
        }
    }
}

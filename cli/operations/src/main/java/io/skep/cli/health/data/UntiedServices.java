package io.skep.cli.health.data;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.state.State;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.service.placement.DeclaredPlacement;
import io.skep.swarm.service.placement.DisposableData;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.placement.Placement;
import io.skep.swarm.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the services whose only task could start on another node than the one with its data, for {@code skep status}. */
public final class UntiedServices {

    private UntiedServices() {}

    public static List<Problem> of(State state) {
        SortedMap<Address, Resource> resources = new TreeMap<>();
        state.resources().forEach((address, stored) -> resources.put(address, stored.toResource()));
        SortedMap<Address, ServiceSpec> services = new TreeMap<>();
        Address.ofKind(resources, Kinds.SERVICE)
                .forEach((address, service) -> services.put(address, ServiceSpec.of(service.spec())));
        DisposableData disposable = new DisposableData(services);
        DeclaredPlacement placement = new DeclaredPlacement(resources);
        List<Problem> problems = new ArrayList<>();
        services.forEach((address, service) -> {
            LocalVolumes data = new LocalVolumes(LocalVolumes.of(service).names().stream()
                    .filter(name -> LocalVolumes.isWritten(service, name) && !disposable.contains(address, name))
                    .filter(name -> !isUnderMount(resources, name))
                    .toList());
            if (!data.isEmpty()
                    && LocalVolumes.hasOneTask(service)
                    && service.hasLastingTasks()
                    && canMove(service, resources, placement, address)) {
                problems.add(problem(ObjectNames.dockerName(address), data));
            }
        });
        return problems;
    }

    /** The directory may be on a file server. */
    private static boolean isUnderMount(SortedMap<Address, Resource> resources, String source) {
        return Address.ofKind(resources, Kinds.MOUNT).values().stream()
                .flatMap(mount -> Values.textOf(mount.spec(), "path").stream())
                .anyMatch(path -> (source + "/").startsWith(path + "/"));
    }

    /** The state cannot decide a constraint on what a node reports, such as its hostname, so any that may single out a node counts. */
    private static boolean canMove(
            ServiceSpec service, SortedMap<Address, Resource> resources, DeclaredPlacement placement, Address address) {
        Entries spec = Objects.requireNonNull(resources.get(address)).spec();
        return Placement.of(service).constraints().stream()
                        .noneMatch(constraint ->
                                constraint.mustEqual() && !constraint.key().matches("(?i)node\\.(role|platform\\..*)"))
                && Address.ofKind(resources, Kinds.NODE).keySet().stream()
                                .filter(node -> placement.mayRunOn(spec, node.host()))
                                .count()
                        > 1;
    }

    private static Problem problem(String service, LocalVolumes data) {
        return Problem.warning(
                "volume",
                Subject.of(SubjectKind.SERVICE, service),
                "Service " + service + " can move away from its data",
                "it writes to " + data + ", and nothing keeps its task on that node",
                Problem.manual(
                        "Run `skep apply`, which ties it to its node without a restart. If it ignores changes to its"
                                + " constraints, stop that first."));
    }
}

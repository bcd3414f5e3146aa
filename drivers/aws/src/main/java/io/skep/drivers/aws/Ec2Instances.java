package io.skep.drivers.aws;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesResponse;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.Reservation;

/**
 * Looks up instances by their tags, without modifying anything. Terminated instances stay visible for about an hour.
 */
record Ec2Instances(Ec2Region region) {

    /** Returns the host's instance, unless it has none or the instance is terminated or shutting down. */
    Optional<Instance> find(HostTag tag) throws RemoteException, InterruptedException {
        List<Instance> matches =
                findAll(tag).stream().filter(Ec2Instances::isLive).toList();
        if (matches.size() > 1) {
            throw new UserError("Multiple instances in " + region.name() + " are tagged as " + tag.address() + ": "
                    + String.join(
                            ", ", matches.stream().map(Instance::instanceId).toList())
                    + ". Terminate all but one, then run the command again.");
        }
        return matches.stream().findFirst();
    }

    /** Returns all instances of the host that EC2 still lists, including terminated ones. */
    List<Instance> findAll(HostTag tag) throws RemoteException, InterruptedException {
        return list(
                        Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, tag.owner().topology()),
                        Ec2Tags.filter(Ec2Tags.HOST, tag.name()))
                .stream()
                .filter(instance -> tagsOf(instance).identifies(tag))
                .toList();
    }

    /** Returns the instance with an ID. EC2 reports one that it does not list with an error, or with an empty reply. */
    Optional<Instance> findById(String id) throws RemoteException, InterruptedException {
        Optional<DescribeInstancesResponse> reply = Ec2ApiException.tolerate(
                Ec2ApiException::isNotFound,
                () -> region.call(
                        "DescribeInstances", ec2 -> ec2.describeInstances(request -> request.instanceIds(id))));
        return reply.flatMap(found -> instancesOf(found.reservations()).stream().findFirst());
    }

    /** Throws {@link ForeignHost} if another instance has the host's name. */
    void rejectForeign(HostTag tag) throws RemoteException, InterruptedException {
        Optional<Instance> foreign = list(Ec2Tags.filter(Ec2Tags.NAME, HostLabels.machineName(tag))).stream()
                .filter(Ec2Instances::isLive)
                .filter(Predicate.not(instance -> tagsOf(instance).identifies(tag)))
                .findFirst();
        if (foreign.isPresent()) {
            throw new ForeignHost("An instance named " + HostLabels.machineName(tag) + " ("
                    + foreign.get().instanceId() + ") already exists in " + region.name() + ", and "
                    + tagsOf(foreign.get()).describeOwner()
                    + ". Rename or terminate it, or rename this topology with skep { name = \"...\" }.");
        }
    }

    /** Returns whether the region has no live instance left that belongs to the owner. */
    boolean hasNoneOwnedBy(Ownership owner) throws RemoteException, InterruptedException {
        return findByTopology(owner.topology()).stream()
                .noneMatch(instance -> tagsOf(instance).belongsTo(owner));
    }

    /** Returns the live instances of all topologies with the given name, in any lineage. */
    List<Instance> findByTopology(String topology) throws RemoteException, InterruptedException {
        return list(Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, topology)).stream()
                .filter(Ec2Instances::isLive)
                .toList();
    }

    private List<Instance> list(Filter... filters) throws RemoteException, InterruptedException {
        return instancesOf(region.list(
                "DescribeInstances",
                ec2 -> ec2.describeInstancesPaginator(request -> request.filters(filters))
                        .reservations()));
    }

    private static List<Instance> instancesOf(List<Reservation> reservations) {
        return reservations.stream()
                .flatMap(reservation -> reservation.instances().stream())
                .toList();
    }

    static Ec2Tags tagsOf(Instance instance) {
        return Ec2Tags.fromSdk(instance.tags());
    }

    static boolean isLive(Instance instance) {
        InstanceStateName state = instance.state().name();
        return state != InstanceStateName.TERMINATED && state != InstanceStateName.SHUTTING_DOWN;
    }
}

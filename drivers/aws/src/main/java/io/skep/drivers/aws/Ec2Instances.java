package io.skep.drivers.aws;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/**
 * Looks up instances by their tags, without modifying anything. Terminated instances stay visible for about an hour.
 */
record Ec2Instances(Ec2Region cloud) {

    /** Returns the host's instance, unless it has none or the instance is terminated or shutting down. */
    Optional<Instance> of(HostTag tag) throws RemoteException, InterruptedException {
        List<Instance> ours = all(tag).stream().filter(Ec2Instances::lives).toList();
        if (ours.size() > 1) {
            throw new UserError("Multiple instances in " + cloud.region() + " are tagged as " + tag.address() + ": " + String.join(", ", ours.stream().map(Instance::instanceId).toList()) + ". Terminate all but one, then run the command again.");
        }
        return ours.stream().findFirst();
    }

    /** Returns all instances of the host that EC2 still lists, including terminated ones. */
    List<Instance> all(HostTag tag) throws RemoteException, InterruptedException {
        return list(
                        Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, tag.owner().topology()),
                        Ec2Tags.filter(Ec2Tags.HOST, tag.name()))
                .stream()
                .filter(instance -> marks(instance).is(tag))
                .toList();
    }

    /** Throws {@link ForeignHost} if another instance has the host's name. */
    void refuseForeign(HostTag tag) throws RemoteException, InterruptedException {
        Optional<Instance> foreign = list(Ec2Tags.filter(Ec2Tags.NAME, Ec2Tags.nameOf(tag))).stream()
                .filter(Ec2Instances::lives)
                .filter(Predicate.not(instance -> marks(instance).is(tag)))
                .findFirst();
        if (foreign.isPresent()) {
            throw new ForeignHost("An instance named " + Ec2Tags.nameOf(tag) + " (" + foreign.get().instanceId() + ") already exists in " + cloud.region() + ", and " + marks(foreign.get()).whose() + ". Rename or terminate it, or rename this topology with skep { name = \"...\" }.");
        }
    }

    /** Returns whether the region has no live instance left that belongs to the owner. */
    boolean noneOf(Ownership owner) throws RemoteException, InterruptedException {
        return ofTopology(owner.topology()).stream()
                .noneMatch(instance -> marks(instance).belongsTo(owner));
    }

    /** Returns the live instances of all topologies with the given name, in any lineage. */
    List<Instance> ofTopology(String topology) throws RemoteException, InterruptedException {
        return list(Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, topology)).stream()
                .filter(Ec2Instances::lives)
                .toList();
    }

    private List<Instance> list(Filter... filters) throws RemoteException, InterruptedException {
        return cloud.ask(
                "DescribeInstances",
                ec2 -> ec2.describeInstancesPaginator(request -> request.filters(filters)).reservations().stream()
                        .flatMap(reservation -> reservation.instances().stream())
                        .toList());
    }

    static Ec2Tags marks(Instance instance) {
        return Ec2Tags.read(instance.tags());
    }

    static boolean lives(Instance instance) {
        InstanceStateName state = instance.state().name();
        return state != InstanceStateName.TERMINATED && state != InstanceStateName.SHUTTING_DOWN;
    }
}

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

/** Finds instances by their tags and changes nothing. Those that ended stay visible for about an hour. */
record Ec2Instances(Ec2Region cloud) {

    /** The instance of a host, where there is one that has not ended. */
    Optional<Instance> of(HostTag tag) throws RemoteException, InterruptedException {
        List<Instance> ours = all(tag).stream().filter(Ec2Instances::lives).toList();
        if (ours.size() > 1) {
            throw new UserError("Several instances in " + cloud.region() + " bear the marks of " + tag.address() + ": "
                    + String.join(", ", ours.stream().map(Instance::instanceId).toList())
                    + ". Terminate all but one and type the same once more.");
        }
        return ours.stream().findFirst();
    }

    /** Every instance that ever was this host, as far as Amazon still shows it. */
    List<Instance> all(HostTag tag) throws RemoteException, InterruptedException {
        return list(
                        Ec2Tags.filter(Ownership.TOPOLOGY_LABEL, tag.owner().topology()),
                        Ec2Tags.filter(Ec2Tags.HOST, tag.name()))
                .stream()
                .filter(instance -> marks(instance).is(tag))
                .toList();
    }

    /** Refuses to go on where something that is not this host has its name. */
    void refuseForeign(HostTag tag) throws RemoteException, InterruptedException {
        Optional<Instance> foreign = list(Ec2Tags.filter(Ec2Tags.NAME, Ec2Tags.nameOf(tag))).stream()
                .filter(Ec2Instances::lives)
                .filter(Predicate.not(instance -> marks(instance).is(tag)))
                .findFirst();
        if (foreign.isPresent()) {
            throw new ForeignHost("There is an instance " + foreign.get().instanceId() + " named " + Ec2Tags.nameOf(tag)
                    + " in "
                    + cloud.region() + " already, and " + marks(foreign.get()).whose()
                    + "; rename or terminate it, or name this topology otherwise with skep { name = \"...\" }.");
        }
    }

    /** Whether a host of this state is left in the region. */
    boolean noneOf(Ownership owner) throws RemoteException, InterruptedException {
        return ofTopology(owner.topology()).stream()
                .noneMatch(instance -> marks(instance).belongsTo(owner));
    }

    /** The hosts of all topologies of a name. */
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

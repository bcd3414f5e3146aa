package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.util.function.Predicate;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/** Polls an instance until it is running, stopped or terminated. */
record InstanceWaiter(Ec2Region region, String hostName) {

    InstanceWaiter(Ec2Region region, HostTag tag) {
        this(region, tag.name());
    }

    Instance awaitRunning(String id) throws RemoteException, InterruptedException {
        Instance host = await(
                id, instance -> instance.state().name() == InstanceStateName.RUNNING || !Ec2Instances.isLive(instance));
        if (!Ec2Instances.isLive(host)) {
            String reason = host.stateReason() == null
                    ? "AWS gave no reason"
                    : host.stateReason().message();
            throw new RemoteException(
                    "Instance " + id + " of host " + hostName + " terminated immediately after it started: " + reason,
                    false);
        }
        return host;
    }

    void awaitStopped(String id) throws RemoteException, InterruptedException {
        await(id, instance -> instance.state().name() == InstanceStateName.STOPPED || !Ec2Instances.isLive(instance));
    }

    /** Waits until the instance is terminated, or EC2 no longer lists it. */
    void awaitTerminated(String id) throws RemoteException, InterruptedException {
        if (!region.stateChangePolicy()
                .await(() -> new Ec2Instances(region)
                        .findById(id)
                        .filter(instance -> instance.state().name() != InstanceStateName.TERMINATED)
                        .isEmpty())) {
            throw RemoteException.stillOpen("Instance " + id + " of host " + hostName
                    + " is still shutting-down. Run the command again to continue waiting");
        }
    }

    private Instance await(String id, Predicate<Instance> condition) throws RemoteException, InterruptedException {
        Backoff backoff = region.stateChangePolicy().start();
        while (true) {
            Instance instance = describe(id);
            if (condition.test(instance)) {
                return instance;
            }
            if (!backoff.awaitNext()) {
                throw RemoteException.stillOpen("Instance " + id + " of host " + hostName + " is still "
                        + instance.state().nameAsString() + ". Run the command again to continue waiting");
            }
        }
    }

    private Instance describe(String id) throws RemoteException, InterruptedException {
        return region.consistencyPolicy()
                .poll(() -> new Ec2Instances(region).findById(id))
                .orElseThrow(() -> new RemoteException(
                        "EC2 does not list instance " + id + " of host " + hostName + " yet. Run the command again",
                        true));
    }
}

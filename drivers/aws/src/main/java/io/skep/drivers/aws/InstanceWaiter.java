package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.util.function.Predicate;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/** Polls an instance until it is running, stopped or terminated. */
record InstanceWaiter(Ec2Region cloud, HostTag tag) {

    Instance untilRunning(String id) throws RemoteException, InterruptedException {
        Instance host = until(
                id, instance -> instance.state().name() == InstanceStateName.RUNNING || !Ec2Instances.lives(instance));
        if (!Ec2Instances.lives(host)) {
            String why = host.stateReason() == null
                    ? "AWS gave no reason"
                    : host.stateReason().message();
            throw new RemoteException(
                    "Instance " + id + " of host " + tag.name() + " terminated immediately after it started: " + why, false);
        }
        return host;
    }

    void untilStopped(String id) throws RemoteException, InterruptedException {
        until(id, instance -> instance.state().name() == InstanceStateName.STOPPED || !Ec2Instances.lives(instance));
    }

    void untilGone(String id) throws RemoteException, InterruptedException {
        try {
            until(id, instance -> instance.state().name() == InstanceStateName.TERMINATED);
        } catch (Ec2ApiException refused) {
            if (!refused.notFound()) {
                throw refused;
            }
        }
    }

    private Instance until(String id, Predicate<Instance> there) throws RemoteException, InterruptedException {
        Backoff backoff = cloud.stateChange().start();
        while (true) {
            Instance instance = look(id);
            if (there.test(instance)) {
                return instance;
            }
            if (!backoff.awaitNext()) {
                throw RemoteException.stillOpen("Instance " + id + " of host " + tag.name() + " is still " + instance.state().nameAsString() + ". Run the command again to continue waiting");
            }
        }
    }

    private Instance look(String id) throws RemoteException, InterruptedException {
        return cloud.askAboutNew("DescribeInstances", ec2 -> ec2.describeInstances(request -> request.instanceIds(id)))
                .reservations()
                .getFirst()
                .instances()
                .getFirst();
    }
}

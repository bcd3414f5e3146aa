package io.skep.drivers.aws;

import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.Instance;

/** Inspects, powers and terminates an instance by its ID, whatever its tags. */
record InstanceControl(Ec2Region region, String hostName) {

    Optional<ExternalHost> find(String id) throws RemoteException, InterruptedException {
        return findLive(id)
                .map(instance -> new ExternalHost(
                        statusOf(instance),
                        Optional.ofNullable(instance.publicIpAddress()),
                        Optional.ofNullable(instance.privateIpAddress())));
    }

    void setPower(String id, Power desired) throws RemoteException, InterruptedException {
        Instance instance = findLive(id)
                .orElseThrow(() -> new UserError("Instance " + id + " does not exist in " + region.name()
                        + ". Check the region and the AWS account."));
        if (desired != Power.ON) {
            stop(instance, desired);
            return;
        }
        Status status = statusOf(instance);
        if (status == Status.STOPPING) {
            waiter().awaitStopped(id);
        }
        if (status == Status.STOPPING || status == Status.STOPPED) {
            region.call("StartInstances", ec2 -> ec2.startInstances(request -> request.instanceIds(id)));
        }
        waiter().awaitRunning(id);
    }

    void stop(Instance instance, Power desired) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        if (statusOf(instance) == Status.STARTING) {
            // EC2 refuses to stop a pending instance.
            waiter().awaitRunning(id);
        }
        region.call(
                "StopInstances",
                ec2 -> ec2.stopInstances(request -> {
                    request.instanceIds(id);
                    if (desired == Power.KILLED) {
                        request.force(true).skipOsShutdown(true);
                    }
                }));
        waiter().awaitStopped(id);
    }

    void destroy(String id, Optional<String> keyPair) throws RemoteException, InterruptedException {
        if (findLive(id).isPresent()) {
            region.call("TerminateInstances", ec2 -> ec2.terminateInstances(request -> request.instanceIds(id)));
        }
        waiter().awaitTerminated(id);
        if (keyPair.isPresent()) {
            region.call("DeleteKeyPair", ec2 -> ec2.deleteKeyPair(request -> request.keyName(keyPair.get())));
        }
    }

    private Optional<Instance> findLive(String id) throws RemoteException, InterruptedException {
        return new Ec2Instances(region).findById(id).filter(Ec2Instances::isLive);
    }

    private InstanceWaiter waiter() {
        return new InstanceWaiter(region, hostName);
    }

    private static Status statusOf(Instance instance) {
        return switch (instance.state().name()) {
            case PENDING -> Status.STARTING;
            case RUNNING -> Status.RUNNING;
            case STOPPING -> Status.STOPPING;
            case STOPPED -> Status.STOPPED;
            default -> Status.ERROR;
        };
    }
}

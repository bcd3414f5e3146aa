package io.skep.drivers.aws;

import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.Optional;
import java.util.function.Predicate;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/** Inspects, powers, terminates and waits for an instance by its ID, whatever its tags. */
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
        setPower(instance, desired);
    }

    void setPower(Instance instance, Power desired) throws RemoteException, InterruptedException {
        if (desired == Power.ON) {
            resume(instance);
            awaitRunning(instance.instanceId());
        } else {
            stop(instance, desired);
        }
    }

    /** Starts the instance if it is stopped or stopping. */
    void resume(Instance instance) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        Status status = statusOf(instance);
        if (status == Status.STOPPING) {
            region.progress().accept("Waiting for host " + hostName + " to stop");
            awaitStopped(id);
        }
        if (status == Status.STOPPING || status == Status.STOPPED) {
            region.call("StartInstances", ec2 -> ec2.startInstances(request -> request.instanceIds(id)));
        }
    }

    private void stop(Instance instance, Power desired) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        if (statusOf(instance) == Status.STARTING) {
            // EC2 refuses to stop a pending instance.
            awaitRunning(id);
        }
        region.call(
                "StopInstances",
                ec2 -> ec2.stopInstances(request -> {
                    request.instanceIds(id);
                    if (desired == Power.KILLED) {
                        request.force(true).skipOsShutdown(true);
                    }
                }));
        awaitStopped(id);
    }

    void destroy(String id, Optional<String> keyPair) throws RemoteException, InterruptedException {
        if (findLive(id).isPresent()) {
            region.call("TerminateInstances", ec2 -> ec2.terminateInstances(request -> request.instanceIds(id)));
        }
        awaitTerminated(id);
        if (keyPair.isPresent()) {
            region.call("DeleteKeyPair", ec2 -> ec2.deleteKeyPair(request -> request.keyName(keyPair.get())));
        }
    }

    private Optional<Instance> findLive(String id) throws RemoteException, InterruptedException {
        return new Ec2Instances(region).findById(id).filter(Ec2Instances::isLive);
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
            throw RemoteException.outcomeUnknown("Instance " + id + " of host " + hostName
                    + " is still shutting-down. Run the command again to continue waiting");
        }
    }

    private Instance await(String id, Predicate<Instance> condition) throws RemoteException, InterruptedException {
        Instance instance = region.stateChangePolicy().last(() -> describe(id), condition);
        if (!condition.test(instance)) {
            throw RemoteException.outcomeUnknown("Instance " + id + " of host " + hostName + " is still "
                    + instance.state().nameAsString() + ". Run the command again to continue waiting");
        }
        return instance;
    }

    private Instance describe(String id) throws RemoteException, InterruptedException {
        return region.consistencyPolicy()
                .poll(() -> new Ec2Instances(region).findById(id))
                .orElseThrow(() -> new RemoteException(
                        "EC2 does not list instance " + id + " of host " + hostName + " yet. Run the command again",
                        true));
    }
}

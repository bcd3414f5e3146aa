package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/** Brings an existing instance in line with its current settings and starts it. */
record InstanceReconciler(Ec2Region region, HostTag tag, Site site) {

    /** Updates the instance's security groups and tags, starts it if necessary, and returns its ID. */
    String reconcile(Instance instance) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        AwsSettings settings = new AwsSettings(site.settings());
        Ec2KeyPair keyPair = Ec2KeyPair.of(site);
        if (!keyPair.exists()) {
            throw new UserError("The SSH key " + keyPair.file() + " for host " + tag.name() + " is not on this machine."
                    + " Copy it from the machine that created the host."
                    + " If it is lost and the host holds nothing that you need, erase and recreate the host with `skep apply -replace="
                    + tag.address() + "`.");
        }
        if (settings.texts("security_groups").isEmpty()) {
            new Ec2SecurityGroups(region).ensure(tag, settings, instance.vpcId());
        }
        if (!Ec2Instances.tagsOf(instance)
                .tags()
                .entrySet()
                .containsAll(settings.tags().entrySet())) {
            region.call(
                    "CreateTags",
                    ec2 -> ec2.createTags(request -> request.resources(id).tags(new Ec2Tags(settings.tags()).toSdk())));
        }
        start(instance);
        return id;
    }

    /** Starts the instance if it is stopped or stopping. */
    void start(Instance instance) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        if (instance.state().name() == InstanceStateName.STOPPING) {
            site.say("Waiting for host " + tag.name() + " to stop");
            new InstanceWaiter(region, tag).awaitStopped(id);
        }
        if (instance.state().name() == InstanceStateName.STOPPING
                || instance.state().name() == InstanceStateName.STOPPED) {
            region.call("StartInstances", ec2 -> ec2.startInstances(request -> request.instanceIds(id)));
        }
    }
}

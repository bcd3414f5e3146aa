package io.skep.drivers.aws;

import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;

/** Brings an instance that was made earlier back to where it can be used, as its settings are now. */
record InstanceReconciler(Ec2Region cloud, HostTag tag, Site site) {

    /** Gives its id. */
    String revive(Instance instance) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        AwsSettings settings = new AwsSettings(site.settings());
        Ec2KeyPair login = Ec2KeyPair.of(site);
        if (!login.exists()) {
            throw new UserError("The key " + login.file() + ", with which skep logs in to host " + tag.name()
                    + ", is not on this machine. Copy it from where the host was made, or have the host made anew: skep apply -replace="
                    + tag.address());
        }
        if (settings.texts("security_groups").isEmpty()) {
            new Ec2SecurityGroups(cloud).ensure(tag, settings, instance.vpcId());
        }
        if (!Ec2Instances.marks(instance)
                .tags()
                .entrySet()
                .containsAll(settings.tags().entrySet())) {
            cloud.ask(
                    "CreateTags",
                    ec2 -> ec2.createTags(request -> request.resources(id).tags(new Ec2Tags(settings.tags()).list())));
        }
        start(instance);
        return id;
    }

    /** Starts it where it is stopped, or about to be. */
    void start(Instance instance) throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        if (instance.state().name() == InstanceStateName.STOPPING) {
            site.say("Waiting until " + id + " has stopped");
            new InstanceWaiter(cloud, tag).untilStopped(id);
        }
        if (instance.state().name() == InstanceStateName.STOPPING
                || instance.state().name() == InstanceStateName.STOPPED) {
            cloud.ask("StartInstances", ec2 -> ec2.startInstances(request -> request.instanceIds(id)));
        }
    }
}

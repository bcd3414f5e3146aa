package io.skep.drivers.aws;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;

/**
 * Creates, finds and destroys hosts on EC2. Creates the shared security group first, then the host's own group, then
 * the instance, and destroys them in reverse order. Whatever an interrupted run leaves behind can therefore be found by
 * its tags.
 */
final class Ec2Hosts {

    private record Home(Ownership owner, Ec2Region cloud) {}

    private final Ec2Clients clouds;
    // Creating a host takes the read lock. Removing the shared resources takes the write lock.
    private final Map<Home, ReentrantReadWriteLock> gates = new ConcurrentHashMap<>();

    Ec2Hosts(Ec2Clients clouds) {
        this.clouds = clouds;
    }

    /** Returns an instance that uses the default AWS credential chain and opens one connection per request. */
    static Ec2Hosts usual() {
        return new Ec2Hosts(new Ec2Clients(
                UrlConnectionHttpClient.create(),
                DefaultCredentialsProvider.builder().build(),
                Ec2Region.STATE_CHANGE,
                Ec2Region.CONSISTENCY));
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Instances instances = new Ec2Instances(cloud(site));
        Optional<Instance> host = instances.of(tag);
        if (host.isEmpty()) {
            instances.refuseForeign(tag);
        }
        return host.map(instance -> found(site, instance));
    }

    Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region cloud = cloud(site);
        Ec2SecurityGroups groups = new Ec2SecurityGroups(cloud);
        Optional<SecurityGroup> own = groups.of(tag);
        List<SecurityGroup> left = own.isEmpty() && new Ec2Instances(cloud).noneOf(tag.owner())
                ? groups.shared(tag.owner())
                : own.stream().toList();
        return left.stream().findFirst().map(group -> "its security group " + group.groupName());
    }

    List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (String region : clouds.regions()) {
            try {
                ours.addAll(ours(site, region));
            } catch (RemoteException failed) {
                // Some organizations deny access to all but a few regions. That must not hide the hosts in the allowed
                // ones.
                site.say(String.valueOf(failed.getMessage()));
            }
        }
        return ours;
    }

    private List<Tagged> ours(Site site, String region) throws RemoteException, InterruptedException {
        List<Tagged> ours = new ArrayList<>();
        for (Instance instance : new Ec2Instances(clouds.in(region, Optional.empty()))
                .ofTopology(site.owner().topology())) {
            Site there = new Site(site.owner(), site.folder(), site.ownFolder(), seen(region, instance), site.lines());
            Ec2Instances.marks(instance).hostTag().ifPresent(tag -> ours.add(new Tagged(tag, found(there, instance))));
        }
        return ours;
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region cloud = cloud(site);
        Ec2Instances instances = new Ec2Instances(cloud);
        Optional<Instance> there = instances.of(tag);
        if (there.isEmpty()) {
            instances.refuseForeign(tag);
        }
        String id = there.isPresent() ? new InstanceReconciler(cloud, tag, site).revive(there.get()) : make(cloud, site, tag);
        Found host = found(site, new InstanceWaiter(cloud, tag).untilRunning(id));
        if (!host.ready()) {
            throw new RemoteException(
                    "Instance " + id + " of host " + tag.name() + " is running but has no public address." + " Set reached_by = \"private\", add a jump block, or replace the host",
                    false);
        }
        return host;
    }

    void start(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region cloud = cloud(site);
        Optional<Instance> there = new Ec2Instances(cloud).of(tag);
        if (there.isPresent()) {
            new InstanceReconciler(cloud, tag, site).start(there.get());
            new InstanceWaiter(cloud, tag).untilRunning(there.get().instanceId());
        }
    }

    void stop(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region cloud = cloud(site);
        Optional<String> id = new Ec2Instances(cloud).of(tag).map(Instance::instanceId);
        if (id.isPresent()) {
            cloud.ask("StopInstances", ec2 -> ec2.stopInstances(request -> request.instanceIds(id.get())));
            new InstanceWaiter(cloud, tag).untilStopped(id.get());
        }
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region cloud = cloud(site);
        for (Instance instance : new Ec2Instances(cloud).all(tag)) {
            if (Ec2Instances.lives(instance)) {
                cloud.ask(
                        "TerminateInstances",
                        ec2 -> ec2.terminateInstances(request -> request.instanceIds(instance.instanceId())));
            }
            if (instance.state().name() != InstanceStateName.TERMINATED) {
                new InstanceWaiter(cloud, tag).untilGone(instance.instanceId());
            }
        }
        Ec2SecurityGroups groups = new Ec2SecurityGroups(cloud);
        Optional<SecurityGroup> own = groups.of(tag);
        if (own.isPresent()) {
            groups.remove(own.get());
        }
        ReentrantReadWriteLock gate = gate(cloud, tag);
        gate.writeLock().lockInterruptibly();
        try {
            if (new Ec2Instances(cloud).noneOf(tag.owner())) {
                groups.removeShared(tag.owner());
                Ec2KeyPair.of(site).made().remove();
            }
        } finally {
            gate.writeLock().unlock();
        }
    }

    private String make(Ec2Region cloud, Site site, HostTag tag) throws RemoteException, InterruptedException {
        AwsSettings settings = new AwsSettings(site.settings());
        Ec2Placement place = Ec2Placement.choose(cloud, settings, tag.name());
        ReentrantReadWriteLock gate = gate(cloud, tag);
        gate.readLock().lockInterruptibly();
        try {
            List<String> written = settings.texts("security_groups");
            List<String> groups = written.isEmpty() ? new Ec2SecurityGroups(cloud).ensure(tag, settings, place.vpc()) : written;
            return new InstanceLauncher(cloud, tag, settings, Ec2KeyPair.of(site).publicLine()).start(place, groups);
        } finally {
            gate.readLock().unlock();
        }
    }

    private static Found found(Site site, Instance instance) {
        InstanceAccess way = InstanceAccess.of(site);
        boolean running = instance.state().name() == InstanceStateName.RUNNING;
        return new Found(
                instance.instanceId(),
                running && way.to(instance).isPresent() && way.login().exists(),
                running ? way.to(instance) : Optional.empty(),
                running && !way.privately() ? Optional.ofNullable(instance.privateIpAddress()) : Optional.empty(),
                seen(way.settings().region(), instance).overlaidWith(tags(way.settings(), instance)));
    }

    private static Entries seen(String region, Instance instance) {
        return Entries.of(
                Map.of("region", Values.text(region), "instance_type", Values.text(instance.instanceTypeAsString())));
    }

    /** Returns the current values of the configured tags. Ignores tags that were added outside skep. */
    private static Entries tags(AwsSettings settings, Instance instance) {
        SortedMap<String, String> written = settings.tags();
        TreeMap<String, String> now = new TreeMap<>(Ec2Instances.marks(instance).tags());
        now.keySet().retainAll(written.keySet());
        return written.isEmpty() ? Entries.NONE : Entries.of(Map.of("tags", Values.textEntries(now)));
    }

    private Ec2Region cloud(Site site) throws DriverUnavailableException {
        AwsSettings settings = new AwsSettings(site.settings());
        return clouds.in(settings.region(), settings.text("endpoint"));
    }

    private ReentrantReadWriteLock gate(Ec2Region cloud, HostTag tag) {
        return gates.computeIfAbsent(new Home(tag.owner(), cloud), home -> new ReentrantReadWriteLock());
    }
}

package io.skep.drivers.aws;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.aws.credentials.AwsCredentials;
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
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.SecurityGroup;

/**
 * Creates, finds and destroys hosts on EC2. Creates the shared security group first, then the host's own group, then
 * the instance, and destroys them in reverse order. Whatever an interrupted run leaves behind can therefore be found by
 * its tags.
 */
final class Ec2Hosts {

    private record LockKey(Ownership owner, Ec2Client region) {}

    private final Ec2Clients clients;
    // Creating a host takes the read lock. Removing the shared resources takes the write lock.
    private final Map<LockKey, ReentrantReadWriteLock> sharedResourceLocks = new ConcurrentHashMap<>();

    Ec2Hosts(Ec2Clients clients) {
        this.clients = clients;
    }

    /** Creates an {@code Ec2Hosts} that uses the credentials of an environment and opens one connection per request. */
    static Ec2Hosts withEnvironment(Map<String, String> environment) {
        return new Ec2Hosts(new Ec2Clients(
                UrlConnectionHttpClient.create(),
                AwsCredentials.resolve(Optional.empty(), environment),
                Ec2Region.STATE_CHANGE,
                Ec2Region.CONSISTENCY,
                Thread::sleep,
                environment));
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Instances instances = new Ec2Instances(regionOf(site));
        Optional<Instance> host = instances.find(tag);
        if (host.isEmpty()) {
            instances.rejectForeign(tag);
        }
        return host.map(instance -> toFound(site, instance));
    }

    Optional<String> describeLeftovers(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region region = regionOf(site);
        Ec2SecurityGroups groups = new Ec2SecurityGroups(region);
        Optional<SecurityGroup> hostGroup = groups.findHostGroup(tag);
        List<SecurityGroup> leftovers = hostGroup.isEmpty() && new Ec2Instances(region).hasNoneOwnedBy(tag.owner())
                ? groups.findShared(tag.owner())
                : hostGroup.stream().toList();
        return leftovers.stream().findFirst().map(group -> "its security group " + group.groupName());
    }

    List<Tagged> listTagged(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (String region : clients.listRegions(site::say)) {
            try {
                hosts.addAll(listTaggedInRegion(site, region));
            } catch (RemoteException e) {
                // Some organizations deny access to all but a few regions. That must not hide the hosts in the allowed
                // ones.
                site.say(String.valueOf(e.getMessage()));
            }
        }
        return hosts;
    }

    private List<Tagged> listTaggedInRegion(Site site, String region) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (Instance instance : new Ec2Instances(clients.forRegion(region, Optional.empty(), site::say))
                .findByTopology(site.owner().topology())) {
            Site regionSite = new Site(
                    site.owner(), site.folder(), site.ownFolder(), observedSettings(region, instance), site.lines());
            Ec2Instances.tagsOf(instance)
                    .hostTag()
                    .ifPresent(tag -> hosts.add(new Tagged(tag, toFound(regionSite, instance))));
        }
        return hosts;
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region region = regionOf(site);
        Ec2Instances instances = new Ec2Instances(region);
        Optional<Instance> existing = instances.find(tag);
        if (existing.isEmpty()) {
            instances.rejectForeign(tag);
        }
        String id = existing.isPresent()
                ? new InstanceReconciler(region, tag, site).reconcile(existing.get())
                : launch(region, site, tag);
        Found host = toFound(site, new InstanceWaiter(region, tag).awaitRunning(id));
        if (!host.ready()) {
            throw new RemoteException(
                    "Instance " + id + " of host " + tag.name() + " is running but has no public address."
                            + " Set reached_by = \"private\", add a jump block, or replace the host",
                    false);
        }
        return host;
    }

    void start(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region region = regionOf(site);
        Optional<Instance> existing = new Ec2Instances(region).find(tag);
        if (existing.isPresent()) {
            new InstanceReconciler(region, tag, site).start(existing.get());
            new InstanceWaiter(region, tag).awaitRunning(existing.get().instanceId());
        }
    }

    void stop(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        Ec2Region region = regionOf(site);
        Optional<Instance> instance = new Ec2Instances(region).find(tag);
        if (instance.isPresent()) {
            new InstanceControl(region, tag.name()).stop(instance.get(), desired);
        }
    }

    InstanceControl external(Site site, String id) throws DriverUnavailableException {
        return new InstanceControl(regionOf(site), id);
    }

    CloudAccount checkAccount(Site site) throws RemoteException, InterruptedException {
        return new Ec2AccountCheck(clients, site).run();
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Ec2Region region = regionOf(site);
        for (Instance instance : new Ec2Instances(region).findAll(tag)) {
            if (Ec2Instances.isLive(instance)) {
                region.call(
                        "TerminateInstances",
                        ec2 -> ec2.terminateInstances(request -> request.instanceIds(instance.instanceId())));
            }
            if (instance.state().name() != InstanceStateName.TERMINATED) {
                new InstanceWaiter(region, tag).awaitTerminated(instance.instanceId());
            }
        }
        Ec2SecurityGroups groups = new Ec2SecurityGroups(region);
        Optional<SecurityGroup> hostGroup = groups.findHostGroup(tag);
        if (hostGroup.isPresent()) {
            groups.remove(hostGroup.get());
        }
        ReentrantReadWriteLock lock = lockFor(region, tag);
        lock.writeLock().lockInterruptibly();
        try {
            if (new Ec2Instances(region).hasNoneOwnedBy(tag.owner())) {
                groups.removeShared(tag.owner());
                Ec2KeyPair.of(site).generatedKey().remove();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    private String launch(Ec2Region region, Site site, HostTag tag) throws RemoteException, InterruptedException {
        AwsSettings settings = new AwsSettings(site.settings());
        Ec2Placement placement = Ec2Placement.choose(region, settings, tag.name());
        ReentrantReadWriteLock lock = lockFor(region, tag);
        lock.readLock().lockInterruptibly();
        try {
            Ec2SecurityGroups securityGroups = new Ec2SecurityGroups(region);
            List<String> groups =
                    new ArrayList<>(securityGroups.resolveConfigured(settings, Optional.of(placement.vpc())));
            if (settings.texts("security_groups").isEmpty()) {
                groups.addAll(securityGroups.ensure(tag, settings, placement.vpc()));
            }
            return new InstanceLauncher(
                            region, tag, settings, Ec2KeyPair.of(site).ensurePublicKey())
                    .launch(placement, groups);
        } finally {
            lock.readLock().unlock();
        }
    }

    private static Found toFound(Site site, Instance instance) {
        InstanceAccess access = InstanceAccess.of(site);
        boolean running = instance.state().name() == InstanceStateName.RUNNING;
        return new Found(
                instance.instanceId(),
                running
                        && access.endpointOf(instance).isPresent()
                        && access.keyPair().exists(),
                running ? access.endpointOf(instance) : Optional.empty(),
                running && !access.usesPrivateAddress()
                        ? Optional.ofNullable(instance.privateIpAddress())
                        : Optional.empty(),
                observedSettings(access.settings().region(), instance)
                        .overlaidWith(observedTags(access.settings(), instance)));
    }

    private static Entries observedSettings(String region, Instance instance) {
        return Entries.of(
                Map.of("region", Values.text(region), "instance_type", Values.text(instance.instanceTypeAsString())));
    }

    /** Returns the current values of the configured tags. Ignores tags that were added outside skep. */
    private static Entries observedTags(AwsSettings settings, Instance instance) {
        SortedMap<String, String> configuredTags = settings.tags();
        TreeMap<String, String> current =
                new TreeMap<>(Ec2Instances.tagsOf(instance).tags());
        current.keySet().retainAll(configuredTags.keySet());
        return configuredTags.isEmpty() ? Entries.NONE : Entries.of(Map.of("tags", Values.textEntries(current)));
    }

    private Ec2Region regionOf(Site site) throws DriverUnavailableException {
        AwsSettings settings = new AwsSettings(site.settings());
        return clients.forRegion(settings.region(), settings.text("endpoint"), site::say);
    }

    private ReentrantReadWriteLock lockFor(Ec2Region region, HostTag tag) {
        return sharedResourceLocks.computeIfAbsent(
                new LockKey(tag.owner(), region.client()), key -> new ReentrantReadWriteLock());
    }
}

package io.skep.drivers.aws;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.aws.credentials.AwsCredentials;
import io.skep.drivers.support.JumpHost;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 * Creates, finds and destroys hosts on EC2, for {@link AwsDriver}. Creates the security group that
 * the topology's hosts share first, then the host's own group, then the instance, and destroys them
 * in reverse order. Whatever an interrupted run leaves behind can therefore be found by its tags.
 */
final class Ec2Hosts {

    private record LockKey(Ownership owner, Ec2Client region) {}

    private final Ec2Clients clients;
    // Keeps the destruction of the last host from removing the shared security group and the SSH
    // key while another host is being created. Creation takes the read lock, and the removal takes
    // the write lock.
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
                Ec2Clients.SDK_BACKOFF,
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

    /**
     * Describes a security group that has outlived a host's instance. That is the host's own group,
     * or the shared group once the topology has no instances left.
     */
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
        for (String region : clients.listRegions(site::progress)) {
            try {
                hosts.addAll(listTaggedInRegion(site, region));
            } catch (RemoteException e) {
                // Some organizations deny access to all but a few regions. That must not hide the hosts in the allowed
                // ones.
                site.progress(String.valueOf(e.getMessage()));
            }
        }
        return hosts;
    }

    private List<Tagged> listTaggedInRegion(Site site, String region) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (Instance instance : new Ec2Instances(clients.forRegion(region, Optional.empty(), site::progress))
                .findByTopology(site.owner().topology())) {
            Site regionSite = new Site(
                    site.owner(),
                    site.directory(),
                    site.dataDirectory(),
                    observedSettings(region, instance),
                    site.progressListener());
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
        String id = existing.isPresent() ? reconcile(region, site, tag, existing.get()) : launch(region, site, tag);
        Found host = toFound(site, new InstanceControl(region, tag.name()).awaitRunning(id));
        if (!host.ready()) {
            throw new RemoteException(
                    "Instance " + id + " of host " + tag.name() + " is running but has no public address."
                            + " Set reached_by = \"private\", add a jump block, or replace the host",
                    /* retryable= */ false);
        }
        return host;
    }

    void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        Ec2Region region = regionOf(site);
        Optional<Instance> instance = new Ec2Instances(region).find(tag);
        if (instance.isPresent()) {
            new InstanceControl(region, tag.name()).setPower(instance.get(), desired);
        }
    }

    /** Returns the power and delete controls for an instance that skep did not create. */
    InstanceControl external(Site site, String id) throws DriverUnavailableException {
        return new InstanceControl(regionOf(site), id);
    }

    CloudAccount checkAccount(Site site) throws RemoteException, InterruptedException {
        return new Ec2AccountCheck(clients, site).run();
    }

    CapacityReport checkCapacity(List<NewMachine> machines) throws RemoteException, InterruptedException {
        return new Ec2CapacityCheck(clients).run(machines);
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
                new InstanceControl(region, tag.name()).awaitTerminated(instance.instanceId());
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
        AwsSettings settings = AwsSettings.of(site.settings());
        Ec2Placement placement = Ec2Placement.choose(region, settings, tag.name());
        ReentrantReadWriteLock lock = lockFor(region, tag);
        lock.readLock().lockInterruptibly();
        try {
            Ec2SecurityGroups securityGroups = new Ec2SecurityGroups(region);
            List<String> groups =
                    new ArrayList<>(securityGroups.resolveConfigured(settings, Optional.of(placement.vpc())));
            if (settings.securityGroups().isEmpty()) {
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
        AwsSettings settings = AwsSettings.of(site.settings());
        Ec2KeyPair keyPair = Ec2KeyPair.of(site);
        boolean running = instance.state().name() == InstanceStateName.RUNNING;
        boolean privately = settings.usesPrivateAddress();
        HostTrust trust = JumpHost.trust(site, Ec2Instances.tagsOf(instance).get(Ec2Tags.HOST_KEY));
        Optional<Endpoint> endpoint = Optional.ofNullable(
                        privately ? instance.privateIpAddress() : instance.publicIpAddress())
                .filter(address -> running && !address.isEmpty())
                .map(address -> settings.sshEndpoint(site, address, settings.user(), keyPair.file(), trust));
        return new Found(
                        instance.instanceId(),
                        endpoint.isPresent() && keyPair.exists(),
                        endpoint,
                        running && !privately ? Optional.ofNullable(instance.privateIpAddress()) : Optional.empty(),
                        observedSettings(settings.region(), instance).overlaidWith(observedTags(settings, instance)))
                .with(CloudId.INSTANCE_ID, instance.instanceId())
                .with(CloudId.ZONE, instance.placement().availabilityZone())
                .with(CloudId.NETWORK_ID, Objects.toString(instance.vpcId(), ""))
                .with(CloudId.SUBNET_ID, Objects.toString(instance.subnetId(), ""))
                .with(CloudId.SECURITY_GROUP_ID, Ec2SecurityGroups.hostGroupOf(instance));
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
        AwsSettings settings = AwsSettings.of(site.settings());
        if (settings.region().isEmpty()) {
            throw new IllegalArgumentException("the settings of an aws host have no region");
        }
        return clients.forRegion(settings.region(), settings.endpoint(), site::progress);
    }

    private ReentrantReadWriteLock lockFor(Ec2Region region, HostTag tag) {
        return sharedResourceLocks.computeIfAbsent(
                new LockKey(tag.owner(), region.client()), key -> new ReentrantReadWriteLock());
    }

    /** Updates the instance's security groups and tags, starts it if necessary, and returns its ID. */
    private String reconcile(Ec2Region region, Site site, HostTag tag, Instance instance)
            throws RemoteException, InterruptedException {
        String id = instance.instanceId();
        AwsSettings settings = AwsSettings.of(site.settings());
        Ec2KeyPair keyPair = Ec2KeyPair.of(site);
        if (!keyPair.exists()) {
            throw new UserError("The SSH key " + keyPair.file() + " for host " + tag.name() + " is not on this machine."
                    + " Copy it from the machine that created the host."
                    + " If it is lost and the host holds nothing that you need, erase and recreate the host with `skep apply -replace='"
                    + tag.address() + "'`.");
        }
        if (settings.securityGroups().isEmpty()) {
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
        new InstanceControl(region, tag.name()).resume(instance);
        return id;
    }
}

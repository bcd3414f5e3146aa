package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.google.SdkComputeApiFactory.InvalidCredentialsException;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.Pace;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Finds, creates and destroys hosts on Compute Engine. A topology's firewall rules are created before its instances and
 * deleted after them.
 */
final class GoogleHosts {

    static final String DRIVER_NAME = "google";

    private final SdkComputeApiFactory apiFactory;
    private final Map<String, String> environment;
    private final Pace clock;
    // Keeps a cleanup from deleting a firewall rule that looks unused only because its instance is
    // still being created. Host creation holds the read lock, and the cleanup takes the write lock.
    private final Map<Ownership, ReadWriteLock> locks = new ConcurrentHashMap<>();

    GoogleHosts(Map<String, String> environment, Pace clock) {
        this.apiFactory = new SdkComputeApiFactory(environment, clock);
        this.environment = environment;
        this.clock = clock;
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException {
        GoogleSettings settings = GoogleSettings.of(site.settings());
        if (settings.isProjectUnknown()) {
            return Optional.empty(); // The project is not known yet, so the host cannot exist.
        }
        TopologyInstances instances = topologyInstances(site);
        Optional<Instance> instance = instances.findInstance(tag, settings.zone(tag.name()));
        if (instance.isEmpty()) {
            return Optional.empty();
        }
        instances.rejectForeignInstance(tag, instance.get());
        return Optional.of(
                ObservedInstance.read(instances, site, tag, instance.get()).toFound());
    }

    Optional<String> describeLeftovers(Site site) throws RemoteException {
        GoogleSettings settings = GoogleSettings.of(site.settings());
        if (settings.isProjectUnknown() || !settings.managesFirewall()) {
            return Optional.empty();
        }
        int unusedRuleCount = topologyInstances(site).listUnusedRules().size();
        return unusedRuleCount == 0 ? Optional.empty() : Optional.of("its firewall rules (" + unusedRuleCount + ")");
    }

    List<Tagged> listHosts(Site site) throws RemoteException {
        String project = new DefaultProject(environment)
                .find()
                .orElseThrow(() -> new DriverUnavailableException("no Google Cloud project is set in the environment"));
        ComputeApi api = openForListing(project, site);
        List<Tagged> hosts = new ArrayList<>();
        for (Instance instance :
                api.listInstances(GoogleLabels.filter(site.owner().topology()))) {
            Optional<HostTag> tag = GoogleLabels.readTag(instance)
                    .filter(candidate ->
                            candidate.owner().topology().equals(site.owner().topology()));
            if (tag.isPresent()) {
                TopologyInstances instances =
                        new TopologyInstances(api, tag.get().owner());
                hosts.add(new Tagged(
                        tag.get(),
                        ObservedInstance.read(instances, site, tag.get(), instance)
                                .toFound()));
            }
        }
        return hosts;
    }

    private ComputeApi openForListing(String project, Site site) throws RemoteException {
        try {
            return apiFactory.forProject(project, Optional.empty(), site::progress);
        } catch (InvalidCredentialsException e) {
            throw new DriverUnavailableException(String.valueOf(e.getMessage()));
        }
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        TopologyInstances instances = topologyInstances(site);
        InstanceLifecycle lifecycle = new InstanceLifecycle(instances, site, tag, clock);
        NamedInstance instance;
        Lock readLock = lockFor(instances).readLock();
        readLock.lockInterruptibly();
        try {
            instance = lifecycle.create();
        } finally {
            readLock.unlock();
        }
        if (lifecycle.mayLeaveUnusedRules(instance.require())) {
            cleanUp(instances, site, /* includeRules= */ true);
        }
        lifecycle.updateMetadata(instance.require());
        // Report the desired firewall rules instead of listing them. They exist by now, but a
        // listing may not show them yet.
        List<Firewall> rules = FirewallRules.of(tag.owner(), GoogleSettings.of(site.settings()));
        return ObservedInstance.of(site, tag, instance.require(), rules).toFound();
    }

    /** Google's guest agent authorizes the keys in the metadata at every boot. */
    void updateLoginKey(Site site, HostTag tag) throws RemoteException, InterruptedException {
        TopologyInstances instances = topologyInstances(site);
        Instance instance = requireOwnInstance(instances, site, tag);
        InstanceMetadata current = InstanceMetadata.of(instance);
        InstanceMetadata desired = current.withLoginKey(new LoginKey(site, DRIVER_NAME));
        if (!desired.equals(current)) {
            instances
                    .api()
                    .setMetadata(
                            instance,
                            desired.toApiMetadata(instance.getMetadata().getFingerprint()));
        }
    }

    void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        TopologyInstances instances = topologyInstances(site);
        NamedInstance.of(instances.api(), requireOwnInstance(instances, site, tag), clock)
                .setPower(desired);
    }

    private Instance requireOwnInstance(TopologyInstances instances, Site site, HostTag tag)
            throws RemoteException, InterruptedException {
        return findOwnInstance(instances, site, tag)
                .orElseThrow(() -> new RemoteException(
                        "The instance of host " + tag.name() + " no longer exists", /* retryable= */ false));
    }

    CloudAccount checkAccount(Site site) throws RemoteException {
        GoogleSettings settings = GoogleSettings.known(site.settings());
        try {
            // The default project is filled in when the topology is loaded, so an absent project is
            // one that is sensitive or not known yet. Only the credentials can be checked then.
            if (settings.project().isEmpty()) {
                apiFactory.credentials(settings.endpoint());
                return new CloudAccount("a Google Cloud project whose ID is sensitive or not known yet", List.of());
            }
            return new GoogleAccountCheck(topologyInstances(site).api(), site)
                    .run(site.owner().topology());
        } catch (InvalidCredentialsException e) {
            throw new UserError(String.valueOf(e.getMessage()), e);
        }
    }

    CapacityReport checkCapacity(List<NewMachine> machines) throws RemoteException {
        return new GoogleCapacityCheck(site -> topologyInstances(site).api()).run(machines);
    }

    NamedInstance externalInstance(Site site, String name) throws RemoteException {
        String zone = GoogleSettings.of(site.settings())
                .zone()
                .orElseThrow(() -> new UserError("Cannot look up instance " + name + " without its zone. Set zone."));
        return new NamedInstance(topologyInstances(site).api(), zone, name, clock);
    }

    private static Optional<Instance> findOwnInstance(TopologyInstances instances, Site site, HostTag tag)
            throws RemoteException {
        return instances
                .findInstance(tag, GoogleSettings.of(site.settings()).zone(tag.name()))
                .filter(instance -> TopologyInstances.belongsTo(instance, tag));
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        TopologyInstances instances = topologyInstances(site);
        Optional<Instance> instance = findOwnInstance(instances, site, tag);
        if (instance.isPresent()) {
            instances.api().deleteInstance(instance.get());
        }
        cleanUp(instances, site, GoogleSettings.of(site.settings()).managesFirewall());
    }

    /**
     * Deletes what no host needs any longer: unused firewall rules and, after the last instance, the SSH key.
     *
     * @param includeRules whether to look for unused rules. With {@code firewall = false}, the credentials may not have
     *     permission to list them.
     */
    private void cleanUp(TopologyInstances instances, Site site, boolean includeRules)
            throws RemoteException, InterruptedException {
        Lock writeLock = lockFor(instances).writeLock();
        writeLock.lockInterruptibly();
        try {
            for (Firewall rule : includeRules ? instances.listUnusedRules() : List.<Firewall>of()) {
                instances.api().deleteFirewall(rule);
            }
            if (instances.listInstances().isEmpty()) {
                new LoginKey(site, DRIVER_NAME).remove();
            }
        } finally {
            writeLock.unlock();
        }
    }

    private ReadWriteLock lockFor(TopologyInstances instances) {
        return locks.computeIfAbsent(instances.owner(), _ -> new ReentrantReadWriteLock());
    }

    private TopologyInstances topologyInstances(Site site) throws RemoteException {
        GoogleSettings settings = GoogleSettings.of(site.settings());
        String project = settings.project().orElseGet(() -> new DefaultProject(environment).require());
        return new TopologyInstances(apiFactory.forProject(project, settings.endpoint(), site::progress), site.owner());
    }
}

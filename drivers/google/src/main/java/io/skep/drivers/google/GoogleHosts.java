package io.skep.drivers.google;

import com.google.cloud.compute.v1.Firewall;
import com.google.cloud.compute.v1.Instance;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** How hosts are found, made and destroyed on Compute Engine. The firewall rules of a topology come before its instances and go after them. */
final class GoogleHosts {

    static final String DRIVER = "google";

    private final ComputeApiFactory clouds;
    private final Map<String, String> environment;
    private final Pace pace;
    // Shared by all who make hosts; alone for the one who removes rules that no host needs.
    private final Map<Ownership, ReadWriteLock> gates = new ConcurrentHashMap<>();

    GoogleHosts(ComputeApiFactory clouds, Map<String, String> environment, Pace pace) {
        this.clouds = clouds;
        this.environment = environment;
        this.pace = pace;
    }

    Optional<Found> find(Site site, HostTag tag) throws RemoteException {
        GoogleSettings settings = new GoogleSettings(site.settings());
        if (settings.open("project")) {
            return Optional.empty(); // nothing can be in a project that is not known yet
        }
        TopologyInstances fleet = fleet(site);
        Optional<Instance> instance = fleet.instance(tag);
        if (instance.isEmpty()) {
            Optional<String> zone = settings.zone(tag.name());
            if (zone.isPresent()) {
                fleet.refuseForeign(tag, zone.get());
            }
            return Optional.empty();
        }
        return Optional.of(ObservedInstance.of(fleet, site, tag, instance.get()).found());
    }

    Optional<String> remains(Site site) throws RemoteException {
        GoogleSettings settings = new GoogleSettings(site.settings());
        if (settings.open("project") || !settings.firewall()) {
            return Optional.empty();
        }
        int idle = fleet(site).idleRules().size();
        return idle == 0 ? Optional.empty() : Optional.of("its firewall rules (" + idle + ")");
    }

    List<Tagged> ours(Site site) throws RemoteException {
        String project = new DefaultProject(environment)
                .find()
                .orElseThrow(() -> new DriverUnavailableException("no Google project is named in the environment"));
        ComputeApi cloud = listing(project);
        List<Tagged> ours = new ArrayList<>();
        for (Instance instance : cloud.instances(GoogleLabels.filter(site.owner().topology()))) {
            Optional<HostTag> tag = GoogleLabels.of(instance)
                    .filter(its -> its.owner().topology().equals(site.owner().topology()));
            if (tag.isPresent()) {
                TopologyInstances fleet = new TopologyInstances(cloud, tag.get().owner());
                ours.add(new Tagged(
                        tag.get(), ObservedInstance.of(fleet, site, tag.get(), instance).found()));
            }
        }
        return ours;
    }

    private ComputeApi listing(String project) throws RemoteException {
        try {
            return clouds.of(project, Optional.empty());
        } catch (MissingCredentialsException missing) {
            throw new DriverUnavailableException(String.valueOf(missing.getMessage()));
        }
    }

    Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        TopologyInstances fleet = fleet(site);
        InstanceCreator creation = new InstanceCreator(fleet, site, tag, pace);
        Lock arriving = gate(fleet).readLock();
        arriving.lockInterruptibly();
        try {
            creation.make();
        } finally {
            arriving.unlock();
        }
        if (creation.leavesRules()) {
            tidy(fleet, site, true);
        }
        creation.finish();
        return find(site, tag)
                .orElseThrow(() -> new RemoteException(
                        "The instance of host " + tag.name() + " was removed while it was made", true));
    }

    void start(Site site, HostTag tag) throws RemoteException, InterruptedException {
        new InstanceCreator(fleet(site), site, tag, pace).start();
    }

    void stop(Site site, HostTag tag) throws RemoteException, InterruptedException {
        new InstanceCreator(fleet(site), site, tag, pace).stop();
    }

    void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        TopologyInstances fleet = fleet(site);
        Optional<Instance> instance = fleet.instance(tag);
        if (instance.isPresent()) {
            fleet.cloud().delete(instance.get());
        }
        tidy(fleet, site, new GoogleSettings(site.settings()).firewall());
    }

    /** Removes what no host needs any more; who makes no rules may not even be allowed to see them. */
    private void tidy(TopologyInstances fleet, Site site, boolean rules) throws RemoteException, InterruptedException {
        Lock alone = gate(fleet).writeLock();
        alone.lockInterruptibly();
        try {
            for (Firewall rule : rules ? fleet.idleRules() : List.<Firewall>of()) {
                fleet.cloud().delete(rule);
            }
            if (fleet.instances().isEmpty()) {
                new LoginKey(site, DRIVER).remove();
            }
        } finally {
            alone.unlock();
        }
    }

    private ReadWriteLock gate(TopologyInstances fleet) {
        return gates.computeIfAbsent(fleet.owner(), _ -> new ReentrantReadWriteLock());
    }

    private TopologyInstances fleet(Site site) throws RemoteException {
        GoogleSettings settings = new GoogleSettings(site.settings());
        String project = settings.text("project").orElseGet(() -> new DefaultProject(environment).need());
        return new TopologyInstances(clouds.of(project, settings.text("endpoint")), site.owner());
    }
}

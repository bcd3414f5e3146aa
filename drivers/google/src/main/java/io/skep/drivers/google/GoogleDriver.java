package io.skep.drivers.google;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.CloudDriver;
import io.skep.drivers.support.CloudProfile;
import io.skep.drivers.support.CloudProfile.Starter;
import io.skep.drivers.support.CloudProfile.StartingQuota;
import io.skep.plans.apply.Pace;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Provisions hosts as Google Compute Engine instances. The Google SDK is not loaded until the first
 * host lookup, so the methods used to load a topology work without it.
 *
 * <p>Through {@link ExternalHosts}, the driver also controls instances that Docker Machine created.
 * The caller must not destroy a machine whose {@code config.json} has {@code UseExisting}, because
 * Docker Machine only adopted that instance.
 *
 * <ul>
 * <li>The {@code id} is the instance's name, which is {@code MachineName} in {@code config.json}.
 * The settings {@code project} and {@code zone} ({@code Project} and {@code Zone}) say where to
 * look.
 * <li>The key pair is ignored, because the key is in the instance's metadata.
 * <li>As in Docker Machine, killing an instance stops it. Destroying it also deletes the disk
 * {@code NAME-disk}, but leaves the shared firewall rule {@code docker-machines}.
 * </ul>
 */
public final class GoogleDriver extends CloudDriver implements PowerControl, ExternalHosts, CloudProfile.Profiled {

    private final Map<String, String> environment;
    private final Pace clock;
    private @Nullable GoogleHosts hosts;

    /** Creates a driver that uses the user's credentials. */
    public GoogleDriver() {
        this(System.getenv(), Pace.real());
    }

    GoogleDriver(Map<String, String> environment, Pace clock) {
        super("google", /* maxConcurrentCreates= */ 20, Trait.FILTERS_SWARM_TRAFFIC);
        this.environment = Map.copyOf(environment);
        this.clock = clock;
    }

    @Override
    public Schema settings() {
        return GoogleSettings.SCHEMA;
    }

    @Override
    public Entries defaults(Entries settings) {
        GoogleSettings given = GoogleSettings.of(settings);
        Entries defaults = Entries.NONE
                .with("image_project", Values.text("debian-cloud"))
                .with("network", Values.text("default"))
                .with("firewall", Values.bool(true))
                .with("disk_type", Values.text(given.series().defaultDiskType()))
                .with("data_disk_type", Values.text(given.series().defaultDiskType()))
                .with("user", Values.text("skep"));
        return given.image().isPresent()
                ? defaults
                : defaults.with("image_family", Values.text(given.series().defaultImageFamily()));
    }

    @Override
    public CloudProfile profile() {
        String project = "https://www.googleapis.com/compute/v1/projects/simulated/";
        return new CloudProfile(
                Starter.at("zone = \"europe-west1-b\""),
                new StartingQuota(
                        4, /* perHost= */ 1, "external addresses in a region", "Quotas in the Google Cloud console"),
                Map.of(
                        CloudId.INSTANCE_ID,
                        project + "zones/simulated-zone/instances/simulated-%d",
                        CloudId.NETWORK_ID,
                        project + "global/networks/simulated",
                        CloudId.SUBNET_ID,
                        project + "regions/simulated/subnetworks/simulated"));
    }

    @Override
    public List<String> problems(Entries settings) {
        return GoogleSettings.Validator.validate(settings);
    }

    /**
     * Adds the default project to the settings so that it is stored in the plan and the state. Otherwise a run in a
     * different environment could look for the host in another project.
     */
    @Override
    public Entries completed(Entries settings, Beside beside) {
        return GoogleSettings.of(settings).givenProject().equals(Value.NOTHING)
                ? settings.with("project", Values.text(new DefaultProject(beside.environment()).require()))
                : settings;
    }

    @Override
    public Map<CloudId, CloudIdSource> cloudIds(Entries settings, String hostName) {
        GoogleSettings given = GoogleSettings.known(settings);
        Map<CloudId, CloudIdSource> ids = new HashMap<>();
        // The ID is the instance's resource link, which a replacement shares with the old instance.
        // The ID still counts as new, because whatever was attached to the old instance must be
        // attached again.
        ids.put(CloudId.INSTANCE_ID, CloudIdSource.NEW);
        ids.put(
                CloudId.ZONE,
                given.zone(hostName)
                        .map(zone -> CloudIdSource.fixed(zone, "zone", "zones"))
                        .orElse(CloudIdSource.NEW));
        ids.put(CloudId.NETWORK_ID, CloudIdSource.keptWith("project", "network"));
        ids.put(
                CloudId.SUBNET_ID,
                given.zone().isPresent()
                        ? CloudIdSource.keptWith("project", "network", "subnetwork", "zone")
                        : CloudIdSource.NEW);
        if (given.managesFirewall()) {
            ids.put(CloudId.FIREWALL_ID, CloudIdSource.keptWith("network", "firewall"));
        }
        return ids;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().find(site, tag);
    }

    @Override
    public Optional<String> leftovers(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().describeLeftovers(site);
    }

    /**
     * Lists the topology's hosts in the default project. If the environment sets no project, the user is assumed not to
     * use Google Cloud and the driver is unavailable.
     */
    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        return hosts().listHosts(site);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts().create(site, tag);
    }

    @Override
    public void updateLoginKey(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts().updateLoginKey(site, tag);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        hosts().setPower(site, tag, desired);
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts().destroy(site, tag);
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site site) throws RemoteException {
        return Optional.of(hosts().checkAccount(site));
    }

    @Override
    public CapacityReport checkCapacity(List<NewMachine> machines) throws RemoteException {
        return hosts().checkCapacity(machines);
    }

    @Override
    public Driver withEnvironment(Map<String, String> variables) {
        return new GoogleDriver(variables, clock);
    }

    @Override
    public Optional<ExternalHost> findExternal(Site site, String id) throws RemoteException {
        return hosts().externalInstance(site, id).describe();
    }

    @Override
    public void setExternalPower(Site site, String id, Power desired) throws RemoteException, InterruptedException {
        hosts().externalInstance(site, id).setPower(desired);
    }

    @Override
    public void destroyExternal(Site site, String id, Optional<String> keyPair) throws RemoteException {
        hosts().externalInstance(site, id).deleteWithMachineDisk();
    }

    private synchronized GoogleHosts hosts() {
        GoogleHosts current = hosts;
        if (current == null) {
            current = new GoogleHosts(environment, clock);
            hosts = current;
        }
        return current;
    }
}

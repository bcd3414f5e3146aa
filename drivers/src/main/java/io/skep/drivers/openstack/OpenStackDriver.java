package io.skep.drivers.openstack;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.CloudIdSource;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.CloudDriver;
import io.skep.drivers.support.CloudProfile;
import io.skep.drivers.support.CloudProfile.Starter;
import io.skep.drivers.support.CloudProfile.StartingQuota;
import io.skep.drivers.support.Waiting;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Provisions hosts as servers in an OpenStack cloud.
 *
 * <p>For {@link ExternalHosts}, the ID is the server's UUID ({@code MachineId} in Docker Machine's config.json), and
 * the settings {@code auth_url} and {@code region} locate it. The key pair is a name ({@code KeyPairName}, unless
 * {@code ExistingKey} is set). As with Docker Machine, the floating IP stays in the project, and {@code KILLED} is an
 * ordinary stop, because Nova has no forced one.
 */
public final class OpenStackDriver extends CloudDriver implements PowerControl, ExternalHosts, CloudProfile.Profiled {
    /** Each operator of an OpenStack cloud chooses these names. */
    private static final List<String> STARTER_VARIABLES = List.of("""
            variable "image" {
            default = "debian-13*"
            description = "The name of an image with cloud-init, or a pattern. `openstack image list` prints the names."
            }
            """, """
            variable "floating_pool" {
            default = "public"
            description = "The network that provides floating IPs. `openstack network list --external` prints its name."
            }
            """);

    private record Connection(OpenStackClient client, String keyName, Object groupLock) {}

    private record CloudLocation(String keystoneUrl, Optional<String> region) {
        /** Returns the name of the SSH key for this cloud. It is safe to use in a file name. */
        String keyName() {
            String host = Optional.ofNullable(URI.create(keystoneUrl).getHost()).orElse("");
            return ("openstack-" + host + region.map(name -> "-" + name).orElse("")).replaceAll("[^A-Za-z0-9.-]", "-");
        }
    }

    private final Map<String, String> environment;
    private final Waiting waiting;
    private final Map<CloudLocation, Connection> connections = new ConcurrentHashMap<>();
    private final Function<Optional<String>, HttpTransport> transportForCaFile;

    /** Creates a driver that reads its credentials from the environment. */
    public OpenStackDriver() {
        this(System.getenv(), Waiting.REAL, JdkHttpTransport::forCloud);
    }

    OpenStackDriver(
            Map<String, String> environment,
            Waiting waiting,
            Function<Optional<String>, HttpTransport> transportForCaFile) {
        super("openstack", 10, Trait.FILTERS_SWARM_TRAFFIC, Trait.EXPOSES_HOST_KEY);
        this.environment = environment;
        this.transportForCaFile = transportForCaFile;
        this.waiting = waiting;
    }

    @Override
    public Schema settings() {
        return OpenStackSettings.SCHEMA;
    }

    @Override
    public CloudProfile profile() {
        // A cloud's smallest flavor often has too little memory for an engine.
        String settings = "image = var.image\nmemory = \"2g\"\nfloating_pool = var.floating_pool";
        return new CloudProfile(
                new Starter(settings, STARTER_VARIABLES, "the defaults of the variables image and floating_pool"),
                new StartingQuota(10, /* perHost= */ 1, "instances", "Compute, Overview in the cloud's dashboard"),
                Map.of(
                        CloudId.INSTANCE_ID,
                        CloudProfile.UUID_FORMAT,
                        CloudId.NETWORK_ID,
                        CloudProfile.UUID_FORMAT,
                        CloudId.SUBNET_ID,
                        CloudProfile.UUID_FORMAT,
                        CloudId.PORT_ID,
                        CloudProfile.UUID_FORMAT,
                        CloudId.SECURITY_GROUP_ID,
                        CloudProfile.UUID_FORMAT));
    }

    @Override
    public List<String> problems(Entries settings) {
        return OpenStackSettings.of(settings).problems(settings);
    }

    @Override
    public Map<CloudId, CloudIdSource> cloudIds(Entries settings, String hostName) {
        // Nova takes a zone as ZONE:HOST too, and reports only the first part.
        Optional<String> zone = OpenStackSettings.of(settings).zone().map(name -> name.replaceFirst(":.*", ""));
        return Map.of(
                CloudId.INSTANCE_ID, CloudIdSource.NEW,
                CloudId.ZONE,
                        zone.map(name -> CloudIdSource.fixed(name, "zone")).orElse(CloudIdSource.NEW),
                CloudId.NETWORK_ID, CloudIdSource.keptWith("auth_url", "region", "network"),
                CloudId.SUBNET_ID, CloudIdSource.NEW,
                CloudId.PORT_ID, CloudIdSource.NEW,
                CloudId.SECURITY_GROUP_ID, CloudIdSource.NEW);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).find(site, tag);
    }

    @Override
    public Optional<String> leftovers(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).describeLeftovers(tag);
    }

    /** Lists the topology's hosts. The driver is unavailable if the environment names no cloud. */
    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        if (loadCredentials().variable("OS_AUTH_URL").isEmpty()) {
            throw new DriverUnavailableException("OS_AUTH_URL is not set.");
        }
        return hosts(site).listTagged(site);
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site given) throws RemoteException, InterruptedException {
        Site site = OpenStackAccountCheck.checkable(given);
        KeystoneCredentials credentials = loadCredentials();
        OpenStackSettings settings = OpenStackSettings.of(site.settings());
        if (credentials.isEmpty()) {
            throw new DriverUnavailableException(
                    "No OpenStack credentials are set. " + KeystoneCredentials.SETUP_ADVICE);
        }
        // An absent auth_url may only be unknown yet.
        if (settings.authUrl().or(() -> credentials.variable("OS_AUTH_URL")).isEmpty()) {
            throw new DriverUnavailableException("OS_AUTH_URL is not set. " + KeystoneCredentials.SETUP_ADVICE);
        }
        return Optional.of(new OpenStackAccountCheck(client(site), settings, site.pending()).run());
    }

    @Override
    public CapacityReport checkCapacity(List<NewMachine> machines) throws RemoteException, InterruptedException {
        List<String> untestable = new ArrayList<>(List.of(ProjectQuota.OPEN_QUESTION));
        for (List<NewMachine> inRegion : ProjectQuota.byRegion(machines)) {
            new ProjectQuota(client(inRegion.getFirst().site())).check(inRegion).ifPresent(untestable::add);
        }
        return new CapacityReport(List.of(), untestable);
    }

    @Override
    public Driver withEnvironment(Map<String, String> variables) {
        return new OpenStackDriver(Map.copyOf(variables), waiting, transportForCaFile);
    }

    @Override
    public Optional<ExternalHost> findExternal(Site site, String id) throws RemoteException, InterruptedException {
        return new NovaServers(client(site)).findExternal(id);
    }

    @Override
    public void setExternalPower(Site site, String id, Power desired) throws RemoteException, InterruptedException {
        new NovaServers(client(site)).setExternalPower(id, desired);
    }

    @Override
    public void destroyExternal(Site site, String id, Optional<String> keyPair)
            throws RemoteException, InterruptedException {
        new NovaServers(client(site)).destroyExternal(id, keyPair);
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return hosts(site).create(site, tag);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        hosts(site).setPower(tag, desired);
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        hosts(site).destroy(site, tag);
    }

    /** Loads the credentials. This happens on demand, because most runs never contact an OpenStack cloud. */
    private KeystoneCredentials loadCredentials() {
        return new KeystoneCredentials(new CloudsFile(environment).variables());
    }

    private OpenStackHosts hosts(Site site) {
        Connection connection = connection(site);
        return new OpenStackHosts(connection.client().reportingTo(site), connection.keyName(), connection.groupLock());
    }

    private OpenStackClient client(Site site) {
        return connection(site).client().reportingTo(site);
    }

    private Connection connection(Site site) {
        KeystoneCredentials credentials = loadCredentials();
        OpenStackSettings settings = OpenStackSettings.of(site.settings());
        CloudLocation location = new CloudLocation(
                settings.authUrl().orElseGet(() -> credentials.require("OS_AUTH_URL")),
                settings.region().or(() -> credentials.variable("OS_REGION_NAME")));
        return connections.computeIfAbsent(
                location,
                key -> new Connection(
                        OpenStackClient.open(
                                key.keystoneUrl(),
                                credentials,
                                key.region(),
                                transportForCaFile.apply(credentials.variable("OS_CACERT")),
                                waiting),
                        key.keyName(),
                        new Object()));
    }
}

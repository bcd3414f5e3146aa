package io.skep.drivers.hetzner;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.CloudIdSource;
import io.skep.drivers.DefaultSize;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudDriver;
import io.skep.drivers.support.CloudProfile;
import io.skep.drivers.support.CloudProfile.Starter;
import io.skep.drivers.support.CloudProfile.StartingQuota;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.support.JsonClient.Channel;
import io.skep.drivers.support.Waiting;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Provisions hosts as Hetzner Cloud servers on a private network, behind firewalls. */
public final class HetznerDriver extends CloudDriver implements PowerControl, DefaultSize, CloudProfile.Profiled {
    private final HetznerClient project;

    /** Creates a driver that reads its token from the environment. */
    public HetznerDriver() {
        this(System.getenv(), JdkHttpTransport.forCloud(Optional.empty()), InstantSource.system(), Thread::sleep);
    }

    HetznerDriver(
            Map<String, String> environment,
            HttpTransport transport,
            InstantSource clock,
            RetryPolicy.Sleeper sleeper) {
        super("hetzner", /* maxConcurrentCreates= */ 10, Trait.EXPOSES_HOST_KEY);
        // skep does not limit its own request rate here. Hetzner's hourly allowance refills
        // continuously, so counting the requests of the last hour would stall a run that Hetzner
        // accepts.
        RequestBudget budget = RequestBudget.unlimited("Hetzner Cloud", clock, sleeper);
        project = new HetznerClient(
                environment,
                new Channel(
                        "Hetzner",
                        HetznerClient.Throttled.wrap(transport),
                        budget,
                        new Waiting(clock, sleeper),
                        _ -> {}));
    }

    @Override
    public Schema settings() {
        return HetznerSettings.SCHEMA;
    }

    @Override
    public CloudProfile profile() {
        return new CloudProfile(
                Starter.at("location = \"fsn1\""),
                new StartingQuota(5, /* perHost= */ 1, "servers", "Limits in the Hetzner Console"),
                Map.of(
                        CloudId.INSTANCE_ID,
                        CloudProfile.NUMBER_FORMAT,
                        CloudId.NETWORK_ID,
                        CloudProfile.NUMBER_FORMAT,
                        CloudId.FIREWALL_ID,
                        CloudProfile.NUMBER_FORMAT));
    }

    @Override
    public List<String> problems(Entries settings) {
        return HetznerSettings.of(settings).problems(settings);
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.ON, Power.OFF, Power.KILLED);
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site site) throws RemoteException, InterruptedException {
        return Optional.of(new HetznerCatalog(reader(site)).check(site));
    }

    /**
     * Checks nothing, and says so in the report. The API gives neither a project's limits nor how
     * many servers are in stock, and does not mark a location that is closed.
     */
    @Override
    public CapacityReport checkCapacity(List<NewMachine> machines) {
        return new CapacityReport(
                List.of(),
                List.of(
                        "Hetzner accepts new servers in the location and still has the server type in stock",
                        "the project's limits allow it"));
    }

    @Override
    public String sizeSetting() {
        return HetznerSettings.SERVER_TYPE;
    }

    @Override
    public String usualSize() {
        return HetznerSettings.USUAL_TYPE;
    }

    @Override
    public String chooseSize(Site site, Optional<String> previous) throws RemoteException, InterruptedException {
        HetznerSettings settings = HetznerSettings.known(site.settings());
        Optional<HetznerImage> snapshot = new HetznerCatalog(reader(site)).findImageById(settings.image());
        return ServerTypes.read(reader(site))
                .choose(settings.location(), previous, snapshot)
                .or(() -> previous)
                .orElseGet(this::usualSize);
    }

    @Override
    public Map<CloudId, CloudIdSource> cloudIds(Entries settings, String hostName) {
        HetznerSettings given = HetznerSettings.known(settings);
        Map<CloudId, CloudIdSource> ids = new HashMap<>();
        ids.put(CloudId.INSTANCE_ID, CloudIdSource.NEW);
        ids.put(CloudId.ZONE, CloudIdSource.fixed(given.location(), "location"));
        // skep's own network is deleted with the last host.
        ids.put(CloudId.NETWORK_ID, given.network().isEmpty() ? CloudIdSource.NEW : CloudIdSource.keptWith("network"));
        if (given.publicAddress()) {
            ids.put(CloudId.FIREWALL_ID, CloudIdSource.NEW);
        }
        return ids;
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<JsonNode> server = new HetznerServers(reader(site), tag).find();
        return server.isPresent() ? Optional.of(toFound(site, tag, server.get())) : Optional.empty();
    }

    @Override
    public Optional<String> leftovers(Site site, HostTag tag) throws RemoteException, InterruptedException {
        HetznerClient client = reader(site);
        HetznerResources resources = new HetznerResources(client, tag);
        if (resources.hasOtherHosts()) {
            return resources.unusedFirewalls().stream().findAny().map(_ -> "an unused firewall");
        }
        for (String collection : HetznerResources.SHARED) {
            if (!client.all(collection, HetznerLabels.selector(tag.owner())).isEmpty()) {
                return Optional.of("the shared resources of its topology");
            }
        }
        return Optional.empty();
    }

    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (JsonNode server : reader(site).all("servers", "label_selector=" + HetznerLabels.HOST_ID)) {
            // A listing has no settings, so infer public_address = false from the server's
            // addresses.
            Entries known = server.at("/public_net/ipv4/ip").isString() ? Entries.NONE : CloudAccess.PRIVATE_ONLY;
            new HetznerLabels(server)
                    .hostTag()
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> hosts.add(new Tagged(tag, toFound(site, known, server))));
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        HetznerClient client = project.reportingTo(site);
        HetznerSettings settings = HetznerSettings.of(site.settings());
        HetznerServers servers = new HetznerServers(client, tag);
        Optional<JsonNode> existing = servers.find();
        if (existing.isPresent() && !loginKey(site).exists()) {
            throw CloudAccess.missingKey(tag, loginKey(site), /* clause= */ "");
        }
        HetznerResources resources = new HetznerResources(client, tag);
        try {
            if (existing.isPresent()) {
                if (settings.publicAddress()) {
                    synchronized (this) {
                        resources.updateFirewall(existing.get().path("id").asLong(), settings);
                    }
                }
                JsonNode server = servers.power(existing.get(), "poweron");
                servers.updateLabels(server, settings);
                return toFound(site, tag, server);
            }
            JsonNode response;
            // The lock keeps concurrent creations from overfilling a placement group. It also keeps a concurrent
            // destroy
            // from removing the shared resources that this server needs.
            synchronized (this) {
                response = servers.create(settings, loginKey(site).ensure());
            }
            client.awaitActions(response);
            return toFound(site, tag, servers.power(response.path("server"), "poweron"));
        } catch (ApiException e) {
            String advice = switch (e.reason()) {
                case "resource_limit_exceeded" -> "Request a higher limit in the Hetzner Console.";
                case "resource_unavailable", "placement_error" ->
                    "Choose another server_type or location, or try again later.";
                default -> throw e;
            };
            throw new CapacityException(new CapacityShortage(
                    settings.serverType(), settings.location(), e.reason(), String.valueOf(e.getMessage()), advice));
        }
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        HetznerServers servers = new HetznerServers(project.reportingTo(site), tag);
        Optional<JsonNode> server = servers.find();
        if (server.isPresent()) {
            servers.power(
                    server.get(),
                    switch (desired) {
                        case ON -> "poweron";
                        case OFF -> "shutdown";
                        case KILLED -> "poweroff";
                        case SAVED -> throw new IllegalArgumentException("Hetzner cannot suspend a server");
                    });
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        HetznerClient client = project.reportingTo(site);
        deleteAll(client, "servers", HetznerLabels.selector(tag));
        synchronized (this) {
            HetznerResources resources = new HetznerResources(client, tag);
            if (resources.hasOtherHosts()) {
                resources.deleteUnusedFirewalls();
                return;
            }
            loginKey(site).remove();
            for (String collection : HetznerResources.SHARED) {
                deleteAll(client, collection, HetznerLabels.selector(tag.owner()));
            }
        }
    }

    private static void deleteAll(HetznerClient client, String collection, String selector)
            throws RemoteException, InterruptedException {
        for (JsonNode object : client.all(collection, selector)) {
            client.delete(collection, object);
        }
    }

    /**
     * Returns the client for read-only calls. Without a token, reports the driver as unavailable.
     */
    private HetznerClient reader(Site site) throws DriverUnavailableException {
        if (!project.hasToken()) {
            throw new DriverUnavailableException("HCLOUD_TOKEN is not set. Run `export HCLOUD_TOKEN=...`.");
        }
        return project.reportingTo(site);
    }

    private Found toFound(Site site, HostTag tag, JsonNode server) throws RemoteException, InterruptedException {
        String firewall = new HetznerResources(project.reportingTo(site), tag).firewallOf(server);
        boolean isOpen =
                firewall.isEmpty() && HetznerSettings.of(site.settings()).publicAddress();
        return CloudAccess.requiringFirewall(toFound(site, site.settings(), server), !isOpen)
                .with(CloudId.FIREWALL_ID, firewall);
    }

    private static Found toFound(Site site, Entries known, JsonNode server) {
        HetznerSettings settings = HetznerSettings.of(known);
        String privateAddress = server.at("/private_net/0/ip").asString("");
        String address = settings.usesPrivateAddress()
                ? privateAddress
                : server.at("/public_net/ipv4/ip").asString("");
        String hostKey = new HetznerLabels(server).get(HostLabels.HOST_KEY).replaceAll(" skep$", "");
        Optional<Endpoint> endpoint =
                server.path("status").asString("").equals("running") && !address.isEmpty() && !hostKey.isEmpty()
                        ? Optional.of(settings.sshEndpoint(site, address, settings.user(), loginKey(site), hostKey))
                        : Optional.empty();
        Entries observed = (settings.publicAddress() ? Entries.NONE : CloudAccess.PRIVATE_ONLY)
                .with("location", Values.text(server.at("/location/name").asString("")))
                .with("server_type", Values.text(server.at("/server_type/name").asString("")));
        return CloudAccess.found(
                        server.path("id").asString(""),
                        endpoint,
                        loginKey(site),
                        Optional.of(privateAddress).filter(ip -> !ip.isEmpty()),
                        observed)
                .with(CloudId.INSTANCE_ID, server.path("id").asString(""))
                .with(CloudId.ZONE, server.at("/location/name").asString(""))
                .with(CloudId.NETWORK_ID, server.at("/private_net/0/network").asString(""));
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "hetzner");
    }
}

package io.skep.drivers.hetzner;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Provisions hosts as Hetzner Cloud servers on a private network, behind firewalls. */
public final class HetznerDriver implements Driver, PowerControl {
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
        // The limit refills continuously, so a sliding window of an hour would stall a run that Hetzner accepts.
        RequestBudget budget = RequestBudget.unlimited("Hetzner Cloud", clock, sleeper);
        project = new HetznerClient(
                environment, HetznerThrottledResponse.wrap(transport), budget, clock, sleeper, _ -> {});
    }

    @Override
    public String name() {
        return "hetzner";
    }

    @Override
    public int atOnce() {
        return 10;
    }

    @Override
    public boolean exposesHostKey() {
        return true;
    }

    @Override
    public Schema settings() {
        return HetznerSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return new HetznerSettings(settings).problems();
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.ON, Power.OFF, Power.KILLED);
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site site) throws RemoteException, InterruptedException {
        return Optional.of(new HetznerCatalog(reader(site)).check(site.settings()));
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return new HetznerServers(reader(site), tag).find().map(server -> toFound(site, server));
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        HetznerClient client = reader(site);
        HetznerResources resources = new HetznerResources(client, tag);
        if (resources.hasOtherHosts()) {
            return resources.unusedFirewalls().stream().findAny().map(_ -> "an unused firewall");
        }
        for (String collection : HetznerResources.SHARED) {
            if (!client.list(collection, HetznerLabels.selector(tag.owner())).isEmpty()) {
                return Optional.of("the shared resources of its topology");
            }
        }
        return Optional.empty();
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        List<Tagged> hosts = new ArrayList<>();
        for (JsonNode server : reader(site).list("servers", "label_selector=" + HetznerLabels.HOST_ID)) {
            new HetznerLabels(server)
                    .hostTag()
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> hosts.add(new Tagged(tag, toFound(site, server))));
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        HetznerClient client = project.reportingTo(site);
        HetznerSettings settings = new HetznerSettings(site.settings());
        HetznerServers servers = new HetznerServers(client, tag);
        Optional<JsonNode> existing = servers.find();
        if (existing.isPresent() && !loginKey(site).exists()) {
            throw new UserError(
                    "The SSH key for host " + tag.name() + " is missing from "
                            + loginKey(site).file() + ".",
                    NextStep.manual(
                            "Restore the file. If it is lost and the host holds nothing that you need, erase and"
                                    + " recreate the host with `skep apply -replace='" + tag.address()
                                    + "'`."));
        }
        HetznerResources resources = new HetznerResources(client, tag);
        try {
            if (existing.isPresent()) {
                synchronized (this) {
                    resources.updateFirewall(existing.get().path("id").asLong(), settings);
                }
                JsonNode server = servers.power(existing.get(), "poweron");
                servers.updateLabels(server, settings);
                return toFound(site, server);
            }
            JsonNode response;
            // The lock keeps a placement group from being overfilled, and a destroy from removing the shared resources.
            synchronized (this) {
                response = servers.create(
                        settings, resources.firewall(settings), loginKey(site).ensure());
            }
            client.awaitActions(response);
            return toFound(site, servers.power(response.path("server"), "poweron"));
        } catch (HetznerApiException e) {
            String advice = switch (e.code()) {
                case "resource_limit_exceeded" -> "Request a higher limit in the Hetzner Console.";
                case "resource_unavailable", "placement_error" ->
                    "Choose another server_type or location, or try again later.";
                default -> throw e;
            };
            throw new CapacityException(new CapacityShortage(
                    settings.text("server_type"),
                    settings.text("location"),
                    e.code(),
                    String.valueOf(e.getMessage()),
                    advice));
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
        for (JsonNode object : client.list(collection, selector)) {
            client.delete(collection, object);
        }
    }

    private HetznerClient reader(Site site) throws DriverUnavailableException {
        if (!project.hasToken()) {
            throw new DriverUnavailableException("HCLOUD_TOKEN is not set. Run `export HCLOUD_TOKEN=...`.");
        }
        return project.reportingTo(site);
    }

    private static Found toFound(Site site, JsonNode server) {
        HetznerSettings settings = new HetznerSettings(site.settings());
        String address = server.at("/public_net/ipv4/ip").asString("");
        String hostKey = new HetznerLabels(server).get(HostLabels.HOST_KEY);
        Optional<Endpoint> endpoint =
                server.path("status").asString("").equals("running") && !address.isEmpty() && !hostKey.isEmpty()
                        ? Optional.of(new Endpoint(
                                address,
                                22,
                                settings.text("user"),
                                Optional.of(loginKey(site).file().toAbsolutePath()),
                                new HostTrust.PublicKey(hostKey.replaceAll(" skep$", ""))))
                        : Optional.empty();
        return new Found(
                server.path("id").asString(""),
                endpoint.isPresent() && loginKey(site).exists(),
                endpoint,
                endpoint.map(_ -> server.at("/private_net/0/ip").asString("")).filter(ip -> !ip.isEmpty()),
                Values.textEntries(Map.of(
                        "location",
                        server.at("/location/name").asString(""),
                        "server_type",
                        server.at("/server_type/name").asString(""))));
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "hetzner");
    }
}

package io.skep.drivers.digitalocean;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.IdempotentCreate;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Provisions hosts as DigitalOcean Droplets. Creates tags and firewalls before the Droplet and deletes them after it,
 * so whatever an interrupted run leaves behind can be found by its tags.
 */
public final class DigitalOceanDriver implements Driver, PowerControl {

    private final DigitalOceanClient client;
    private final Droplets droplets;
    private final DropletFirewalls firewalls;

    /** Creates a driver that reads its token from the environment. */
    public DigitalOceanDriver() {
        this(System.getenv(), JdkHttpTransport.forCloud(Optional.empty()), Duration.ofSeconds(3));
    }

    DigitalOceanDriver(Map<String, String> environment, HttpTransport transport, Duration pollInterval) {
        this.client = new DigitalOceanClient(environment, transport);
        this.droplets = new Droplets(client, RetryPolicy.ofAttempts(300, pollInterval));
        this.firewalls = new DropletFirewalls(client);
    }

    @Override
    public String name() {
        return "digitalocean";
    }

    @Override
    public int atOnce() {
        return 10;
    }

    @Override
    public Schema settings() {
        return DropletSettings.SCHEMA;
    }

    @Override
    public List<String> problems(Entries settings) {
        return DropletSettings.validate(settings);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return droplets.find(tag).map(droplet -> toFound(site, droplet));
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (tagExists(DropletTags.of(tag))) {
            return Optional.of("its tag and firewall");
        }
        String sharedTagName = DropletTags.of(tag.owner());
        boolean orphaned =
                tagExists(sharedTagName) && droplets.findByTag(sharedTagName).isEmpty();
        return orphaned ? Optional.of("the tag and firewall of its topology") : Optional.empty();
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        if (client.token().isEmpty()) {
            throw new DriverUnavailableException("DIGITALOCEAN_TOKEN is not set.");
        }
        List<Tagged> hosts = new ArrayList<>();
        for (Droplet droplet : droplets.listAll()) {
            DropletTags.parseHostTag(droplet.tags())
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> hosts.add(new Tagged(tag, toFound(site, droplet))));
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        DropletSettings settings = new DropletSettings(site.settings());
        Optional<Droplet> existing = droplets.find(tag);
        if (existing.isPresent() && !loginKey(site).exists()) {
            throw new UserError("The SSH key for host " + tag.name() + " is missing from "
                    + loginKey(site).file()
                    + ", and a Droplet's key can only be set at creation. Restore the file, or replace the host with"
                    + " `skep apply -replace='" + tag.address() + "'`.");
        }
        // The lock keeps a concurrent destroy of the last host from removing the shared resources before this host's
        // tag exists.
        synchronized (this) {
            loginKey(site).ensure();
            ensureTag(DropletTags.of(tag.owner()));
            firewalls.ensureShared(tag.owner());
            ensureTag(DropletTags.of(tag));
            firewalls.ensureForHost(tag, settings.inboundRules());
        }
        Droplet droplet = IdempotentCreate.findOrCreate(
                () -> droplets.find(tag),
                () -> droplets.create(tag, settings, loginKey(site).ensure()));
        return toFound(site, droplets.ensureRunning(tag, droplet.id()));
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        Optional<Droplet> droplet = droplets.find(tag);
        if (droplet.isEmpty()) {
            return;
        }
        if (desired == Power.ON) {
            droplets.ensureRunning(tag, droplet.get().id());
        } else {
            droplets.shutDown(tag, droplet.get());
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        String hostTagName = DropletTags.of(tag);
        for (Droplet droplet : droplets.findByTag(hostTagName)) {
            droplets.delete(tag, droplet);
        }
        // The API paginates by page number, so a thread that reads a list while another deletes from it can miss
        // entries.
        synchronized (this) {
            firewalls.remove(hostTagName);
            for (String name : listTags()) {
                if (name.startsWith(DropletTags.hostKeyTagPrefix(tag))) {
                    client.delete("/tags/" + name);
                }
            }
            client.delete("/tags/" + hostTagName);
            if (hasNoHosts(tag.owner())) {
                String sharedTagName = DropletTags.of(tag.owner());
                firewalls.remove(sharedTagName);
                client.delete("/tags/" + sharedTagName);
                loginKey(site).remove();
            }
        }
    }

    /**
     * Returns whether the topology has no hosts left, including partly created ones. A host's tag is created first and
     * deleted last.
     */
    private boolean hasNoHosts(Ownership owner) throws RemoteException, InterruptedException {
        return listTags().stream()
                .flatMap(name -> DropletTags.parseHostTag(List.of(name)).stream())
                .noneMatch(tag -> tag.owner().equals(owner));
    }

    private List<String> listTags() throws RemoteException, InterruptedException {
        return client.list("/tags", "tags").stream()
                .map(tag -> tag.path("name").asString(""))
                .toList();
    }

    private void ensureTag(String name) throws RemoteException, InterruptedException {
        IdempotentCreate.findOrCreate(
                () -> client.find("/tags/" + name), () -> client.post("/tags", Map.of("name", name)));
    }

    private boolean tagExists(String name) throws RemoteException, InterruptedException {
        return client.find("/tags/" + name).isPresent();
    }

    private static Found toFound(Site site, Droplet droplet) {
        Optional<Endpoint> endpoint = droplet.address("public")
                .filter(address -> droplet.isRunning())
                .flatMap(address -> DropletTags.parseHostKey(droplet.tags())
                        .map(hostKey -> new Endpoint(
                                address,
                                22,
                                new DropletSettings(site.settings()).user(),
                                Optional.of(loginKey(site).file().toAbsolutePath()),
                                new HostTrust.PublicKey(hostKey))));
        return new Found(
                droplet.id(),
                endpoint.isPresent() && loginKey(site).exists(),
                endpoint,
                endpoint.isPresent() ? droplet.address("private") : Optional.empty(),
                droplet.observedSettings(new DropletSettings(site.settings())));
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "digitalocean");
    }
}

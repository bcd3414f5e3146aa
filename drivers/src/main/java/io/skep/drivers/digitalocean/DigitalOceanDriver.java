package io.skep.drivers.digitalocean;

import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.machine.Plugin.Power;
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

    private final DigitalOceanClient account;
    private final Droplets droplets;
    private final DropletFirewalls firewalls;

    /** Creates a driver that reads its token from the environment. */
    public DigitalOceanDriver() {
        this(System.getenv(), JdkHttpTransport.forCloud(Optional.empty()), Duration.ofSeconds(3));
    }

    DigitalOceanDriver(Map<String, String> environment, HttpTransport transport, Duration pause) {
        this.account = new DigitalOceanClient(environment, transport);
        this.droplets = new Droplets(account, RetryPolicy.ofAttempts(300, pause));
        this.firewalls = new DropletFirewalls(account);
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
        return DropletSettings.problems(settings);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        return droplets.of(tag).map(droplet -> found(site, droplet));
    }

    @Override
    public Optional<String> remains(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (tagIsThere(DropletTags.of(tag))) {
            return Optional.of("its tag and firewall");
        }
        String shared = DropletTags.of(tag.owner());
        boolean alone = tagIsThere(shared) && droplets.tagged(shared).isEmpty();
        return alone ? Optional.of("the tag and firewall of its topology") : Optional.empty();
    }

    @Override
    public List<Tagged> ours(Site site) throws RemoteException, InterruptedException {
        if (account.token().isEmpty()) {
            throw new DriverUnavailableException("DIGITALOCEAN_TOKEN is not set.");
        }
        List<Tagged> ours = new ArrayList<>();
        for (Droplet droplet : droplets.all()) {
            DropletTags.read(droplet.tags())
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> ours.add(new Tagged(tag, found(site, droplet))));
        }
        return ours;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        DropletSettings settings = new DropletSettings(site.settings());
        Optional<Droplet> there = droplets.of(tag);
        if (there.isPresent() && !key(site).exists()) {
            throw new UserError("The SSH key for host " + tag.name() + " is missing from " + key(site).file() + ", and a Droplet's key can only be set at creation. Restore the file, or replace the host with" + " `skep apply -replace='" + tag.address() + "'`.");
        }
        // The lock keeps a concurrent destroy of the last host from removing the shared resources in between.
        synchronized (this) {
            key(site).ensure();
            tag(DropletTags.of(tag.owner()));
            firewalls.ensure(tag.owner());
            tag(DropletTags.of(tag));
            firewalls.ensure(tag, settings.openings());
        }
        Droplet droplet = IdempotentCreate.by(
                () -> droplets.of(tag),
                () -> droplets.create(tag, settings, key(site).ensure()));
        return found(site, droplets.running(tag, droplet.id()));
    }

    @Override
    public void power(Site site, HostTag tag, Power wanted) throws RemoteException, InterruptedException {
        Optional<Droplet> droplet = droplets.of(tag);
        if (droplet.isEmpty()) {
            return;
        }
        if (wanted == Power.ON) {
            droplets.running(tag, droplet.get().id());
        } else {
            droplets.shutDown(tag, droplet.get());
        }
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        String own = DropletTags.of(tag);
        for (Droplet droplet : droplets.tagged(own)) {
            droplets.delete(tag, droplet);
        }
        // Lists have numbered pages, so a thread that reads one while another deletes from it can miss entries.
        synchronized (this) {
            firewalls.remove(own);
            for (String name : tags()) {
                if (name.startsWith(DropletTags.keysOf(tag))) {
                    account.delete("/tags/" + name);
                }
            }
            account.delete("/tags/" + own);
            if (nobodyLeft(tag.owner())) {
                String shared = DropletTags.of(tag.owner());
                firewalls.remove(shared);
                account.delete("/tags/" + shared);
                key(site).remove();
            }
        }
    }

    /**
     * Returns whether the topology has no hosts left, including partly created ones. A host's tag is created first and
     * deleted last.
     */
    private boolean nobodyLeft(Ownership owner) throws RemoteException, InterruptedException {
        return tags().stream()
                .flatMap(name -> DropletTags.read(List.of(name)).stream())
                .noneMatch(tag -> tag.owner().equals(owner));
    }

    private List<String> tags() throws RemoteException, InterruptedException {
        return account.list("/tags", "tags").stream()
                .map(tag -> tag.path("name").asString(""))
                .toList();
    }

    private void tag(String name) throws RemoteException, InterruptedException {
        IdempotentCreate.by(() -> account.find("/tags/" + name), () -> account.post("/tags", Map.of("name", name)));
    }

    private boolean tagIsThere(String name) throws RemoteException, InterruptedException {
        return account.find("/tags/" + name).isPresent();
    }

    private static Found found(Site site, Droplet droplet) {
        Optional<Endpoint> endpoint = droplet.address("public")
                .filter(address -> droplet.runs())
                .flatMap(address -> DropletTags.key(droplet.tags())
                        .map(line -> new Endpoint(
                                address,
                                22,
                                new DropletSettings(site.settings()).user(),
                                Optional.of(key(site).file().toAbsolutePath()),
                                new HostTrust.PublicKey(line))));
        return new Found(
                droplet.id(),
                endpoint.isPresent() && key(site).exists(),
                endpoint,
                endpoint.isPresent() ? droplet.address("private") : Optional.empty(),
                droplet.settings(new DropletSettings(site.settings())));
    }

    private static LoginKey key(Site site) {
        return new LoginKey(site, "digitalocean");
    }
}

package io.skep.drivers.digitalocean;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.CloudIdSource;
import io.skep.drivers.DefaultSize;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.support.CloudAccess;
import io.skep.drivers.support.CloudDriver;
import io.skep.drivers.support.CloudProfile;
import io.skep.drivers.support.CloudProfile.Starter;
import io.skep.drivers.support.CloudProfile.StartingQuota;
import io.skep.drivers.support.JsonClient.Channel;
import io.skep.drivers.support.Waiting;
import io.skep.plans.apply.Ownership;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.http.RequestBudget;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value.Entries;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Provisions hosts as DigitalOcean Droplets. Creates tags and firewalls before the Droplet and
 * deletes them after it, so whatever an interrupted run leaves behind can be found by its tags.
 *
 * <p>Through {@link ExternalHosts}, the driver also controls Droplets that Docker Machine created.
 * Their {@code id} is the numeric {@code DropletID} in Docker Machine's {@code config.json}, and no
 * setting is needed to locate them. The key pair to delete is {@code SSHKeyID}. If {@code
 * SSHKeyFingerprint} is set, that key is the user's own, and the caller must not pass it.
 */
public final class DigitalOceanDriver extends CloudDriver
        implements PowerControl, ExternalHosts, DefaultSize, CloudProfile.Profiled {

    private final Map<String, String> environment;
    private final Channel channel;

    /** Creates a driver that reads its token from the environment. */
    public DigitalOceanDriver() {
        this(System.getenv(), JdkHttpTransport.forCloud(Optional.empty()), InstantSource.system(), Thread::sleep);
    }

    DigitalOceanDriver(
            Map<String, String> environment,
            HttpTransport transport,
            InstantSource clock,
            RetryPolicy.Sleeper sleeper) {
        super("digitalocean", /* maxConcurrentCreates= */ 10, Trait.FILTERS_SWARM_TRAFFIC, Trait.EXPOSES_HOST_KEY);
        this.environment = Map.copyOf(environment);
        RequestBudget budget = new RequestBudget(
                "DigitalOcean", DigitalOceanClient.REQUESTS_PER_MINUTE, Duration.ofMinutes(1), clock, sleeper);
        this.channel = new Channel("DigitalOcean", transport, budget, new Waiting(clock, sleeper), _ -> {});
    }

    @Override
    public Schema settings() {
        return DropletSettings.SCHEMA;
    }

    @Override
    public CloudProfile profile() {
        return new CloudProfile(
                Starter.at("region = \"fra1\""),
                new StartingQuota(3, /* perHost= */ 1, "Droplets", "Settings in the control panel"),
                Map.of(
                        CloudId.INSTANCE_ID,
                        CloudProfile.NUMBER_FORMAT,
                        CloudId.NETWORK_ID,
                        CloudProfile.UUID_FORMAT,
                        CloudId.FIREWALL_ID,
                        CloudProfile.UUID_FORMAT));
    }

    @Override
    public List<String> problems(Entries settings) {
        return DropletSettings.of(settings).problems(settings);
    }

    @Override
    public Map<CloudId, CloudIdSource> cloudIds(Entries settings, String hostName) {
        DropletSettings given = DropletSettings.known(settings);
        return Map.of(
                CloudId.INSTANCE_ID,
                CloudIdSource.NEW,
                CloudId.ZONE,
                CloudIdSource.fixed(given.region(), "region"),
                CloudId.NETWORK_ID,
                new CloudIdSource(given.vpc(), List.of("region", "vpc")),
                CloudId.FIREWALL_ID,
                CloudIdSource.NEW);
    }

    @Override
    public Optional<Found> find(Site site, HostTag tag) throws RemoteException, InterruptedException {
        Optional<Droplet> droplet = droplets(site).find(tag);
        return droplet.isPresent() ? Optional.of(toFound(site, tag, droplet.get())) : Optional.empty();
    }

    @Override
    public Optional<String> leftovers(Site site, HostTag tag) throws RemoteException, InterruptedException {
        if (tagExists(site, DropletTags.of(tag))) {
            return Optional.of("its tag and firewall");
        }
        String sharedTagName = DropletTags.of(tag.owner());
        boolean orphaned = tagExists(site, sharedTagName)
                && droplets(site).findByTag(sharedTagName).isEmpty();
        return orphaned ? Optional.of("the tag and firewall of its topology") : Optional.empty();
    }

    @Override
    public List<Tagged> listHosts(Site site) throws RemoteException, InterruptedException {
        requireToken(site);
        List<Tagged> hosts = new ArrayList<>();
        for (Droplet droplet : droplets(site).listAll()) {
            // A listing has no settings, so infer public_address = false from the Droplet's
            // addresses.
            Entries known = droplet.isRunning() && droplet.address("public").isEmpty()
                    ? CloudAccess.PRIVATE_ONLY
                    : Entries.NONE;
            DropletTags.parseHostTag(droplet.tags())
                    .filter(tag -> tag.owner().topology().equals(site.owner().topology()))
                    .ifPresent(tag -> hosts.add(new Tagged(tag, toFound(site, known, droplet))));
        }
        return hosts;
    }

    @Override
    public Found create(Site site, HostTag tag) throws RemoteException, InterruptedException {
        DropletSettings settings = DropletSettings.of(site.settings());
        Optional<Droplet> existing = droplets(site).find(tag);
        if (existing.isPresent() && !loginKey(site).exists()) {
            throw CloudAccess.missingKey(tag, loginKey(site), ", and a Droplet's key can only be set at creation");
        }
        if (DropletTags.of(tag).length() > DropletSettings.MAX_TAG_LENGTH) {
            throw new UserError("The tag that identifies host " + tag.name() + " would be longer than the "
                    + DropletSettings.MAX_TAG_LENGTH
                    + " characters that DigitalOcean allows. Shorten the name or address of the host.");
        }
        DropletFirewalls firewalls = new DropletFirewalls(client(site));
        String publicKey;
        Optional<String> registeredKey = Optional.empty();
        // The lock keeps a concurrent destroy of the last host from removing the shared resources before this host's
        // tag exists.
        synchronized (this) {
            publicKey = loginKey(site).ensure();
            ensureTag(site, DropletTags.of(tag.owner()));
            firewalls.ensureShared(tag.owner());
            ensureTag(site, DropletTags.of(tag));
            firewalls.ensureForHost(tag, settings.openings());
            if (existing.isEmpty()) {
                registeredKey = new DropletLoginKeys(client(site)).register(tag.owner(), publicKey);
                if (registeredKey.isEmpty() && settings.sshKeys().isEmpty()) {
                    site.progress(
                            "The token may not register SSH keys, so DigitalOcean emails a root password. The first boot removes it.");
                }
            }
        }
        return toFound(site, tag, droplets(site).ensure(tag, publicKey, registeredKey));
    }

    @Override
    public Optional<CloudAccount> checkAccount(Site site) throws RemoteException, InterruptedException {
        requireToken(site);
        return Optional.of(new DigitalOceanAccountCheck(client(site), site).run());
    }

    @Override
    public CapacityReport checkCapacity(List<NewMachine> machines) throws RemoteException, InterruptedException {
        return new DropletCapacity(client(machines.getFirst().site())).check(machines);
    }

    @Override
    public String sizeSetting() {
        return DropletSettings.SIZE;
    }

    @Override
    public String usualSize() {
        return DropletSettings.USUAL_SIZE;
    }

    @Override
    public String chooseSize(Site site, Optional<String> previous) throws RemoteException, InterruptedException {
        requireToken(site);
        DropletSettings settings = DropletSettings.known(site.settings());
        int imageDisk = DropletSizes.diskOfSnapshot(client(site), settings.image());
        return DropletSizes.catalog(client(site).list("/sizes", "sizes"))
                .choose(settings.region(), previous, DropletSizes.MINIMUM, imageDisk)
                .or(() -> previous)
                .orElseGet(this::usualSize);
    }

    private void requireToken(Site site) throws DriverUnavailableException {
        if (client(site).token().isEmpty()) {
            throw new DriverUnavailableException("DIGITALOCEAN_TOKEN is not set. Run `export DIGITALOCEAN_TOKEN=...`.");
        }
    }

    @Override
    public Set<Power> supportedPowerStates(Entries settings) {
        return Set.of(Power.ON, Power.OFF, Power.KILLED);
    }

    @Override
    public void setPower(Site site, HostTag tag, Power desired) throws RemoteException, InterruptedException {
        Optional<Droplet> droplet = droplets(site).find(tag);
        if (droplet.isPresent()) {
            droplets(site).setPower(droplet.get().id(), desired);
        }
    }

    @Override
    public Driver withEnvironment(Map<String, String> variables) {
        return new DigitalOceanDriver(
                variables,
                channel.transport(),
                channel.waiting().clock(),
                channel.waiting().sleeper());
    }

    @Override
    public Optional<ExternalHost> findExternal(Site site, String id) throws RemoteException, InterruptedException {
        return droplets(site)
                .read(numeric(id))
                .map(droplet -> new ExternalHost(
                        switch (droplet.status()) {
                            case "new" -> Status.STARTING;
                            case "active" -> Status.RUNNING;
                            case "off", "archive" -> Status.STOPPED;
                            default -> Status.ERROR;
                        },
                        droplet.address("public"),
                        droplet.address("private")));
    }

    @Override
    public void setExternalPower(Site site, String id, Power desired) throws RemoteException, InterruptedException {
        droplets(site).setPower(numeric(id), desired);
    }

    @Override
    public void destroyExternal(Site site, String id, Optional<String> keyPair)
            throws RemoteException, InterruptedException {
        Optional<String> keyId = keyPair.map(DigitalOceanDriver::numeric);
        droplets(site).delete(numeric(id));
        if (keyId.isPresent()) {
            client(site).delete(DropletLoginKeys.PATH + "/" + keyId.get());
        }
    }

    /**
     * Returns the ID if it is a number, and throws otherwise. The ID becomes part of a URL path,
     * where other text could address other resources.
     */
    private static String numeric(String id) {
        if (!id.matches("[0-9]+")) {
            throw new UserError("\"" + id + "\" is not a DigitalOcean ID, which is a number.");
        }
        return id;
    }

    @Override
    public void destroy(Site site, HostTag tag) throws RemoteException, InterruptedException {
        String hostTagName = DropletTags.of(tag);
        DropletFirewalls firewalls = new DropletFirewalls(client(site));
        for (Droplet droplet : droplets(site).findByTag(hostTagName)) {
            droplets(site).delete(droplet.id());
        }
        // The lock keeps other threads from deleting while this one lists. The API paginates by page number, so a
        // concurrent deletion could make a listing miss entries.
        synchronized (this) {
            firewalls.remove(hostTagName);
            for (String name : listTags(site)) {
                if (name.startsWith(DropletTags.hostKeyTagPrefix(tag))) {
                    client(site).delete("/tags/" + name);
                }
            }
            client(site).delete("/tags/" + hostTagName);
            if (hasNoHosts(site, tag.owner())) {
                String sharedTagName = DropletTags.of(tag.owner());
                firewalls.remove(sharedTagName);
                new DropletLoginKeys(client(site)).remove(tag.owner());
                client(site).delete("/tags/" + sharedTagName);
                loginKey(site).remove();
            }
        }
    }

    /**
     * Returns whether the topology has no hosts left, including partly created ones. A host's tag is created first and
     * deleted last.
     */
    private boolean hasNoHosts(Site site, Ownership owner) throws RemoteException, InterruptedException {
        return listTags(site).stream()
                .flatMap(name -> DropletTags.parseHostTag(List.of(name)).stream())
                .noneMatch(tag -> tag.owner().equals(owner));
    }

    private List<String> listTags(Site site) throws RemoteException, InterruptedException {
        return client(site).list("/tags", "tags").stream()
                .map(tag -> tag.path("name").asString(""))
                .toList();
    }

    private void ensureTag(Site site, String name) throws RemoteException, InterruptedException {
        client(site)
                .findOrCreate(
                        () -> client(site).find("/tags/" + name),
                        () -> client(site).post("/tags", Map.of("name", name)));
    }

    private boolean tagExists(Site site, String name) throws RemoteException, InterruptedException {
        return client(site).find("/tags/" + name).isPresent();
    }

    private Found toFound(Site site, HostTag tag, Droplet droplet) throws RemoteException, InterruptedException {
        Optional<JsonNode> firewall = new DropletFirewalls(client(site)).find(DropletTags.of(tag));
        return CloudAccess.requiringFirewall(toFound(site, site.settings(), droplet), firewall.isPresent())
                .with(
                        CloudId.FIREWALL_ID,
                        firewall.map(own -> own.path("id").asString("")).orElse(""));
    }

    private static Found toFound(Site site, Entries known, Droplet droplet) {
        DropletSettings settings = DropletSettings.of(known);
        Optional<Endpoint> endpoint = droplet.address(settings.usesPrivateAddress() ? "private" : "public")
                .filter(_ -> droplet.isRunning())
                .flatMap(address -> DropletTags.parseHostKey(droplet.tags())
                        .map(hostKey -> settings.sshEndpoint(site, address, settings.user(), loginKey(site), hostKey)));
        return CloudAccess.found(
                        droplet.id(),
                        endpoint,
                        loginKey(site),
                        droplet.address("private"),
                        droplet.observedSettings(settings))
                .with(CloudId.INSTANCE_ID, droplet.id())
                .with(CloudId.ZONE, droplet.json().at("/region/slug").asString(""))
                .with(CloudId.NETWORK_ID, droplet.json().path("vpc_uuid").asString(""));
    }

    private DigitalOceanClient client(Site site) {
        return new DigitalOceanClient(environment, channel.reportingTo(site));
    }

    private Droplets droplets(Site site) {
        return new Droplets(client(site), DropletSettings.of(site.settings()));
    }

    private static LoginKey loginKey(Site site) {
        return new LoginKey(site, "digitalocean");
    }
}

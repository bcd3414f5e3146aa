package io.skep.drivers.digitalocean;

import io.skep.drivers.CloudInit;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.SshKey;
import io.skep.plans.apply.Ownership;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds, creates, starts, stops and deletes the Droplets of one account. */
record Droplets(DigitalOceanClient client, RetryPolicy polling) {

    private static final String LIMIT_MESSAGE = "droplet limit";

    static String nameOf(HostTag tag) {
        return (tag.owner().topology() + "-" + tag.name()).replaceAll("[^A-Za-z0-9.-]", "-");
    }

    /**
     * Returns the host's Droplet, even if it has been renamed. If a lost response caused a duplicate, returns the older
     * one.
     *
     * @throws ForeignHost if another Droplet has the host's name
     */
    Optional<Droplet> find(HostTag tag) throws RemoteException, InterruptedException {
        String name = nameOf(tag);
        for (Droplet droplet : findByName(name)) {
            if (!droplet.tags().contains(DropletTags.of(tag))) {
                throw new ForeignHost("A Droplet named " + name + " (" + droplet.id() + ") already exists, and "
                        + DropletTags.parseHostTag(droplet.tags())
                                .map(other -> "it belongs to " + other.address() + " of topology \""
                                        + other.owner().topology() + "\" with lineage "
                                        + other.owner().lineage())
                                .orElse("skep did not create it")
                        + ". Remove it with `doctl compute droplet delete " + droplet.id() + "`, or rename this host.");
            }
        }
        return findByTag(DropletTags.of(tag)).stream().findFirst();
    }

    /** Returns the Droplets with a tag, without checking for name conflicts. */
    List<Droplet> findByTag(String tagName) throws RemoteException, InterruptedException {
        return client.list("/droplets?tag_name=" + tagName, "droplets").stream()
                .map(Droplet::new)
                .toList();
    }

    List<Droplet> listAll() throws RemoteException, InterruptedException {
        return client.list("/droplets", "droplets").stream().map(Droplet::new).toList();
    }

    private List<Droplet> findByName(String name) throws RemoteException, InterruptedException {
        return client.list("/droplets?name=" + name, "droplets").stream()
                .map(Droplet::new)
                .filter(droplet -> droplet.name().equalsIgnoreCase(name))
                .toList();
    }

    Droplet create(HostTag tag, DropletSettings settings, String authorizedKey)
            throws RemoteException, InterruptedException {
        SshKey hostKey = SshKey.make(tag.name());
        CloudInit cloudInit = new CloudInit(tag.name(), settings.user(), hostKey, authorizedKey);
        Ownership owner = tag.owner();
        List<String> tags = new ArrayList<>(Values.textsOf(settings.entries(), "tags"));
        tags.addAll(
                List.of(DropletTags.of(owner), DropletTags.of(tag), DropletTags.hostKeyTag(tag, hostKey.publicLine())));
        TreeMap<String, Object> request = new TreeMap<>(Map.of(
                "name", nameOf(tag),
                "region", settings.text("region", ""),
                "size", settings.size(),
                "image", settings.image(),
                "tags", tags,
                "user_data",
                        settings.entries().get("user_data") instanceof Value.Nothing
                                ? cloudInit.userData()
                                : cloudInit.userData(settings.text("user_data", ""))));
        Values.textOf(settings.entries(), "vpc").ifPresent(vpc -> request.put("vpc_uuid", vpc));
        for (String name : List.of("ipv6", "backups", "monitoring")) {
            settings.bool(name).ifPresent(enabled -> request.put(name, enabled));
        }
        try {
            return new Droplet(client.post("/droplets", request).path("droplet"));
        } catch (DigitalOceanApiException e) {
            // DigitalOcean has no error code for an exceeded Droplet limit, so match the message.
            if (e.apiMessage().contains(LIMIT_MESSAGE)) {
                throw new CapacityException(new CapacityShortage(
                        settings.size(),
                        "this account",
                        LIMIT_MESSAGE,
                        e.apiMessage(),
                        "Request a higher limit under Settings in the DigitalOcean control panel,"
                                + " or destroy resources that you no longer need."));
            }
            throw e;
        }
    }

    /** Waits until a Droplet is running and has a public address. Powers it on if it is off. */
    Droplet ensureRunning(HostTag tag, String id) throws RemoteException, InterruptedException {
        boolean started = false;
        Backoff backoff = polling.start();
        do {
            Droplet droplet = read(id);
            if (droplet.isRunning() && droplet.address("public").isPresent()) {
                return droplet;
            }
            if (droplet.status().equals("off") && !started) {
                client.post("/droplets/" + id + "/actions", Map.of("type", "power_on"));
                started = true;
            }
        } while (backoff.awaitNext());
        throw RemoteException.stillOpen("The Droplet of host " + tag.name()
                + " is not running yet. Run `skep apply` again to continue waiting");
    }

    /** Shuts a Droplet down gracefully and waits until it is off. */
    void shutDown(HostTag tag, Droplet droplet) throws RemoteException, InterruptedException {
        if (droplet.isRunning()) {
            client.post("/droplets/" + droplet.id() + "/actions", Map.of("type", "shutdown"));
        }
        if (!polling.await(() -> !read(droplet.id()).isRunning())) {
            throw RemoteException.stillOpen("The Droplet of host " + tag.name()
                    + " did not shut down. To force it off, run `doctl compute droplet-action power-off " + droplet.id()
                    + "`");
        }
    }

    private Droplet read(String id) throws RemoteException, InterruptedException {
        return new Droplet(client.get("/droplets/" + id).path("droplet"));
    }

    void delete(HostTag tag, Droplet droplet) throws RemoteException, InterruptedException {
        client.delete("/droplets/" + droplet.id());
        if (!polling.await(() -> client.find("/droplets/" + droplet.id()).isEmpty())) {
            throw RemoteException.stillOpen("The Droplet of host " + tag.name()
                    + " is still being deleted. Run the command again to continue waiting");
        }
    }
}

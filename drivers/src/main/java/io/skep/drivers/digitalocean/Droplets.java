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

/** The Droplets of an account. */
record Droplets(DigitalOceanClient account, RetryPolicy polling) {

    private static final String LIMIT = "droplet limit";

    static String nameOf(HostTag tag) {
        return (tag.owner().topology() + "-" + tag.name()).replaceAll("[^A-Za-z0-9.-]", "-");
    }

    /** The host's Droplet, also where somebody has renamed it; of two that a lost answer left, the older. Fails where something else bears its name. */
    Optional<Droplet> of(HostTag tag) throws RemoteException, InterruptedException {
        String name = nameOf(tag);
        for (Droplet droplet : named(name)) {
            if (!droplet.tags().contains(DropletTags.of(tag))) {
                throw new ForeignHost("There is a Droplet " + name + " (" + droplet.id() + ") already, and "
                        + DropletTags.read(droplet.tags())
                                .map(its -> "it belongs to " + its.address() + " of topology \""
                                        + its.owner().topology() + "\" with lineage "
                                        + its.owner().lineage())
                                .orElse("skep did not make it")
                        + "; remove it (doctl compute droplet delete " + droplet.id()
                        + "), or name this host otherwise.");
            }
        }
        return tagged(DropletTags.of(tag)).stream().findFirst();
    }

    /** Those with a host's tag, whatever else bears its name. */
    List<Droplet> tagged(String tag) throws RemoteException, InterruptedException {
        return account.list("/droplets?tag_name=" + tag, "droplets").stream()
                .map(Droplet::new)
                .toList();
    }

    List<Droplet> all() throws RemoteException, InterruptedException {
        return account.list("/droplets", "droplets").stream().map(Droplet::new).toList();
    }

    private List<Droplet> named(String name) throws RemoteException, InterruptedException {
        return account.list("/droplets?name=" + name, "droplets").stream()
                .map(Droplet::new)
                .filter(droplet -> droplet.name().equalsIgnoreCase(name))
                .toList();
    }

    Droplet create(HostTag tag, DropletSettings settings, String loginLine)
            throws RemoteException, InterruptedException {
        SshKey hostKey = SshKey.make(tag.name());
        CloudInit init = new CloudInit(tag.name(), settings.user(), hostKey, loginLine);
        Ownership owner = tag.owner();
        List<String> tags = new ArrayList<>(Values.textsOf(settings.written(), "tags"));
        tags.addAll(List.of(DropletTags.of(owner), DropletTags.of(tag), DropletTags.ofKey(tag, hostKey.publicLine())));
        TreeMap<String, Object> wanted = new TreeMap<>(Map.of(
                "name", nameOf(tag),
                "region", settings.text("region", ""),
                "size", settings.size(),
                "image", settings.image(),
                "tags", tags,
                "user_data",
                        settings.written().get("user_data") instanceof Value.Nothing
                                ? init.userData()
                                : init.userData(settings.text("user_data", ""))));
        Values.textOf(settings.written(), "vpc").ifPresent(vpc -> wanted.put("vpc_uuid", vpc));
        for (String name : List.of("ipv6", "backups", "monitoring")) {
            settings.truth(name).ifPresent(truth -> wanted.put(name, truth));
        }
        try {
            return new Droplet(account.post("/droplets", wanted).path("droplet"));
        } catch (DigitalOceanApiException refused) {
            // DigitalOcean has no code for it.
            if (refused.said().contains(LIMIT)) {
                throw new CapacityException(
                        new CapacityShortage(
                                settings.size(),
                                "this account",
                                LIMIT,
                                refused.said(),
                                "Ask for a higher limit under Settings in DigitalOcean's control panel, or destroy what is not needed."));
            }
            throw refused;
        }
    }

    /** Waits until a Droplet runs; one that is off is started. */
    Droplet running(HostTag tag, String id) throws RemoteException, InterruptedException {
        boolean started = false;
        Backoff backoff = polling.start();
        do {
            Droplet droplet = read(id);
            if (droplet.runs() && droplet.address("public").isPresent()) {
                return droplet;
            }
            if (droplet.status().equals("off") && !started) {
                account.post("/droplets/" + id + "/actions", Map.of("type", "power_on"));
                started = true;
            }
        } while (backoff.awaitNext());
        throw RemoteException.stillOpen(
                "The Droplet of host " + tag.name() + " does not run yet; apply again, which goes on waiting");
    }

    /** Asks a Droplet's system to end, and waits until it is off. */
    void shutDown(HostTag tag, Droplet droplet) throws RemoteException, InterruptedException {
        if (droplet.runs()) {
            account.post("/droplets/" + droplet.id() + "/actions", Map.of("type", "shutdown"));
        }
        if (!polling.await(() -> !read(droplet.id()).runs())) {
            throw RemoteException.stillOpen("The Droplet of host " + tag.name()
                    + " does not shut down; to cut its power, type: doctl compute droplet-action power-off "
                    + droplet.id());
        }
    }

    private Droplet read(String id) throws RemoteException, InterruptedException {
        return new Droplet(account.get("/droplets/" + id).path("droplet"));
    }

    void delete(HostTag tag, Droplet droplet) throws RemoteException, InterruptedException {
        account.delete("/droplets/" + droplet.id());
        if (!polling.await(() -> account.find("/droplets/" + droplet.id()).isEmpty())) {
            throw RemoteException.stillOpen(
                    "The Droplet of host " + tag.name() + " is still being deleted; apply again");
        }
    }
}

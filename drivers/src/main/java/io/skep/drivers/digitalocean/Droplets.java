package io.skep.drivers.digitalocean;

import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl.Power;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Finds, creates, starts, stops and deletes the Droplets of one account. */
record Droplets(DigitalOceanClient client) {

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

    /** Returns the Droplets with a tag, oldest first, without checking for name conflicts. */
    List<Droplet> findByTag(String tagName) throws RemoteException, InterruptedException {
        return client.list("/droplets?tag_name=" + tagName, "droplets").stream()
                .map(Droplet::new)
                .sorted(Comparator.comparingLong(droplet -> Long.parseLong(droplet.id())))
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

    /**
     * Returns the host's Droplet, running, and creates it if there is none. If an earlier request whose response was lost
     * turns out to have created one too, deletes the new one.
     */
    Droplet ensure(DropletRequest request, Optional<String> registeredKey)
            throws RemoteException, InterruptedException {
        HostTag tag = request.tag();
        List<String> createdIds = new ArrayList<>();
        Droplet droplet = client.findOrCreate(() -> find(tag), () -> {
            Droplet created = create(request, registeredKey);
            createdIds.add(created.id());
            return created;
        });
        Droplet running = setPower(droplet.id(), Power.ON);
        if (createdIds.isEmpty()) {
            return running;
        }
        Droplet oldest = client.awaitVisible(
                        () -> findByTag(DropletTags.of(tag)).stream().findFirst())
                .orElse(running);
        if (oldest.id().equals(running.id())) {
            return running;
        }
        client.progress()
                .accept("Deleting Droplet " + running.id() + ", because an earlier request created " + oldest.id());
        delete(running.id());
        return setPower(oldest.id(), Power.ON);
    }

    private Droplet create(DropletRequest request, Optional<String> registeredKey)
            throws RemoteException, InterruptedException {
        DropletSettings settings = request.settings();
        try {
            return new Droplet(
                    client.post("/droplets", request.body(registeredKey)).path("droplet"));
        } catch (DigitalOceanApiException e) {
            // DigitalOcean has no error codes for these refusals, so match the message.
            String reason = e.apiMessage().toLowerCase(Locale.ROOT);
            if (reason.contains(LIMIT_MESSAGE)) {
                throw new CapacityException(new CapacityShortage(
                        settings.size(),
                        "this account",
                        LIMIT_MESSAGE,
                        e.apiMessage(),
                        "Request a higher limit under Settings in the DigitalOcean control panel,"
                                + " or destroy resources that you no longer need."));
            }
            if (reason.contains("size is not available") || reason.contains("region is not available")) {
                throw new CapacityException(new CapacityShortage(
                        settings.size(),
                        settings.text("region", ""),
                        "not available",
                        e.apiMessage(),
                        "Choose another size or region, or try again later."));
            }
            if (reason.contains("invalid key identifiers")
                    && registeredKey.filter(reason::contains).isPresent()) {
                throw new RemoteException(
                        "DigitalOcean does not know the SSH key that was just registered yet", true, e);
            }
            throw e;
        }
    }

    /** Puts a Droplet into a power state and waits until it gets there. A running Droplet has a public address. */
    Droplet setPower(String id, Power desired) throws RemoteException, InterruptedException {
        String action = switch (desired) {
            case ON -> "power_on";
            case OFF -> "shutdown";
            case KILLED -> "power_off";
            case SAVED -> throw new IllegalArgumentException("a Droplet cannot be suspended");
        };
        boolean on = desired == Power.ON;
        boolean requested = false;
        Backoff backoff = client.pacing().forOperation();
        do {
            Droplet droplet = client.awaitVisible(() -> read(id))
                    .orElseThrow(() -> new RemoteException("DigitalOcean has no Droplet with the ID " + id, true));
            boolean off = droplet.status().equals("off");
            if (on
                    ? droplet.isRunning() && droplet.address("public").isPresent()
                    : off || droplet.status().equals("archive")) {
                return droplet;
            }
            if (!requested && !droplet.isLocked() && (on ? off : droplet.isRunning())) {
                client.post("/droplets/" + id + "/actions", Map.of("type", action));
                requested = true;
            }
        } while (backoff.awaitNext());
        throw RemoteException.stillOpen("Droplet " + id
                + (desired == Power.OFF
                        ? " did not shut down. To force it off, run `doctl compute droplet-action power-off " + id + "`"
                        : " is not " + (on ? "running" : "off") + " yet. Run the command again to continue waiting"));
    }

    Optional<Droplet> read(String id) throws RemoteException, InterruptedException {
        return client.find("/droplets/" + id).map(response -> new Droplet(response.path("droplet")));
    }

    /** Deletes a Droplet and waits until it is gone. */
    void delete(String id) throws RemoteException, InterruptedException {
        boolean requested = false;
        Backoff backoff = client.pacing().forOperation();
        do {
            requested = requested || requestDeletion(id);
            if (read(id).isEmpty() && requested) {
                return;
            }
        } while (backoff.awaitNext());
        throw RemoteException.stillOpen(
                "Droplet " + id + " is still being deleted. Run the command again to continue waiting");
    }

    /** Returns false if another action, such as the Droplet's creation, must finish first. */
    private boolean requestDeletion(String id) throws RemoteException, InterruptedException {
        try {
            client.delete("/droplets/" + id);
            return true;
        } catch (DigitalOceanApiException e) {
            if (e.status() == 422 && e.apiMessage().contains("pending event")) {
                return false;
            }
            throw e;
        }
    }
}

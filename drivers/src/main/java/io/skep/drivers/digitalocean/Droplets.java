package io.skep.drivers.digitalocean;

import io.skep.drivers.CloudInit;
import io.skep.drivers.ForeignHost;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.CapacityShortage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.retry.RetryPolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds, creates, starts, stops and deletes the Droplets of one account. */
record Droplets(DigitalOceanClient client, DropletSettings settings) {
    /**
     * Removes root's password and its expiry. DigitalOcean sets such a password, and emails it,
     * when a Droplet is created without any of the account's SSH keys.
     */
    private static final String CLEAR_ROOT_PASSWORD = """
            #!/bin/sh
            usermod -p '*' root && chage -d "$(date +%F)" -M -1 root
            """;

    /**
     * How to wait for a Droplet to start, stop or disappear. At this interval, ten hosts that are
     * created at once poll 120 times a minute, which is half of the requests that skep allows
     * itself.
     */
    private static final RetryPolicy OPERATION = RetryPolicy.ofAttempts(180, Duration.ofSeconds(5));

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
        List<Droplet> gpuDroplets = listGpuDroplets();
        for (Droplet droplet : findByName(name, gpuDroplets)) {
            if (!droplet.tags().contains(DropletTags.of(tag))) {
                throw new ForeignHost("A Droplet named " + name + " (" + droplet.id() + ") already exists, and "
                        + HostLabels.describeOwner(DropletTags.parseHostTag(droplet.tags()))
                        + ". Remove it with `doctl compute droplet delete " + droplet.id() + "`, or rename this host.");
            }
        }
        return findByTag(DropletTags.of(tag), gpuDroplets).stream().findFirst();
    }

    /** Returns the Droplets with a tag, oldest first, without checking for name conflicts. */
    List<Droplet> findByTag(String tagName) throws RemoteException, InterruptedException {
        return findByTag(tagName, listGpuDroplets());
    }

    private List<Droplet> findByTag(String tagName, List<Droplet> gpuDroplets)
            throws RemoteException, InterruptedException {
        SortedMap<Long, Droplet> byId = new TreeMap<>();
        list("?tag_name=" + tagName).forEach(droplet -> byId.put(Long.valueOf(droplet.id()), droplet));
        gpuDroplets.stream()
                .filter(droplet -> droplet.tags().contains(tagName))
                .forEach(droplet -> byId.put(Long.valueOf(droplet.id()), droplet));
        return List.copyOf(byId.values());
    }

    List<Droplet> listAll() throws RemoteException, InterruptedException {
        return Stream.concat(list("").stream(), listGpuDroplets().stream()).toList();
    }

    private List<Droplet> findByName(String name, List<Droplet> gpuDroplets)
            throws RemoteException, InterruptedException {
        return Stream.concat(list("?name=" + name).stream(), gpuDroplets.stream())
                .filter(droplet -> droplet.name().equalsIgnoreCase(name))
                .toList();
    }

    /**
     * Lists the GPU Droplets. The unfiltered list omits them, and the API specification does not say whether a filtered
     * list includes them.
     */
    private List<Droplet> listGpuDroplets() throws RemoteException, InterruptedException {
        return list("?type=gpus");
    }

    private List<Droplet> list(String query) throws RemoteException, InterruptedException {
        return client.list("/droplets" + query, "droplets").stream()
                .map(Droplet::new)
                .toList();
    }

    /**
     * Returns the host's running Droplet, and creates it if there is none.
     *
     * <p>An earlier request may have created a Droplet although its response was lost, and that
     * Droplet may show up only after this method has created another. The older one is then kept,
     * and the new one is deleted.
     *
     * @param authorizedKey the public key with which skep logs in
     * @param registeredKey that key's identifier in the account, if skep has registered it there
     */
    Droplet ensure(HostTag tag, String authorizedKey, Optional<String> registeredKey)
            throws RemoteException, InterruptedException {

        List<String> createdIds = new ArrayList<>();
        Droplet droplet = client.findOrCreate(() -> find(tag), () -> {
            Droplet created = create(tag, authorizedKey, registeredKey);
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
        client.channel()
                .progress()
                .accept("Deleting Droplet " + running.id() + ", because an earlier request created " + oldest.id());
        delete(running.id());
        return setPower(oldest.id(), Power.ON);
    }

    private Droplet create(HostTag tag, String authorizedKey, Optional<String> registeredKey)
            throws RemoteException, InterruptedException {

        try {
            return new Droplet(client.post("/droplets", body(tag, authorizedKey, registeredKey))
                    .path("droplet"));
        } catch (ApiException e) {
            // DigitalOcean has no error codes for these refusals, so match the message.
            String reason = e.reason().toLowerCase(Locale.ROOT);
            if (reason.contains(LIMIT_MESSAGE)) {
                throw new CapacityException(new CapacityShortage(
                        settings.size(),
                        "this account",
                        LIMIT_MESSAGE,
                        e.reason(),
                        "Request a higher limit under Settings in the DigitalOcean control panel,"
                                + " or destroy resources that you no longer need."));
            }
            if (reason.contains("size is not available") || reason.contains("region is not available")) {
                throw new CapacityException(new CapacityShortage(
                        settings.size(),
                        settings.region(),
                        "not available",
                        e.reason(),
                        "Choose another size or region, or try again later."));
            }
            if (reason.contains("invalid key identifiers")
                    && registeredKey.filter(reason::contains).isPresent()) {
                throw new RemoteException(
                        "DigitalOcean does not know the SSH key that was just registered yet",
                        /* retryable= */ true,
                        e);
            }
            throw e;
        }
    }

    /** Puts a Droplet into a power state and waits until it gets there. A running Droplet has its address. */
    Droplet setPower(String id, Power desired) throws RemoteException, InterruptedException {
        String action = switch (desired) {
            case ON -> "power_on";
            case OFF -> "shutdown";
            case KILLED -> "power_off";
            case SAVED -> throw new IllegalArgumentException("a Droplet cannot be suspended");
        };
        boolean on = desired == Power.ON;
        boolean requested = false;
        Backoff backoff = client.channel().waiting().start(OPERATION);
        Droplet droplet;
        do {
            droplet = client.awaitVisible(() -> read(id))
                    .orElseThrow(() -> new RemoteException(
                            "DigitalOcean has no Droplet with the ID " + id, /* retryable= */ true));
            boolean off = droplet.status().equals("off");
            boolean reachedDesiredState = on
                    ? droplet.isRunning()
                            && droplet.address(settings.publicAddress() ? "public" : "private")
                                    .isPresent()
                    : off || droplet.status().equals("archive");
            if (reachedDesiredState) {
                return droplet;
            }
            // Send the action only once, when the Droplet is unlocked and has settled in the
            // opposite state.
            if (!requested && !droplet.isLocked() && (on ? off : droplet.isRunning())) {
                client.post("/droplets/" + id + "/actions", Map.of("type", action));
                requested = true;
            }
        } while (backoff.awaitNext());
        throw RemoteException.outcomeUnknown("Droplet " + id + " (" + droplet.status()
                + (droplet.isLocked() ? ", locked)" : ")")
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
        Backoff backoff = client.channel().waiting().start(OPERATION);
        do {
            requested = requested || requestDeletion(id);
            if (read(id).isEmpty() && requested) {
                return;
            }
        } while (backoff.awaitNext());
        throw RemoteException.outcomeUnknown(
                "Droplet " + id + " is still being deleted. Run the command again to continue waiting");
    }

    /**
     * Requests the deletion, and returns whether DigitalOcean accepted it. DigitalOcean refuses
     * while another action, such as the Droplet's creation, is still running.
     */
    private boolean requestDeletion(String id) throws RemoteException, InterruptedException {
        return ApiException.tolerate(
                        error -> error.status() == 422 && error.reason().contains("pending event"),
                        () -> client.delete("/droplets/" + id))
                .isPresent();
    }

    /** Returns the body of the request that creates a Droplet, with a new host key. */
    private Map<String, Object> body(HostTag tag, String authorizedKey, Optional<String> registeredKey) {
        SshKey hostKey = SshKey.generate(tag.name());
        List<String> tags = new ArrayList<>(settings.tags());
        tags.addAll(List.of(
                DropletTags.of(tag.owner()), DropletTags.of(tag), DropletTags.hostKeyTag(tag, hostKey.publicLine())));
        List<Object> keys = Stream.concat(registeredKey.stream(), settings.sshKeys().stream())
                .distinct()
                .map(Droplets::idOrName)
                .toList();
        TreeMap<String, Object> request = new TreeMap<>(Map.of(
                "name", nameOf(tag),
                "region", settings.region(),
                "size", settings.size(),
                "image", idOrName(settings.image()),
                "tags", tags,
                "ssh_keys", keys,
                "user_data", userData(tag, authorizedKey, hostKey, keys.isEmpty())));
        settings.vpc().ifPresent(vpc -> request.put("vpc_uuid", vpc));
        settings.ipv6().ifPresent(enabled -> request.put("ipv6", enabled));
        settings.backups().ifPresent(enabled -> request.put("backups", enabled));
        settings.monitoring().ifPresent(enabled -> request.put("monitoring", enabled));
        if (!settings.publicAddress()) {
            request.put("public_networking", false);
        }
        return request;
    }

    private String userData(HostTag tag, String authorizedKey, SshKey hostKey, boolean rootHasPassword) {
        List<String> parts = new ArrayList<>();
        if (rootHasPassword) {
            if (settings.user().equals("root")) {
                throw new UserError("Host " + tag.name() + " cannot use user = \"root\": the token may not register SSH"
                        + " keys, so root would get an expired password. Use a token with the ssh_key scopes, or remove"
                        + " the setting.");
            }
            parts.add(CLEAR_ROOT_PASSWORD);
        }
        settings.userData().ifPresent(parts::add);
        CloudInit cloudInit = new CloudInit(tag.name(), settings.user(), hostKey, authorizedKey);
        String userData = parts.isEmpty() ? cloudInit.userData() : cloudInit.userData(parts.toArray(String[]::new));
        int size = userData.getBytes(StandardCharsets.UTF_8).length;
        if (size > DropletSettings.MAX_USER_DATA_BYTES) {
            throw new UserError("The user data of host " + tag.name() + " has " + size
                    + " bytes including skep's own, and DigitalOcean allows 64 KiB. Shorten user_data.");
        }
        return userData;
    }

    /** The API takes IDs as numbers, and slugs and fingerprints as strings. */
    private static Object idOrName(String value) {
        return value.matches("[0-9]{1,18}") ? Long.valueOf(value) : value;
    }
}

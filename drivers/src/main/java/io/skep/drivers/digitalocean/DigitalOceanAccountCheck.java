package io.skep.drivers.digitalocean;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.support.ApiException;
import io.skep.drivers.support.Waiting.ApiCall;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.NameSuggester;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks a host's settings against the account, with reads only. Used once. */
final class DigitalOceanAccountCheck {

    /** What else fails without a scope that a check needs. */
    private static final Map<String, String> OTHER_USES = Map.of(
            "image", " Creating a Droplet needs it too.",
            "vpc", " The setting vpc and the output network_id need it too.");

    private final DigitalOceanClient client;
    private final DropletSettings settings;
    private final List<String> warnings = new ArrayList<>();

    DigitalOceanAccountCheck(DigitalOceanClient client, DropletSettings settings) {
        this.client = client;
        this.settings = settings;
    }

    CloudAccount run() throws RemoteException, InterruptedException {
        String description = checkAccount();
        Optional<String> region = Optional.of(settings.region()).filter(slug -> !slug.isEmpty());
        if (region.isPresent()) {
            checkRegion(region.get());
        }
        Optional<JsonNode> size = checkSize(region);
        checkImage(region, size);
        checkVpc(region);
        checkKeys();
        return new CloudAccount(description, warnings);
    }

    private String checkAccount() throws RemoteException, InterruptedException {
        Optional<JsonNode> found =
                ifAllowed("the account", "account", () -> client.get("/account").path("account"));
        if (found.isEmpty()) {
            return "the DigitalOcean account of the token";
        }
        JsonNode account = found.get();
        String email = account.path("email").asString("");
        String team = account.path("team").path("name").asString("");
        String description =
                team.isEmpty() ? "DigitalOcean account " + email : "DigitalOcean team \"" + team + "\" (" + email + ")";
        String status = account.path("status").asString("active");
        if (!status.equals("active")) {
            String problem = "The " + description + " has the status \"" + status + "\" ("
                    + account.path("status_message").asString("").strip() + "). Resolve this in the control panel.";
            if (status.equals("locked")) {
                throw new UserError(problem);
            }
            warnings.add(problem);
        }
        return description;
    }

    private Optional<JsonNode> checkSize(Optional<String> region) throws RemoteException, InterruptedException {
        String slug = settings.size();
        if (slug.isEmpty()) {
            return Optional.empty();
        }
        Optional<List<JsonNode>> sizes = ifAllowed("size", "sizes", () -> client.list("/sizes", "sizes"));
        if (sizes.isEmpty()) {
            return Optional.empty();
        }
        JsonNode size = withSlug("size", slug, sizes.get(), "doctl compute size list");
        if (region.isPresent() && !(isAvailable(size) && regionsOf(size).contains(region.get()))) {
            throw new UserError("size: DigitalOcean does not offer \"" + slug + "\" in " + region.get() + ". "
                    + DropletSizes.catalog(sizes.get()).alternatives(slug, region.get())
                    + " Set another size or region.");
        }
        return Optional.of(size);
    }

    private void checkImage(Optional<String> region, Optional<JsonNode> size)
            throws RemoteException, InterruptedException {
        String name = settings.image();
        if (name.isEmpty()) {
            return;
        }
        Optional<Optional<JsonNode>> response =
                ifAllowed("image", "image", () -> client.find("/images/" + encode(name)));
        if (response.isEmpty()) {
            return;
        }
        if (response.get().isEmpty()) {
            throw unknown(
                    "image",
                    name,
                    client.list("/images?type=distribution", "images"),
                    "doctl compute image list --public");
        }
        JsonNode image = response.get().get().path("image");
        int needed = image.path("min_disk_size").asInt(0);
        if (size.isPresent() && size.get().path("disk").asInt(needed) < needed) {
            throw new UserError("size: image \"" + name + "\" needs a disk of " + needed + " GB, and \""
                    + size.get().path("slug").asString("") + "\" has "
                    + size.get().path("disk").asInt(0) + " GB. Choose a larger size.");
        }
        if (region.isPresent() && !regionsOf(image).contains(region.get())) {
            throw new UserError("image: \"" + name + "\" is not available in " + region.get()
                    + ". Transfer it there, or choose one of its regions: " + String.join(", ", regionsOf(image))
                    + ".");
        }
    }

    private void checkVpc(Optional<String> region) throws RemoteException, InterruptedException {
        Optional<String> id = settings.vpc();
        if (id.isEmpty()) {
            ifAllowed("the default VPC", "vpc", () -> client.get("/vpcs?per_page=1"));
            return;
        }
        Optional<Optional<JsonNode>> response = ifAllowed("vpc", "vpc", () -> client.find("/vpcs/" + encode(id.get())));
        if (response.isEmpty()) {
            return;
        }
        String actual = response.get()
                .orElseThrow(() -> unknown("vpc", id.get(), List.of(), "doctl vpcs list"))
                .path("vpc")
                .path("region")
                .asString("");
        if (region.isPresent() && !region.get().equals(actual)) {
            throw new UserError("vpc: \"" + id.get() + "\" is in " + actual + ", but the host is in " + region.get()
                    + ". Change vpc or region.");
        }
    }

    private void checkKeys() throws RemoteException, InterruptedException {
        Optional<List<JsonNode>> keys =
                ifAllowed("SSH keys", "ssh_key", () -> client.list("/account/keys", "ssh_keys"));
        if (keys.isEmpty()) {
            return;
        }
        for (String wanted : settings.sshKeys()) {
            if (keys.get().stream()
                    .flatMap(key -> Stream.of(key.path("id"), key.path("fingerprint")))
                    .noneMatch(value -> value.asString("").equalsIgnoreCase(wanted))) {
                throw unknown("ssh_keys", wanted, List.of(), "doctl compute ssh-key list");
            }
        }
    }

    private void checkRegion(String slug) throws RemoteException, InterruptedException {
        ifAllowed("region", "regions", () -> client.list("/regions", "regions"))
                .map(regions -> regions.stream()
                        .filter(DigitalOceanAccountCheck::isAvailable)
                        .toList())
                .ifPresent(available -> withSlug("region", slug, available, "doctl compute region list"));
    }

    private static boolean isAvailable(JsonNode item) {
        return item.path("available").asBoolean(true);
    }

    private static JsonNode withSlug(String setting, String slug, List<JsonNode> items, String command) {
        return items.stream()
                .filter(item -> item.path("slug").asString("").equals(slug))
                .findFirst()
                .orElseThrow(() -> unknown(setting, slug, items, command));
    }

    /** Makes a read. If the token lacks the scope for it, adds a warning and returns empty. */
    private <T> Optional<T> ifAllowed(String subject, String scope, ApiCall<T> read)
            throws RemoteException, InterruptedException {
        try {
            return Optional.of(read.call());
        } catch (ApiException e) {
            if (e.status() == 401) {
                throw new UserError(e.getMessage() + ".");
            }
            if (e.status() != 403) {
                throw e;
            }
            warnings.add("Cannot check " + subject + ", because the DigitalOcean token lacks the scope " + scope
                    + ":read." + OTHER_USES.getOrDefault(scope, ""));
            return Optional.empty();
        }
    }

    private static UserError unknown(String setting, String value, List<JsonNode> valid, String command) {
        List<String> slugs =
                valid.stream().map(item -> item.path("slug").asString("")).toList();
        return new UserError(setting + ": \"" + value + "\" is not available to this DigitalOcean account."
                + NameSuggester.closest(value, slugs)
                        .map(slug -> " Did you mean \"" + slug + "\"?")
                        .orElse("")
                + " Run `" + command + "` to see the valid values.");
    }

    private static List<String> regionsOf(JsonNode item) {
        return item.path("regions")
                .valueStream()
                .map(region -> region.asString(""))
                .toList();
    }

    private static String encode(String segment) {
        return URLEncoder.encode(segment, StandardCharsets.UTF_8);
    }
}

package io.skep.plans.provider.install;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.RegistryClient.Answer;
import io.skep.plans.provider.install.RegistryClient.Link;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A server with Terraform's module registry protocol. A module is named {@code NAMESPACE/NAME/PROVIDER}. */
public final class ModuleRegistry {

    private static final String MIRROR_VARIABLE = "SKEP_MODULE_MIRROR";
    private static final String SERVICE = "modules.v1";

    /** An archive's URL, which may be relative, then a directory in the archive, then the URL's query. */
    private static final Pattern ARCHIVE = Pattern.compile(
            "(?:https?::)?((?:https?://|//|(?=\\.{0,2}/))[^?\\p{Cntrl}]*?)(?://([^?\\p{Cntrl}]*))?(?:\\?(.*))?");

    /** Where a registry says that the files of a version are. */
    public final class Location {
        private final Link request;
        private final String address;
        private final JsonNode useToken;

        private Location(Link request, String address, JsonNode useToken) {
            this.request = request;
            this.address = address;
            this.useToken = useToken;
        }

        /** Returns the address in the syntax of a module's source. It may hold credentials. */
        public String address() {
            return address;
        }

        /** Downloads the archive at this location, and returns the module's directory in it. */
        public String download(Path target) throws IOException {
            // A registry that says whether to send its token gives a plain URL.
            if (useToken.isBoolean()) {
                client.download(request.follow(address).withToken(useToken.asBoolean() ? api.tokenHost() : ""), target);
                return "";
            }
            Matcher parts = ARCHIVE.matcher(address);
            if (!parts.matches()) {
                throw new UserError(request + " names a location that skep does not support, starting with \""
                        + address.replaceFirst("(?s)^(\\w*:{0,2}).*", "$1")
                        + "\". skep fetches Git repositories, and archives over HTTPS.");
            }
            // The parameter "archive" names the format for Terraform, and would break the signature of a URL.
            String query = Stream.of(Objects.toString(parts.group(3), "").split("&", -1))
                    .filter(parameter -> !parameter.startsWith("archive="))
                    .collect(Collectors.joining("&"));
            client.download(
                    request.follow(parts.group(1) + (query.isEmpty() ? "" : "?" + query))
                            .withToken(""),
                    target);
            return Objects.toString(parts.group(2), "");
        }
    }

    private final RegistryClient client;
    private final Link api;

    private ModuleRegistry(RegistryClient client, Link api) {
        this.client = client;
        this.api = api;
    }

    /** Finds the registry of a host, or the mirror that replaces the public one. */
    public static ModuleRegistry discover(String host, Map<String, String> environment, Consumer<String> progress)
            throws IOException {
        RegistryClient client = new RegistryClient(environment, progress);
        String mirror = environment.getOrDefault(MIRROR_VARIABLE, "").strip();
        if (host.equals(ProviderSource.DEFAULT_HOST) && !mirror.isEmpty()) {
            Link base = Link.ofMirror(MIRROR_VARIABLE, mirror);
            return new ModuleRegistry(client, client.service(base, SERVICE).orElse(base));
        }
        URI server = RegistryClient.serverOf(host);
        return new ModuleRegistry(
                client,
                client.service(new Link(server, host), SERVICE)
                        .orElseThrow(() -> new UserError(host + " is not a module registry: it does not offer the"
                                + " service " + SERVICE + ". The source of a Git repository starts with git::")));
    }

    /** Returns the newest version of a module that the constraint allows. */
    public String newest(String module, VersionConstraint constraint) throws IOException {
        List<ProviderVersion> versions = client.json(api.follow(module + "/versions"))
                .orElseThrow(
                        () -> new UserError(
                                this + " has no module " + module
                                        + ". Check the source, and the token if the module is private. A local directory starts with ./"))
                .json()
                .at("/modules/0/versions")
                .valueStream()
                .map(entry -> entry.path("version").asString("").replaceFirst("^v", ""))
                .flatMap(version -> ProviderVersion.parse(version).stream())
                .toList();
        String wanted = constraint.toString().isEmpty() ? "" : " that meets the constraint \"" + constraint + "\"";
        String newest = versions.stream()
                .max(Comparator.naturalOrder())
                .map(version -> " The newest version is " + version + ".")
                .orElse("");
        return constraint
                .newestOf(versions)
                .orElseThrow(() -> new UserError(
                        this + " has no release of " + module + wanted + "." + newest,
                        NextStep.manual("Change the version in the module block.")))
                .toString();
    }

    /** Returns the location of a version, which the answer has in its body or in a header. */
    public Location locate(String module, String version) throws IOException {
        Link request = api.follow(module + "/" + version + "/download");
        Answer answer = client.json(request)
                .orElseThrow(() -> new UserError(
                        this + " has no version " + version + " of " + module + ".",
                        NextStep.skep("init", "-upgrade")));
        String inBody = answer.json().path("location").asString("");
        String address = inBody.isEmpty()
                ? answer.headers().firstValue("X-Terraform-Get").orElse("")
                : inBody;
        if (address.isEmpty()) {
            throw new UserError(request + " names no location of the module's files.");
        }
        return new Location(request, address, answer.json().path("use_registry_credentials"));
    }

    @Override
    public String toString() {
        return "The registry at " + api;
    }
}

package io.skep.plans.provider.install;

import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.RegistryClient.Answer;
import io.skep.plans.provider.install.RegistryClient.Link;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A provider's directory on a server with Terraform's provider registry protocol. */
record ProviderRegistry(RegistryClient client, Link base, ProviderSource source, Consumer<String> progress)
        implements PackageOrigin {

    private static final Pattern CHECKSUM_LINE = Pattern.compile("(?m)^([0-9a-fA-F]{64}) +\\*?(\\S+)");

    /** Finds the registry's API through Terraform's service discovery. */
    static ProviderRegistry discover(
            URI server, RegistryClient client, ProviderSource source, Consumer<String> progress) throws IOException {
        Link api = client.service(new Link(server.resolve("/"), source.host()), "providers.v1")
                .orElseThrow(() -> new UserError(source.host() + " is not a provider registry: it does not offer the"
                        + " service providers.v1. Check the source of provider " + source + "."));
        return new ProviderRegistry(
                client, api.follow(source.namespace() + "/" + source.type() + "/"), source, progress);
    }

    /** Leaves out the versions that speak neither protocol 5 nor 6. */
    @Override
    public List<ProviderVersion> versions() throws IOException {
        JsonNode listing = listing();
        texts(listing.path("warnings")).forEach(text -> progress.accept("Warning about " + source + ": " + text));
        return listing.path("versions")
                .valueStream()
                .filter(entry -> entry.path("protocols").isEmpty()
                        || texts(entry.path("protocols")).anyMatch(protocol -> protocol.matches("[56](\\..*)?")))
                .flatMap(entry -> ProviderVersion.parse(text(entry.path("version"))).stream())
                .toList();
    }

    private JsonNode listing() throws IOException {
        return client.json(base.follow("versions"))
                .orElseThrow(() -> noProvider(source))
                .json();
    }

    /** Verifies the signature, if the registry has keys for the provider. */
    @Override
    public Offer offer(ProviderRelease release) throws IOException {
        Optional<Answer> found =
                client.json(base.follow(release.version() + "/download/" + ProviderRelease.PLATFORM.replace('_', '/')));
        if (found.isEmpty()) {
            throw noPackage(release, platformsOf(release.version()));
        }
        Answer answer = found.get();
        byte[] checksums = file(answer, "shasums_url", "checksum file", release);
        List<String> keys = answer.json()
                .path("signing_keys")
                .path("gpg_public_keys")
                .valueStream()
                .map(key -> key.path("ascii_armor").asString(""))
                .toList();
        Optional<String> signer = keys.isEmpty()
                ? Optional.empty()
                : Optional.of(ReleaseSignature.verify(
                        release, checksums, file(answer, "shasums_signature_url", "signature", release), keys));
        List<MatchResult> lines = CHECKSUM_LINE
                .matcher(new String(checksums, StandardCharsets.UTF_8))
                .results()
                .toList();
        String name = text(answer.json().path("filename"));
        MatchResult line = lines.stream()
                .filter(each -> each.group(2).equals(name)
                        && each.group(1).equalsIgnoreCase(text(answer.json().path("shasum"))))
                .findFirst()
                .orElseThrow(() -> new UserError("The checksum that " + this + " gives for provider " + release
                        + " is not in the release's checksum file."));
        return new Offer(
                link(answer, "download_url").orElseThrow(() -> missing("download URL", release)),
                List.of(zh(line)),
                lines.stream().map(ProviderRegistry::zh).toList(),
                signer);
    }

    private List<String> platformsOf(ProviderVersion version) throws IOException {
        return listing()
                .path("versions")
                .valueStream()
                .filter(entry -> text(entry.path("version")).equals(version.toString()))
                .flatMap(entry -> entry.path("platforms").valueStream())
                .map(platform -> text(platform.path("os")) + "_" + text(platform.path("arch")))
                .toList();
    }

    private byte[] file(Answer answer, String field, String what, ProviderRelease release) throws IOException {
        return client.bytes(link(answer, field).orElseThrow(() -> missing(what, release)))
                .orElseThrow(() -> missing(what, release));
    }

    /** As in Terraform, files get no token: their URLs may be signed instead. */
    private static Optional<Link> link(Answer answer, String field) {
        return Optional.of(text(answer.json().path(field)))
                .filter(url -> !url.isEmpty())
                .map(url -> answer.link().follow(url).withToken(""));
    }

    private UserError missing(String what, ProviderRelease release) {
        return new UserError("Provider " + release + " has no " + what + " in " + this + ".");
    }

    private static String zh(MatchResult line) {
        return "zh:" + line.group(1).toLowerCase(Locale.ROOT);
    }

    private static Stream<String> texts(JsonNode list) {
        return list.valueStream().map(ProviderRegistry::text);
    }

    /** The text may be printed, so it loses its control characters. */
    private static String text(JsonNode node) {
        return node.asString("").replaceAll("\\p{Cc}", " ");
    }

    @Override
    public String toString() {
        return "the registry " + source.host();
    }
}

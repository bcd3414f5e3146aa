package io.skep.plans.provider.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.provider.install.RegistryClient.Link;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProviderDownloadsTest extends InstallationFixture {

    private static final String SIGNATURE = "/files/hashicorp/dns/1.0.0.sig";
    private static final String VERSIONS = "/v1/hashicorp/dns/versions";

    @Test
    void a_missing_provider_version_or_platform_is_named() throws IOException {
        assertThat(error(() -> init(PinPolicy.KEEP, "> 1"))).contains("\"> 1.0.0\"", "The newest version is 1.0.0");
        registry.routes.keySet().removeIf(path -> path.contains("/download/"));
        assertThat(refusal()).contains("no package for " + ProviderRelease.PLATFORM, "only for plan9_arm");
        registry.routes.remove(VERSIONS);
        assertThat(refusal()).contains("hashicorp/dns is not in the registry registry.opentofu.org");
        registry.serve("/.well-known/terraform.json", "<html>".getBytes(UTF_8));
        assertThat(refusal()).contains("did not return JSON");
        registry.json("/.well-known/terraform.json", List.of());
        assertThat(refusal()).contains("is not a provider registry");
        registry.close();
        assertThat(refusal()).contains("Cannot download http://" + registry.host(), "unreachable");
    }

    @Test
    void a_version_with_an_unknown_protocol_is_passed_over_and_warnings_are_shown() {
        registry.json(
                VERSIONS,
                Map.of(
                        "warnings", List.of("Archived."),
                        "versions",
                                List.of(
                                        Map.of("version", "1.0.0"),
                                        Map.of("version", "2.0.0", "protocols", List.of("7.0")))));
        init();
        assertThat(find("").version()).isEqualTo("1.0.0");
        assertThat(progress).contains("Warning about hashicorp/dns: Archived.");
    }

    @Test
    void a_bad_or_missing_signature_is_refused() throws IOException {
        byte[] other = "other".getBytes(UTF_8);
        registry.serve(SIGNATURE, FakeProviderRegistry.sign(other, FakeProviderRegistry.key(1)));
        assertThat(refusal()).contains("does not match the release's checksum file");
        registry.serve(SIGNATURE, FakeProviderRegistry.sign(other, FakeProviderRegistry.key(3)));
        assertThat(refusal()).contains("not made with a key that the registry lists");
        registry.serve(SIGNATURE, other);
        assertThat(refusal()).contains("cannot be read");
        registry.routes.remove(SIGNATURE);
        assertThat(refusal()).contains("has no signature");
        assertThat(registry.requests).doesNotContain(ZIP);
    }

    @Test
    void a_provider_without_keys_needs_consent_once() throws IOException {
        registry.keys = List.of();
        registry.publish("hashicorp/dns", "1.0.0");
        assertThat(refusal()).contains("lists no key", "SKEP_UNSIGNED_PROVIDERS=hashicorp/dns");
        environment.put("SKEP_UNSIGNED_PROVIDERS", "acme/other, hashicorp/dns");
        init();
        environment.remove("SKEP_UNSIGNED_PROVIDERS");
        useCache("colleague");
        init();
        assertThat(find("").executable()).hasContent("1.0.0");
    }

    @Test
    void a_package_must_have_the_signed_checksum() throws IOException {
        HttpHandler sums = Objects.requireNonNull(registry.routes.get("/files/hashicorp/dns/1.0.0.sums"));
        HttpHandler signature = Objects.requireNonNull(registry.routes.get(SIGNATURE));
        byte[] forged = FakeProviderRegistry.zip(Map.of("terraform-provider-dns", "forged"));
        registry.serve(ZIP, forged);
        assertThat(refusal()).contains("does not match its published checksum");
        registry.publish("hashicorp/dns", "1.0.0", forged);
        registry.routes.putAll(Map.of("/files/hashicorp/dns/1.0.0.sums", sums, SIGNATURE, signature));
        assertThat(refusal()).contains("is not in the release's checksum file");
    }

    @Test
    void a_zip_cannot_write_outside_its_directory() throws IOException {
        for (String name : List.of("../../escaped", root.resolve("escaped").toString())) {
            registry.publish("hashicorp/dns", "1.0.0", FakeProviderRegistry.zip(Map.of(name, "x")));
            assertThat(refusal()).contains(name + " is outside");
        }
        registry.publish("hashicorp/dns", "1.0.0", new byte[100]);
        assertThat(refusal()).contains("is not a valid zip");
    }

    @Test
    void a_truncated_download_is_retried_and_never_installed() throws IOException {
        HttpHandler whole = Objects.requireNonNull(registry.routes.put(ZIP, FakeProviderRegistry::sendPart));
        assertThat(refusal()).contains("Cannot download", "1.0.0.zip").doesNotContain("hidden");
        registry.routes.put(ZIP, exchange -> {
            registry.routes.put(ZIP, whole);
            FakeProviderRegistry.sendPart(exchange);
        });
        init();
        assertThat(find("").executable()).hasContent("1.0.0");
    }

    @Test
    void a_download_that_stalls_ends() {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        registry.routes.put(ZIP, exchange -> {
            FakeProviderRegistry.sendPart(exchange);
            done.join();
        });
        timeout = Duration.ofMillis(300);
        assertThat(error(this::init)).containsAnyOf("no more data arrived", "timed out");
        done.complete(true);
    }

    @Test
    void a_large_download_reports_its_progress() {
        registry.publish(
                "hashicorp/dns",
                "1.0.0",
                FakeProviderRegistry.zip(Map.of("terraform-provider-dns", "x".repeat(6 << 20))));
        init();
        assertThat(progress).contains("Downloaded 5 of 6 MiB");
    }

    @Test
    void terraforms_registry_and_plain_http_are_refused() {
        for (String url : List.of("https://registry.terraform.io/v1", "https://Registry.Terraform.IO.:443/")) {
            assertThat(error(() -> RegistryClient.check(new Link(URI.create(url), ""))))
                    .contains("only Terraform");
        }
        for (String url :
                List.of("http://example.invalid/", "http://127.0.0.1.example.invalid/", "file:///tmp/a.zip")) {
            assertThat(error(() -> RegistryClient.check(new Link(URI.create(url), ""))))
                    .contains("https://");
        }
    }

    @Test
    void every_redirect_is_checked() throws IOException {
        registry.redirect(ZIP, "ftp://" + registry.host() + "/a.zip");
        assertThat(refusal()).contains("Refusing to request ftp://");
        registry.redirect(ZIP, ZIP);
        assertThat(refusal()).contains("too many redirects");
    }

    @Test
    void a_token_goes_only_to_its_registrys_api() throws IOException {
        try (FakeProviderRegistry elsewhere = new FakeProviderRegistry()) {
            elsewhere.publish("hashicorp/dns", "1.0.0");
            registry.routes.put(VERSIONS, FakeProviderRegistry.status(401));
            assertThat(refusal()).contains("No token was sent", "TF_TOKEN_registry_opentofu_org");
            environment.put("TF_TOKEN_registry_opentofu_org", "se\ncret");
            assertThat(refusal()).contains("a token cannot have").doesNotContain("cret");

            registry.requests.clear();
            environment.put("TF_TOKEN_registry_opentofu_org", "secret\n");
            registry.redirect(VERSIONS, "http://" + elsewhere.host() + VERSIONS);
            init();
            assertThat(registry.requests)
                    .contains("/.well-known/terraform.json Bearer secret", VERSIONS + " Bearer secret", ZIP);
            assertThat(elsewhere.requests).containsExactly(VERSIONS);
        }
    }

    @Test
    void a_source_with_a_host_comes_from_that_host() throws IOException {
        try (FakeProviderRegistry own = new FakeProviderRegistry()) {
            own.publish("acme/thing", "2.0.0");
            installer(directory, PinPolicy.KEEP).install(Map.of(own.host() + "/acme/thing", List.of("")));
            assertThat(lock).content().contains("provider \"" + own.host() + "/acme/thing\" {\n  version = \"2.0.0\"");
            assertThat(registry.requests).isEmpty();
        }
    }

    @Test
    void a_network_mirror_replaces_the_registry() throws IOException {
        environment.put("SKEP_PLUGIN_MIRROR", "http://ann:secret@" + registry.host());
        assertThat(refusal()).contains("SKEP_PLUGIN_MIRROR must be a URL").doesNotContain("secret");
        environment.put("SKEP_PLUGIN_MIRROR", "http://" + registry.host() + "/mirror");
        environment.put("TF_TOKEN_" + registry.host(), "secret");
        init();
        String hash = find("").hash();
        assertThat(registry.requests).allMatch(request -> request.matches("/mirror/.* Bearer secret"));

        String release = "/mirror/registry.terraform.io/hashicorp/dns/1.0.0.json";
        Files.delete(lock);
        useCache("other");
        registry.json(
                release,
                Map.of(
                        "archives",
                        Map.of(ProviderRelease.PLATFORM, Map.of("url", ZIP, "hashes", List.of("h1:other")))));
        assertThat(error(this::init)).contains("does not match its published checksum");
        registry.json(
                release,
                Map.of("archives", Map.of(ProviderRelease.PLATFORM, Map.of("url", ZIP, "hashes", List.of(hash)))));
        init();
        assertThat(lock).content().contains(hash);
    }
}

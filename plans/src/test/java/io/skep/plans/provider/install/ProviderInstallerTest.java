package io.skep.plans.provider.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.retry.RetryPolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProviderInstallerTest extends InstallationFixture {

    /** What OpenTofu 1.11 computes for the files of hashicorp/dns 1.0.0. */
    private static final String H1 = "h1:5Yh4vGM5woYoL7iBf8jdy/Ni6ItYee5pKmcQ6apRA3I=";

    private static final byte[] OTHER_BUILD = FakeProviderRegistry.zip(Map.of("terraform-provider-dns", "other"));

    private static String block(String address, String hash) {
        return "provider \"" + address + "\" {\n  version = \"1.0.0\"\n  hashes = [\n    \"" + hash + "\",\n  ]\n}\n";
    }

    private Path unpacked(String mirror, String version) throws IOException {
        Path files = root.resolve(mirror, "registry.terraform.io/hashicorp/dns", version, ProviderRelease.PLATFORM);
        Path executable = Files.writeString(
                Files.createDirectories(files).resolve("terraform-provider-dns_v" + version), "local");
        assertThat(executable.toFile().setExecutable(true)).isTrue();
        return executable;
    }

    @Test
    void only_the_first_init_needs_the_registry() {
        assertThat(error(() -> find("~> 1.0"))).contains("hashicorp/dns ~> 1.0 is not installed", "[init]");
        init(PinPolicy.KEEP, "~> 1.0", "", ">= 0.9");
        assertThat(lock).content().contains("""
                provider "registry.opentofu.org/hashicorp/dns" {
                  version     = "1.0.0"
                  constraints = ">= 0.9.0, ~> 1.0"
                  hashes = [
                    "%s",
                """.formatted(H1), FakeProviderRegistry.OTHER_PLATFORM);

        registry.close();
        progress.clear();
        init(PinPolicy.KEEP, ">= 0.9, ~> 1.0");
        assertThat(progress).containsExactly("Using hashicorp/dns 1.0.0 from the cache");
        assertThat(find("").hash()).isEqualTo(H1);
        assertThat(find("").executable()).isExecutable().hasContent("1.0.0");
    }

    @Test
    void only_an_upgrade_moves_the_locked_version() {
        init();
        registry.publish("hashicorp/dns", "1.10.0");
        registry.publish("hashicorp/dns", "1.9.0");
        registry.publish("hashicorp/dns", "2.0.0-rc1");
        init();
        assertThat(find("").version()).isEqualTo("1.0.0");
        assertThat(error(() -> init(PinPolicy.KEEP, "> 1.0"))).contains("at 1.0.0", "[init, -upgrade]");
        assertThat(error(() -> find("> 1.0"))).contains("[init, -upgrade]");

        init(PinPolicy.UPGRADE);
        assertThat(find("").version()).isEqualTo("1.10.0");
        assertThat(lock).content().doesNotContain(H1);
    }

    @Test
    void a_readonly_lock_file_never_changes() throws IOException {
        assertThat(error(() -> init(PinPolicy.READ_ONLY))).contains("-lockfile=readonly");
        init();
        // A lock file from another platform has only the zip's checksum for this one.
        String foreign = Files.readString(lock).replace(H1, "h1:mac");
        Files.writeString(lock, foreign);
        useCache("other");
        init(PinPolicy.READ_ONLY);
        assertThat(find("").hash()).isEqualTo(H1);
        assertThat(lock).hasContent(foreign);
        init();
        assertThat(lock).content().contains(H1, "h1:mac");
    }

    @Test
    void other_blocks_and_comments_stay() throws IOException {
        String before = "# Ours\n" + block("example.com/a/a", "h1:a") + "\n";
        String after = block("registry.terraform.io/z/z", "h1:z") + "# End\n";
        Files.writeString(lock, "\uFEFF" + (before + after).replace("\n", "\r\n"), StandardCharsets.UTF_16LE);
        init();
        assertThat(lock)
                .content()
                .startsWith(before + "provider \"registry.opentofu.org/hashicorp/dns\"")
                .endsWith("}\n\n" + after);
    }

    @Test
    void the_lock_file_changes_only_if_every_provider_is_installed() {
        assertThat(error(() ->
                        installer(directory, PinPolicy.KEEP).install(Map.of("dns", List.of(), "typo", List.of()))))
                .contains("hashicorp/typo");
        assertThat(lock).doesNotExist();
    }

    @Test
    void a_damaged_lock_file_is_reported_and_kept() throws IOException {
        String good = block("registry.opentofu.org/hashicorp/dns", H1);
        for (String text : List.of(
                "<<<<<<< HEAD\n" + good,
                good.substring(0, 70),
                good + good,
                good.replace("1.0.0", "../x"),
                good.replace("h1:", ""))) {
            Files.writeString(lock, text);
            assertThat(error(this::init)).contains(".terraform.lock.hcl is damaged");
            assertThat(error(() -> find(""))).contains(".terraform.lock.hcl is damaged");
            installer(directory, PinPolicy.UPGRADE).install(Map.of());
            assertThat(lock).hasContent(text);
        }
    }

    @Test
    void a_release_that_changed_after_it_was_locked_is_refused() throws IOException {
        init();
        String locked = Files.readString(lock);
        registry.publish("hashicorp/dns", "1.0.0", OTHER_BUILD);
        useCache("other");
        assertThat(error(() -> init(PinPolicy.UPGRADE))).contains("matches none of the checksums");
        assertThat(lock).hasContent(locked);
    }

    @Test
    void terraforms_lock_file_keeps_its_version() throws IOException {
        registry.publish("hashicorp/dns", "2.0.0");
        String matching = block("registry.terraform.io/hashicorp/dns", H1);
        Files.writeString(lock, matching);
        init();
        assertThat(find("").version()).isEqualTo("1.0.0");
        assertThat(lock).content().doesNotContain("opentofu");

        String hashicorps = block("registry.terraform.io/hashicorp/dns", "h1:theirs");
        Files.writeString(lock, hashicorps);
        assertThat(error(() -> init(PinPolicy.READ_ONLY))).contains("matches none of the checksums");
        init();
        assertThat(find("").version()).isEqualTo("1.0.0");
        assertThat(lock).content().contains(hashicorps, "registry.opentofu.org/hashicorp/dns");

        registry.publish("acme/dns", "1.0.0");
        Files.writeString(lock, block("registry.terraform.io/acme/dns", "h1:theirs"));
        assertThat(error(() -> installer(directory, PinPolicy.KEEP).install(Map.of("acme/dns", List.of()))))
                .contains("matches none of the checksums");
    }

    @Test
    void a_filesystem_mirror_needs_no_init_and_no_network() throws IOException {
        Path old = unpacked("first", "1.0.0");
        Files.write(
                Files.createDirectories(root.resolve("second/registry.opentofu.org/hashicorp/dns"))
                        .resolve("terraform-provider-dns_1.2.0_" + ProviderRelease.PLATFORM + ".zip"),
                OTHER_BUILD);
        environment.put("SKEP_PLUGIN_DIR", root.resolve("first") + ":../second:missing");

        assertThat(find("< 1.1").executable()).isEqualTo(old.toRealPath());
        assertThat(find("").executable()).isExecutable().hasContent("other");
        assertThat(error(() -> find("> 2"))).contains("has only 1.0.0, 1.2.0", "missing is not a directory");
        init(PinPolicy.KEEP, "1.0.0");
        assertThat(find("").version()).isEqualTo("1.0.0");
        assertThat(registry.requests).isEmpty();
    }

    @Test
    void a_changed_file_is_noticed_although_its_size_and_time_are_the_same() throws Exception {
        Path executable = unpacked("mirror", "1.0.0");
        environment.put("SKEP_PLUGIN_DIR", root.resolve("mirror").toString());
        Path memos = root.resolve("cache/skep/providers/.hashes");
        assertThat(RetryPolicy.ofAttempts(500, Duration.ofMillis(10)).await(() -> {
                    init();
                    return Files.exists(memos);
                }))
                .isTrue();
        Path memo;
        try (Stream<Path> files = Files.list(memos)) {
            memo = files.findFirst().orElseThrow();
        }
        String remembered = Files.readString(memo);
        Files.writeString(memo, remembered.replaceFirst("\\w{64}$", "0".repeat(64)));
        assertThat(error(() -> find(""))).as("the file is not read again").contains("matches none");
        Files.writeString(memo, remembered);

        FileTime modified = Files.getLastModifiedTime(executable);
        Files.setLastModifiedTime(Files.writeString(executable, "LOCAL"), modified);
        assertThat(error(() -> find(""))).contains("matches none of the checksums", "[init]");
        assertThat(error(this::init)).contains("from SKEP_PLUGIN_DIR matches none", "add its checksum");
    }

    @Test
    void init_repairs_a_damaged_cache_and_what_a_killed_run_left() throws IOException {
        init();
        Path executable = Files.writeString(find("").executable(), "damaged");
        Path partial = Files.createDirectories(
                executable.resolve("../../../partial/new/files").normalize());
        Files.writeString(partial.resolve("left"), "over");
        assertThat(error(() -> find(""))).contains("is not installed", "[init]");
        init();
        assertThat(find("").executable()).hasContent("1.0.0");
        assertThat(partial).doesNotExist();
    }

    @Test
    void an_unlocked_provider_comes_from_the_cache_only_by_its_exact_version() throws IOException {
        init();
        Files.delete(lock);
        assertThat(find("= 1.0.0").hash()).isEqualTo(H1);
        assertThat(error(() -> find(">= 1.0.0"))).contains("is not installed");
    }

    @Test
    void a_cache_that_cannot_be_written_stops_nothing() throws IOException {
        Files.writeString(root.resolve("cache"), "a file");
        init();
        assertThat(find("").executable()).startsWith(directory.resolve(".skep/providers"));
    }

    @Test
    void concurrent_topologies_share_one_download() throws IOException {
        List<CompletableFuture<Void>> runs = new ArrayList<>();
        for (int index = 0; index < 4; index++) {
            Path topology = Files.createDirectory(root.resolve("topology" + index));
            runs.add(CompletableFuture.runAsync(
                    () -> installer(topology, PinPolicy.KEEP).install(Map.of("dns", List.of())),
                    Thread::startVirtualThread));
        }
        runs.forEach(CompletableFuture::join);
        assertThat(registry.requests).containsOnlyOnce(ZIP);
    }

    @Test
    void a_provider_that_only_the_state_uses_changes_the_lock_file_only_on_an_upgrade() throws IOException {
        registry.publish("hashicorp/dns", "2.0.0");
        init(PinPolicy.KEEP, "> 1");
        String locked = Files.readString(lock);
        useCache("other");
        ProviderInstaller installer = installer(directory, PinPolicy.KEEP);
        ProviderSource dns = ProviderSource.parse("dns");
        assertThat(installer.locksMoreThan(Set.of("dns"))).isFalse();
        assertThat(installer.locksMoreThan(Set.of("tls"))).isTrue();

        installer.installForState(dns, "2.0.0");
        assertThat(find("= 2.0.0").executable()).hasContent("2.0.0");
        assertThat(error(() -> installer.installForState(dns, "1.0.0"))).contains("[init, -upgrade]");
        assertThat(lock).hasContent(locked);
        installer(directory, PinPolicy.UPGRADE).installForState(dns, "1.0.0");
        assertThat(find("= 1.0.0").hash()).isEqualTo(H1);
    }

    @Test
    void a_misspelled_provider_is_compared_with_those_required_locked_and_mirrored() throws IOException {
        String suggestion = "Did you mean \"hashicorp/dns\"?";
        ProviderInstaller installer = installer(directory, PinPolicy.KEEP);
        assertThat(error(() -> installer.install(Map.of("dns", List.of(), "dsn", List.of()))))
                .contains("hashicorp/dsn is not in the registry", suggestion, "Check the provider's source");
        assertThat(findError("dsn")).doesNotContain("Did you mean");

        init();
        assertThat(findError("dsn")).contains(suggestion);
        assertThat(findError("acme/dns")).contains(suggestion);
        assertThat(findError("tls")).doesNotContain("Did you mean");

        Files.delete(lock);
        unpacked("mirror", "1.0.0");
        environment.put(FilesystemMirror.VARIABLE, root.resolve("mirror") + ":" + root.resolve("missing"));
        assertThat(findError("dsn")).contains(suggestion);
        assertThat(error(() -> find("> 1"))).doesNotContain("Did you mean");
    }

    private String findError(String source) {
        return error(() -> new ProviderPackages(directory, environment, _ -> {})
                .find(ProviderSource.parse(source), VersionConstraint.parse("")));
    }
}

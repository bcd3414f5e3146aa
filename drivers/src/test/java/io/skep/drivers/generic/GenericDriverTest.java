package io.skep.drivers.generic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.HomeDirectory;
import io.skep.plans.remote.Credentials;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.schema.Attribute;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GenericDriverTest {

    private static final String FINGERPRINT = "SHA256:" + "a".repeat(43);

    @TempDir
    private Path directory;

    private final GenericDriver driver = new GenericDriver();

    private Site site(Map<String, ? extends Value> settings) {
        return new Sites(directory, "shop", "lineage-1").site(settings);
    }

    private HostTag tag() {
        return new Sites(directory, "shop", "lineage-1").tag("bravo");
    }

    private Endpoint endpoint(Map<String, String> settings) {
        return driver.find(site(Values.textEntries(settings).entries()), tag())
                .flatMap(Found::endpoint)
                .orElseThrow();
    }

    @Test
    void finds_a_host_with_a_known_address_and_create_returns_it_unchanged() {
        Site site = site(Values.textEntries(Map.of("address", "10.10.10.20")).entries());
        Found found = driver.find(site, tag()).orElseThrow();
        assertThat(found.ready()).isTrue();
        assertThat(driver.create(site, tag())).isEqualTo(found);
        driver.destroy(site, tag());
        assertThat(driver.find(site, tag())).contains(found);
    }

    @Test
    void a_host_whose_address_is_not_known_yet_is_absent_and_cannot_be_created() {
        assertThat(driver.find(site(Map.of()), tag())).isEmpty();
        assertThatThrownBy(() -> driver.create(site(Map.of()), tag()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("host.bravo");
    }

    @Test
    void defaults_to_root_port_22_the_agent_and_the_users_known_hosts() {
        Path home = HomeDirectory.of(System.getenv());
        assertThat(endpoint(Map.of("address", "a.example")))
                .isEqualTo(new Endpoint(
                        "a.example",
                        22,
                        "root",
                        Optional.empty(),
                        new HostTrust.KnownHosts(home.resolve(".ssh/known_hosts"))));
    }

    @Test
    void resolves_paths_against_the_home_or_topology_directory() {
        Path home = HomeDirectory.of(System.getenv());
        assertThat(endpoint(Map.of("address", "a", "key", "~/.ssh/id_ed25519"))
                        .credentials()
                        .key())
                .contains(home.resolve(".ssh/id_ed25519"));
        assertThat(endpoint(Map.of("address", "a", "key", "keys/id"))
                        .credentials()
                        .key())
                .contains(directory.resolve("keys/id"));
        assertThat(endpoint(Map.of("address", "a", "known_hosts", "hosts")).trust())
                .isEqualTo(new HostTrust.KnownHosts(directory.resolve("hosts")));
    }

    @Test
    void host_key_or_fingerprint_overrides_known_hosts() {
        assertThat(endpoint(Map.of("address", "a", "host_key", "ssh-ed25519 AAAA"))
                        .trust())
                .isEqualTo(new HostTrust.PublicKey("ssh-ed25519 AAAA"));
        assertThat(endpoint(Map.of("address", "a", "host_fingerprint", FINGERPRINT))
                        .trust())
                .isEqualTo(new HostTrust.Fingerprint(FINGERPRINT));
    }

    @Test
    void a_passphrase_stays_a_secret_value() {
        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.pass", Entries.NONE));
        Found found = driver.find(site(Map.of("address", Values.text("a"), "passphrase", secret)), tag())
                .orElseThrow();
        assertThat(found.endpoint().orElseThrow().credentials().passphrase()).contains(secret);
        assertThat(found.toString()).doesNotContain("hush");
    }

    @Test
    void rejects_a_plain_text_passphrase_without_printing_it() {
        Value secret = new Value.Secret(Values.text("hush"), new Value.Source("var.pass", Entries.NONE));
        assertThat(driver.problems(Entries.of(Map.of("passphrase", secret)))).isEmpty();
        assertThat(driver.problems(Values.textEntries(Map.of("passphrase", "hush"))))
                .containsExactly("passphrase is in plain text. Use a variable with sensitive = true.");
    }

    @Test
    void rejects_conflicting_or_malformed_settings() {
        assertThat(driver.problems(
                        Values.textEntries(Map.of("host_key", "ssh-ed25519 AAAA", "host_fingerprint", FINGERPRINT))))
                .containsExactly(
                        "Only one of host_key, host_fingerprint and known_hosts may be set, but the block sets host_key and"
                                + " host_fingerprint.");
        assertThat(driver.problems(Values.textEntries(Map.of("host_fingerprint", "aa:bb"))))
                .singleElement()
                .asString()
                .contains("aa:bb", "ssh-keygen -l");
        assertThat(driver.problems(Values.textEntries(Map.of("host_key", "nonsense"))))
                .hasSize(1);
        assertThat(driver.problems(Entries.of(Map.of("port", Values.number(70000)))))
                .containsExactly("port 70000 is not between 1 and 65535.");
        assertThat(driver.problems(Values.textEntries(Map.of("address", "a")))).isEmpty();
    }

    @Test
    void chains_jump_hosts_and_inherits_the_targets_credentials() {
        Endpoint host = endpointOf(Map.of(
                "address", Values.text("10.0.0.3"),
                "user", Values.text("ann"),
                "key", Values.text("/keys/id"),
                "jump",
                        new Value.Items(List.of(
                                Entries.of(Map.of("address", Values.text("192.0.2.1"), "port", Values.number(2222))),
                                Values.textEntries(
                                        Map.of("address", "10.0.0.1", "user", "bob", "key", "/keys/other"))))));

        Jump.Machine second = (Jump.Machine) host.via().orElseThrow();
        Jump.Machine first = (Jump.Machine) second.endpoint().via().orElseThrow();
        assertThat(second.endpoint().address()).isEqualTo("10.0.0.1");
        assertThat(second.endpoint().user()).isEqualTo("bob");
        assertThat(second.endpoint().credentials().key()).contains(Path.of("/keys/other"));
        assertThat(first.endpoint().port()).isEqualTo(2222);
        assertThat(first.endpoint().user()).isEqualTo("ann");
        assertThat(first.endpoint().credentials().key()).contains(Path.of("/keys/id"));
        assertThat(first.endpoint().via()).isEmpty();
    }

    @Test
    void refers_to_a_jump_host_in_the_topology_by_resource_address() {
        Value jump = new Value.Items(List.of(Values.textEntries(Map.of("host", "worker[\"a\"]"))));
        assertThat(endpointOf(Map.of("address", Values.text("a"), "jump", jump)).via())
                .contains(new Jump.OfTopology("host.worker[\"a\"]"));
        Value inModule = new Value.Items(List.of(Values.textEntries(Map.of("host", "module.m.host.gate"))));
        assertThat(endpointOf(Map.of("address", Values.text("a"), "jump", inModule))
                        .via())
                .contains(new Jump.OfTopology("module.m.host.gate"));
    }

    @Test
    void identifies_the_invalid_jump_block_in_each_problem() {
        Value jumps = new Value.Items(List.of(
                Values.textEntries(Map.of("address", "a", "password", "plain")),
                Values.textEntries(Map.of("host", "bravo")),
                Values.textEntries(Map.of("user", "ann"))));
        assertThat(driver.problems(Entries.of(Map.of("address", Values.text("x"), "jump", jumps))))
                .containsExactly(
                        "jump 1: password is in plain text. Use a variable with sensitive = true.",
                        "jump 2: only the first jump block can set host, because a host of the topology has its own route.",
                        "jump 3: neither host nor address is set. Set host to another host of the topology, or address"
                                + " to any other machine.");
    }

    @Test
    void fills_missing_settings_from_the_ssh_config() throws IOException {
        Files.writeString(directory.resolve("config"), """
                Host web
                  HostName 10.0.0.3
                  User ann
                  Port 2222
                  IdentityFile /keys/web
                  UserKnownHostsFile /known
                  ProxyJump bob@gate:2200,inner
                Host gate
                  HostName 192.0.2.1
                  IdentityFile /keys/gate
                Host inner
                  HostName 10.0.0.1
                  User ann
                """);
        Entries settings = Values.textEntries(Map.of("address", "web", "ssh_config", "config", "key", "/keys/mine"));

        Entries completed = driver.completed(settings, new LocalFiles(directory));

        assertThat(completed)
                .isEqualTo(settings.with("address", Values.text("10.0.0.3"))
                        .with("user", Values.text("ann"))
                        .with("port", Values.number(2222))
                        .with("known_hosts", Values.text("/known"))
                        .with(
                                "jump",
                                new Value.Items(List.of(
                                        Entries.of(Map.of(
                                                "address", Values.text("192.0.2.1"),
                                                "user", Values.text("bob"),
                                                "port", Values.number(2200),
                                                "key", Values.text("/keys/gate"))),
                                        Entries.of(Map.of(
                                                "address", Values.text("10.0.0.1"),
                                                "user", Values.text("ann"),
                                                "port", Values.number(22)))))));
    }

    @Test
    void uses_the_configured_agent_when_the_key_file_is_missing() throws IOException {
        Files.writeString(directory.resolve("config"), """
                User ann
                IdentityAgent /run/agent
                IdentityFile %s
                """.formatted(directory.resolve("id")));
        Entries settings = Values.textEntries(Map.of("address", "web", "ssh_config", "config"));

        Entries before = driver.completed(settings, new LocalFiles(directory));
        Files.writeString(directory.resolve("id"), "a key");
        Entries after = driver.completed(settings, new LocalFiles(directory));

        assertThat(before.entries())
                .containsEntry("agent", Values.text("/run/agent"))
                .doesNotContainKey("key");
        assertThat(after.get("key")).isEqualTo(Values.text("~/id"));
    }

    @Test
    void defaults_port_and_user_without_an_ssh_config() {
        assertThat(driver.completed(Values.textEntries(Map.of("address", "a")), Beside.NOTHING))
                .isEqualTo(Entries.of(
                        Map.of("address", Values.text("a"), "port", Values.number(22), "user", Values.text("root"))));
    }

    @Test
    void reports_an_unsupported_directive_with_its_line() throws IOException {
        Path file = directory.resolve("config");
        Entries settings = Values.textEntries(Map.of("address", "web", "ssh_config", "config"));
        for (String invalid : List.of(
                "Match exec true\nUser ann",
                "Match host",
                "ProxyCommand nc %h %p",
                "ProxyCommand ssh -i k -W %h:%p b",
                "HostKeyAlias other",
                "Port none")) {
            Files.writeString(file, "Host other\n  User ann\nHost web\n  " + invalid + "\n");

            assertThatThrownBy(() -> driver.completed(settings, new LocalFiles(directory)))
                    .as(invalid)
                    .isInstanceOf(UserError.class)
                    .hasMessageStartingWith(file + ":4: ");
        }
        assertThatThrownBy(() ->
                        driver.completed(settings.with("ssh_config", Values.text("none")), new LocalFiles(directory)))
                .hasMessage("File " + directory.resolve("none") + " does not exist");
    }

    @Test
    void every_identity_file_that_exists_is_offered_and_then_the_agent_unless_identities_only() throws IOException {
        Files.createDirectory(directory.resolve(".ssh"));
        for (String name : List.of("one", "two.pub")) {
            Files.writeString(directory.resolve(".ssh").resolve(name), "a key");
        }
        Files.writeString(directory.resolve("config"), """
                IdentityFile ~/.ssh/missing
                IdentityFile ~/.ssh/one
                IdentityFile ~/.ssh/two
                CertificateFile ~/.ssh/missing-cert.pub
                Match user strict
                  IdentitiesOnly yes
                """.replace("\n", "\r\n"), StandardCharsets.UTF_16);
        Entries settings = Values.textEntries(Map.of("address", "web", "ssh_config", "~/config"));

        Entries completed = driver.completed(settings, new LocalFiles(directory));
        Credentials defaults = endpointOf(completed.entries()).credentials();
        Endpoint strict =
                endpointOf(driver.completed(settings.with("user", Values.text("strict")), new LocalFiles(directory))
                        .entries());

        assertThat(completed.get("key")).isEqualTo(Values.text("~/.ssh/one"));
        assertThat(defaults.keys()).extracting(key -> key.toFile().getName()).containsExactly("one", "two");
        assertThat(defaults.certificate()).isEmpty();
        assertThat(defaults.fallback()).isEqualTo(Credentials.Fallback.AGENT);
        assertThat(strict.credentials().fallback()).isEqualTo(Credentials.Fallback.NONE);
        assertThat(Endpoint.fromOutputs(strict.with(defaults).toOutputs())).contains(strict.with(defaults));
    }

    @Test
    void the_host_key_is_found_in_any_known_hosts_file_and_under_an_alias() throws IOException {
        Files.writeString(directory.resolve("first"), "@revoked * ssh-ed25519 BBBB\n");
        Files.writeString(
                directory.resolve("second"),
                "web ssh-ed25519 AAAA\nstolen,box ssh-ed25519 BBBB\nbox ssh-ed25519 CCCC\n");
        Files.writeString(
                directory.resolve("config"),
                "UserKnownHostsFile ~/first ~/second\nHost tunnel\nPort 2201\nHostKeyAlias box\n");

        assertThat(completeSettings("web").get("known_hosts")).isEqualTo(Values.text("~/second"));
        assertThat(completeSettings("stolen").get("known_hosts")).isEqualTo(Values.text("~/first"));
        assertThat(completeSettings("tunnel").get("host_key")).isEqualTo(Values.text("ssh-ed25519 CCCC"));
    }

    @Test
    void canonicalization_is_refused_only_where_it_needs_dns() throws IOException {
        Files.writeString(directory.resolve("config"), """
                CanonicalizeHostname yes
                CanonicalDomains example.org
                Host web
                  HostName 192.0.2.1
                Host 192.0.2.*
                  User ann
                """);

        assertThat(completeSettings("web").get("user")).isEqualTo(Values.text("ann"));
        assertThatThrownBy(() -> completeSettings("short")).hasMessageContaining("config:1: skep does not search");
    }

    private Entries completeSettings(String alias) {
        return driver.completed(
                Values.textEntries(Map.of("address", alias, "ssh_config", "config")), new LocalFiles(directory));
    }

    @Test
    void treats_a_forwarding_proxy_command_as_a_jump_host() throws IOException {
        Files.writeString(directory.resolve("config"), "Host web\nProxyCommand ssh -q -p 2200 -W %h:%p bob@gate\n");
        Entries settings = Values.textEntries(Map.of("address", "web", "ssh_config", "config"));

        Jump.Machine jump = (Jump.Machine)
                endpointOf(driver.completed(settings, new LocalFiles(directory)).entries())
                        .via()
                        .orElseThrow();

        assertThat(jump.endpoint())
                .extracting(Endpoint::user, Endpoint::address, Endpoint::port)
                .containsExactly("bob", "gate", 2200);
        assertThat(jump.endpoint().credentials().fallback()).isEqualTo(Credentials.Fallback.ALL);
    }

    @Test
    void rejects_an_address_with_a_port_or_user_and_suggests_the_settings() {
        Map.of(
                        "192.0.2.1:22", "address = \"192.0.2.1\", port = 22.",
                        "[::1]:2201", "address = \"::1\", port = 2201.",
                        "ssh://ann@web:2222", "address = \"web\", port = 2222, user = \"ann\".",
                        "192.0.2.1/24", "is not a host name or IP address.",
                        "", "is not a host name or IP address.")
                .forEach(
                        (address, advice) -> assertThat(driver.problems(Values.textEntries(Map.of("address", address))))
                                .singleElement()
                                .asString()
                                .endsWith(advice));
        for (String address :
                List.of("::1", "[::1]", "2001:db8::22", "fe80::1%eth0", "::ffff:192.0.2.1", "my_host.example")) {
            assertThat(driver.problems(Values.textEntries(Map.of("address", address))))
                    .isEmpty();
        }
    }

    private record LocalFiles(Path directory) implements Beside {
        @Override
        public SourceFile document(String path) throws IOException {
            throw new NoSuchFileException(path);
        }

        @Override
        public byte[] bytes(String path) throws IOException {
            return Files.readAllBytes(path(path));
        }

        @Override
        public Path path(String relativePath) {
            return directory.resolve(relativePath);
        }

        @Override
        public Map<String, String> environment() {
            return Map.of("HOME", directory.toString());
        }
    }

    private Endpoint endpointOf(Map<String, ? extends Value> settings) {
        return driver.find(site(settings), tag()).flatMap(Found::endpoint).orElseThrow();
    }

    @Test
    void only_the_address_forces_replacement() {
        TreeSet<String> replacing = new TreeSet<>();
        driver.settings().attributes().stream()
                .filter(Attribute::replaces)
                .map(Attribute::name)
                .forEach(replacing::add);
        assertThat(replacing).containsExactly("address");
    }
}

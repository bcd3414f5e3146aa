package io.skep.drivers.google;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.PowerControl;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.drivers.contract.CloudAccessChecks;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.contract.Sites;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.Jump;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the resources that make up a Compute Engine host, how they are updated, and how Google's errors are reported.
 */
class GoogleHostsTest {

    private static final Map<String, Value> DEFAULT_SETTINGS = Map.of(
            "project", Values.text("acme"),
            "zone", Values.text("europe-west1-b"),
            "machine_type", Values.text("e2-small"),
            "ssh_from", Values.texts(List.of("198.51.100.0/24")));

    @TempDir
    private Path directory;

    private final FakeCompute compute = new FakeCompute();
    private Sites sites;
    private GoogleDriver driver;

    @BeforeEach
    void setUp() {
        sites = new Sites(directory, "shop", "f81d4fae-7dec-11d0-a765-00a0c91e6bf6");
        driver = compute.driver();
    }

    @AfterEach
    void close() {
        compute.close();
    }

    private static Map<String, Value> settingsWith(Map<String, ? extends Value> overrides) {
        Map<String, Value> merged = new TreeMap<>(DEFAULT_SETTINGS);
        merged.putAll(overrides);
        return merged;
    }

    private Found create(String name, Map<String, Value> settings) throws Exception {
        return driver.create(sites.site(settings), sites.tag(name));
    }

    private JsonObject instance(String name) {
        return Objects.requireNonNull(compute.instances.byPath.get("zones/europe-west1-b/instances/shop-" + name));
    }

    private List<String> ruleKinds() {
        return compute.firewalls.byPath.keySet().stream()
                .map(path -> path.replaceFirst("global/firewalls/skep-shop-([a-z]+)-[0-9a-f]{10}", "$1"))
                .toList();
    }

    @Test
    void creates_rules_before_the_instance_and_then_removes_the_private_host_key() throws Exception {
        Found host = create("alpha", DEFAULT_SETTINGS);

        assertThat(compute.mutations)
                .containsExactly(
                        "POST global/firewalls",
                        "POST global/firewalls",
                        "POST global/firewalls",
                        "POST zones/europe-west1-b/instances",
                        "POST zones/europe-west1-b/instances/shop-alpha/setMetadata");
        assertThat(ruleKinds()).containsExactly("closed", "members", "ssh");
        assertThat(instance("alpha").toString())
                .doesNotContain("PRIVATE KEY", "startup-script")
                .contains("\"hostname\":\"alpha.shop.internal\"");
        Endpoint endpoint = host.endpoint().orElseThrow();
        assertThat(endpoint.user()).isEqualTo("skep");
        assertThat(endpoint.address()).startsWith("203.0.113.");
        assertThat(host.privateAddress())
                .hasValueSatisfying(address -> assertThat(address).startsWith("10.132."));
        assertThat(endpoint.trust())
                .isInstanceOfSatisfying(
                        HostTrust.PublicKey.class,
                        key -> assertThat(instance("alpha").toString()).contains(key.line()));
    }

    @Test
    void a_stopped_host_is_found_but_not_ready_and_is_started_by_create() throws Exception {
        Found host = create("alpha", DEFAULT_SETTINGS);
        for (String status : List.of("TERMINATED", "SUSPENDED")) {
            instance("alpha").addProperty("status", status);
            assertThat(driver.find(sites.site(DEFAULT_SETTINGS), sites.tag("alpha")))
                    .hasValueSatisfying(stopped -> {
                        assertThat(stopped.ready()).isFalse();
                        assertThat(stopped.endpoint()).isEmpty();
                    });
            assertThat(create("alpha", DEFAULT_SETTINGS)).isEqualTo(host);
        }
        assertThat(compute.mutations)
                .filteredOn(each -> each.matches(".*/(start|resume)"))
                .hasSize(2);
    }

    @Test
    void updates_ports_labels_and_metadata_in_place_and_keeps_external_changes() throws Exception {
        create(
                "alpha",
                settingsWith(Map.of(
                        "open_ports", Values.texts(List.of("80")),
                        "tags", Values.texts(List.of("old")),
                        "labels", Values.textEntries(Map.of("team", "blue", "stage", "test")),
                        "metadata", Values.textEntries(Map.of("colour", "blue", "shape", "round")))));
        instance("alpha").getAsJsonObject("labels").addProperty("billing", "theirs");
        instance("alpha").getAsJsonObject("tags").getAsJsonArray("items").add("theirs");

        Map<String, Value> changed = settingsWith(Map.of(
                "tags", Values.texts(List.of("new")),
                "labels", Values.textEntries(Map.of("team", "red")),
                "metadata", Values.textEntries(Map.of("colour", "red"))));
        Found host = create("alpha", changed);

        assertThat(host.ready()).isTrue();
        assertThat(ruleKinds()).containsExactly("closed", "members", "ssh");
        assertThat(instance("alpha").getAsJsonObject("labels").toString())
                .contains("\"team\":\"red\"", "\"billing\":\"theirs\"")
                .doesNotContain("stage");
        assertThat(instance("alpha").getAsJsonObject("tags").toString())
                .contains("\"new\"", "\"theirs\"")
                .doesNotContain("\"old\"", "-open-");
        assertThat(instance("alpha").getAsJsonObject("metadata").toString())
                .contains("\"red\"")
                .doesNotContain("round");
        int changes = compute.mutations.size();
        assertThat(create("alpha", changed)).isEqualTo(host);
        assertThat(compute.mutations).hasSize(changes);
    }

    @Test
    void restores_a_deleted_firewall_rule_and_replaces_a_lost_ssh_key() throws Exception {
        Found host = create("alpha", DEFAULT_SETTINGS);
        compute.firewalls.byPath.clear();
        assertThat(driver.find(sites.site(DEFAULT_SETTINGS), sites.tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", DEFAULT_SETTINGS)).isEqualTo(host);
        assertThat(ruleKinds()).containsExactly("closed", "members", "ssh");

        String before = instance("alpha").getAsJsonObject("metadata").toString();
        new LoginKey(sites.site(DEFAULT_SETTINGS), "google").remove();
        assertThat(driver.find(sites.site(DEFAULT_SETTINGS), sites.tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", DEFAULT_SETTINGS)).isEqualTo(host);
        assertThat(instance("alpha").getAsJsonObject("metadata").toString()).isNotEqualTo(before);
    }

    @Test
    void omits_the_deny_rule_on_request() throws Exception {
        Map<String, Value> settings = new TreeMap<>(DEFAULT_SETTINGS);
        settings.put("default_deny", Values.bool(false));
        create("alpha", settings);
        assertThat(ruleKinds()).containsExactly("members", "ssh");
        assertThat(driver.find(sites.site(settings), sites.tag("alpha")))
                .map(Found::ready)
                .contains(true);
    }

    @Test
    void concurrently_created_hosts_share_rules_and_leave_nothing_when_destroyed() throws Exception {
        runConcurrently(tag -> driver.create(sites.site(DEFAULT_SETTINGS), tag));
        assertThat(compute.instances.byPath).hasSize(12);
        assertThat(ruleKinds()).containsExactly("closed", "members", "ssh");
        runConcurrently(tag -> {
            driver.destroy(sites.site(DEFAULT_SETTINGS), tag);
            return tag;
        });
        assertThat(compute.objects()).isZero();
        assertThat(sites.dataDirectory()).isEmptyDirectory();
    }

    private interface HostAction {
        Object run(HostTag tag) throws Exception;
    }

    private void runConcurrently(HostAction action) throws Exception {
        List<Future<?>> futures = new ArrayList<>();
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < 12; number++) {
                HostTag tag = sites.tag("h" + number);
                futures.add(executor.submit(() -> action.run(tag)));
            }
        }
        for (Future<?> each : futures) {
            each.get();
        }
    }

    @Test
    void lists_hosts_and_their_settings_without_a_state() throws Exception {
        Map<String, Value> settings = settingsWith(Map.of("disk", Values.number(20L << 30), "spot", Values.bool(true)));
        Found host = create("alpha", settings);

        assertThat(driver.listHosts(sites.site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites.tag("alpha"));
            assertThat(tagged.host()).isEqualTo(host);
            assertThat(tagged.host().settings().entries()).isEqualTo(settings);
        });
    }

    @Test
    void detects_a_machine_type_changed_outside_skep() throws Exception {
        create("alpha", DEFAULT_SETTINGS);
        instance("alpha").addProperty("machineType", "https://www.googleapis.com/zones/z/machineTypes/e2-standard-8");
        assertThat(driver.find(sites.site(DEFAULT_SETTINGS), sites.tag("alpha")))
                .map(host -> host.settings().get("machine_type"))
                .contains(Values.text("e2-standard-8"));
    }

    @Test
    void reaches_a_private_host_through_a_jump_host() throws Exception {
        Found host =
                create("beta", settingsWith(Map.of("private_only", Values.bool(true), "via", Values.text("gate"))));
        Endpoint endpoint = host.endpoint().orElseThrow();
        assertThat(endpoint.address()).startsWith("10.132.");
        assertThat(endpoint.via()).contains(new Jump.OfTopology("host.gate"));
        assertThat(host.privateAddress()).isEmpty();
        // The jump host connects from its private address, which ssh_from does not cover.
        assertThat(compute.firewalls.byPath.toString()).contains("\"ports\":[\"22\",\"2377\",\"7946\"]");
        for (JsonElement each : instance("beta").getAsJsonArray("networkInterfaces")) {
            assertThat(each.getAsJsonObject().has("accessConfigs")).isFalse();
        }
    }

    @Test
    void retries_rate_limit_and_backend_errors() throws Exception {
        compute.queuedErrors.add(
                new FakeComputeException(429, "rateLimitExceeded", "Quota exceeded for quota metric 'Queries'"));
        compute.queuedErrors.add(new FakeComputeException(503, "backendError", "Backend Error"));
        compute.queuedErrors.add(new FakeComputeException(403, "rateLimitExceeded", "Rate Limit Exceeded"));
        assertThat(create("alpha", DEFAULT_SETTINGS).ready()).isTrue();
        assertThat(compute.queuedErrors).isEmpty();
        assertThat(sites.lines)
                .filteredOn(line -> line.matches("Waiting 5\\ds for the rate limit.*"))
                .hasSize(2);
    }

    @Test
    void reports_api_errors_with_advice() throws Exception {
        compute.queuedErrors.add(
                new FakeComputeException(403, "accessNotConfigured", "Compute Engine API has not been used in acme."));
        assertThatThrownBy(() -> driver.find(sites.site(DEFAULT_SETTINGS), sites.tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessage(
                        "Listing the instances of project acme failed: Compute Engine API has not been used in acme."
                                + " Run `gcloud services enable compute.googleapis.com --project acme`.");

        assertThatThrownBy(() -> driver.find(
                        sites.site(settingsWith(Map.of("project", Values.text("other")))), sites.tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("'projects/other/aggregated/instances' was not found");

        create("alpha", settingsWith(Map.of("external_address", Values.text("192.0.2.9"))));
        assertThatThrownBy(() -> create("beta", settingsWith(Map.of("external_address", Values.text("192.0.2.9")))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("Creating instance shop-beta in europe-west1-b failed: ")
                .hasMessageContaining("'192.0.2.9' is already in use")
                .hasMessageNotContaining("PRIVATE");
    }

    @ParameterizedTest
    @CsvSource({
        "QUOTA_EXCEEDED, europe-west1, \"Quotas\" page of project acme",
        "ZONE_RESOURCE_POOL_EXHAUSTED, europe-west1-b, other zones",
    })
    void a_quota_or_capacity_failure_leaves_no_resources_behind(String errorCode, String location, String advice)
            throws Exception {
        create("alpha", DEFAULT_SETTINGS);
        int objects = compute.objects();
        compute.operations.nextFailure = new String[] {errorCode, "Limit: 8.0."};
        assertThatThrownBy(() -> create("beta", DEFAULT_SETTINGS))
                .hasMessage("No e2-small is available in " + location + " (" + errorCode + ")")
                .isInstanceOfSatisfying(CapacityException.class, e -> {
                    assertThat(e.shortage().message()).isEqualTo("Limit: 8.0.");
                    assertThat(e.shortage().advice()).contains(advice);
                });
        assertThat(compute.objects()).isEqualTo(objects);
        assertThat(create("beta", DEFAULT_SETTINGS).ready()).isTrue();
    }

    @Test
    void manages_a_machine_that_docker_machine_created() throws Exception {
        Site site = sites.site(DEFAULT_SETTINGS);
        compute.addForeignMachine("europe-west1-b", "old");
        assertThat(driver.findExternal(site, "old"))
                .contains(new ExternalHosts.ExternalHost(
                        ExternalHosts.Status.RUNNING, Optional.of("192.0.2.99"), Optional.of("10.132.0.99")));
        driver.setExternalPower(site, "old", PowerControl.Power.KILLED);
        assertThat(driver.findExternal(site, "old").orElseThrow().status()).isEqualTo(ExternalHosts.Status.STOPPED);
        driver.setExternalPower(site, "old", PowerControl.Power.ON);
        assertThat(driver.findExternal(site, "old").orElseThrow().status()).isEqualTo(ExternalHosts.Status.RUNNING);
        driver.destroyExternal(site, "old", Optional.empty());
        assertThat(driver.findExternal(site, "old")).isEmpty();
        assertThat(compute.instances.retainedDisks).isEmpty();
        driver.destroyExternal(site, "old", Optional.empty());
    }

    @Test
    void resolves_the_name_of_a_reserved_address() throws Exception {
        Found host = create("alpha", settingsWith(Map.of("external_address", Values.text("front"))));
        assertThat(host.endpoint().orElseThrow().address()).isEqualTo("192.0.2.44");
    }

    @Test
    void accepts_the_largest_valid_settings_and_warns_if_user_data_fails() throws Exception {
        List<String> names =
                IntStream.range(0, 61).mapToObj(number -> "n" + number).toList();
        Map<String, Value> settings = settingsWith(Map.of(
                "open_ports", Values.texts(List.of("80")),
                "engine_from", Values.texts(List.of("198.51.100.0/24")),
                "tags", Values.texts(names.subList(0, 59)),
                "labels", Values.textEntries(names.stream().collect(Collectors.toMap(name -> name, name -> name))),
                "metadata", Values.textEntries(Map.of("large", "x".repeat(240 * 1024 - 5))),
                "user_data", Values.text("#!" + "x".repeat(180 * 1024 - 2))));
        assertThat(driver.problems(Value.Entries.of(settings))).isEmpty();
        compute.setGuestAttribute("shop-alpha", "user-data-exit-code", "3");

        assertThat(create("alpha", settings).ready()).isTrue();
        assertThat(sites.lines).anyMatch(line -> line.contains("user_data failed with exit code 3"));
    }

    @Test
    void the_mock_runs_its_machines_on_guests() throws Exception {
        Map<String, String> scripts = new ConcurrentHashMap<>();
        compute.runMachinesOn(new MockCloud.Guests() {
            @Override
            public Addresses boot(String name, byte[] firstBoot) {
                scripts.put(name, new String(firstBoot, StandardCharsets.UTF_8));
                compute.setGuestAttribute(
                        name,
                        "host-key",
                        Objects.requireNonNull(compute.metadata(name).get(InstanceMetadata.HOST_KEY)));
                return new Addresses("192.0.2.1", "10.0.0.1");
            }

            @Override
            public void remove(String name) {
                scripts.remove(name);
            }
        });

        Found host = create("alpha", DEFAULT_SETTINGS);
        assertThat(host.endpoint().orElseThrow().address()).isEqualTo("192.0.2.1");
        assertThat(host.privateAddress()).contains("10.0.0.1");
        assertThat(scripts.get("shop-alpha")).startsWith("#!/bin/sh");
        driver.destroy(sites.site(DEFAULT_SETTINGS), sites.tag("alpha"));
        assertThat(scripts).isEmpty();
    }

    @Test
    void sends_non_ascii_text_unchanged() throws Exception {
        String script = "#!/bin/sh\necho 'ü €'\n";
        create("alpha", settingsWith(Map.of("metadata", Values.textEntries(Map.of("note", "ü €")))));
        assertThat(instance("alpha").toString()).contains("ü €");
        assertThat(StartupScript.render("skep", SshKey.generate("alpha"), script))
                .contains(Base64.getEncoder().encodeToString(script.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void reaches_a_host_through_a_jump_host_on_another_port() throws Exception {
        CloudAccessChecks checks = new CloudAccessChecks(driver, sites, DEFAULT_SETTINGS);
        checks.assertJumpHostAndPortChangeInPlace();

        assertThat(ruleKinds()).containsExactly("closed", "members", "ssh");
        String members = compute.firewalls.byPath.keySet().stream()
                .filter(path -> path.contains("members"))
                .map(ComputeApi::lastSegment)
                .findFirst()
                .orElseThrow();
        assertThat(compute.firewalls.byPath.values())
                .map(Object::toString)
                .filteredOn(rule -> rule.contains("\"2222\""))
                .singleElement()
                .asString()
                .contains("\"sourceTags\":[\"" + members + "\"]")
                .doesNotContain("sourceRanges");
        assertThat(driver.problems(Entries.of(checks.behindGate()).with("via", Values.text("gate"))))
                .singleElement()
                .asString()
                .startsWith("via is short for");
    }
}

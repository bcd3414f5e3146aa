package io.skep.drivers.openstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.contract.CloudAccessChecks;
import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.drivers.support.HostLabels;
import io.skep.drivers.support.Waiting;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Runs the driver contract and additional tests against an in-process mock that enforces the published OpenStack API
 * references.
 */
@Tag("long")
class OpenStackDriverTest extends PoweredContract {

    private final FakeOpenStack cloud = new FakeOpenStack();
    private final Waiting timing = new Waiting(cloud.faults.time, cloud.faults.time);

    OpenStackDriverTest() throws IOException {}

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Override
    protected Driver driver() {
        return new OpenStackDriver(cloud.environment(), timing, _ -> JdkHttpTransport.forCloud(Optional.empty()));
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return new OpenStackDriver(cloud.environment(), timing, _ -> new DyingTransport(mutations));
    }

    @Override
    protected int objects() {
        return cloud.objects();
    }

    @Override
    protected Optional<CloudFaults> faults() {
        return Optional.of(cloud.faults);
    }

    @Override
    protected Object foreign(HostTag tag) {
        cloud.nova.servers.put(
                "other",
                new TreeMap<>(Map.of(
                        "id",
                        "other",
                        "name",
                        HostLabels.machineName(tag),
                        "status",
                        "ACTIVE",
                        "metadata",
                        Map.of("made-by", "hand"))));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return String.valueOf(cloud.nova.servers.get("other"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "image", Values.text("debian-13*"),
                "floating_pool", Values.text("world"),
                "ssh_from", Values.texts(List.of("198.51.100.7/32")));
    }

    private Found create(String name, Map<String, ? extends Value> overrides) throws Exception {
        return driver().create(sites().site(settingsWith(overrides)), sites().tag(name));
    }

    private Map<String, Value> settingsWith(Map<String, ? extends Value> overrides) {
        TreeMap<String, Value> merged = new TreeMap<>(settings());
        merged.putAll(overrides);
        return merged;
    }

    private List<String> mutatingRequests() {
        return cloud.requestLines.stream()
                .filter(line -> !line.startsWith("GET"))
                .toList();
    }

    private List<String> inboundRules() {
        return cloud.neutron.all("security_group_rule").stream()
                .map(rule -> rule.get("port_range_min") + "/" + rule.get("protocol") + " "
                        + rule.getOrDefault("remote_ip_prefix", "members"))
                .sorted()
                .toList();
    }

    @Test
    void creates_resources_in_order_and_knows_the_host_key_in_advance() throws Exception {
        Found host = create("alpha", Map.of());

        assertThat(mutatingRequests().stream().distinct())
                .containsExactly(
                        "POST /security-groups",
                        "POST /security-group-rules",
                        "POST /ports",
                        "POST /floatingips",
                        "POST /servers");
        JsonNode request = cloud.nova.createRequests.getFirst();
        assertThat(request.path("imageRef").asString()).isEqualTo("i2");
        assertThat(request.path("flavorRef").asString()).isEqualTo("2");
        String userData =
                new String(Base64.getDecoder().decode(request.path("user_data").asString()), StandardCharsets.UTF_8);
        Endpoint endpoint = host.endpoint().orElseThrow();
        String hostKey =
                request.path("metadata").path(OpenStackMetadata.HOST_KEY).asString();
        assertThat(userData).contains(hostKey, "name: skep");
        assertThat(endpoint.trust()).isEqualTo(new HostTrust.PublicKey(hostKey));
        assertThat(endpoint.address()).startsWith("203.0.113.");
        assertThat(host.privateAddress())
                .hasValueSatisfying(address -> assertThat(address).startsWith("10.0.0."));
    }

    @Test
    void rejects_ports_out_of_range_and_reversed_ranges() {
        Entries settings = Entries.NONE
                .with("ssh_from", Values.texts(List.of("192.0.2.0/24")))
                .with(
                        "open_ports",
                        Values.texts(List.of("70000", "90-80", "1-65536/udp", "0", "80-80", "1-65535/udp")));

        assertThat(driver().problems(settings))
                .map(problem -> problem.split("\"", 3)[1])
                .containsExactly("70000", "90-80", "1-65536/udp", "0");
    }

    @Test
    void allows_swarm_traffic_among_hosts_and_ssh_only_from_configured_ranges() throws Exception {
        create("alpha", Map.of());
        create(
                "beta",
                Map.of("ssh_from", Values.texts(List.of("192.0.2.0/24")), "open_ports", Values.texts(List.of("443"))));
        assertThat(inboundRules())
                .containsExactly(
                        "22/tcp 192.0.2.0/24",
                        "22/tcp 198.51.100.7/32",
                        "2377/tcp members",
                        "443/tcp 0.0.0.0/0",
                        "4789/udp members",
                        "7946/tcp members",
                        "7946/udp members");

        driver().destroy(sites().site(settings()), sites().tag("beta"));
        assertThat(inboundRules())
                .doesNotContain("22/tcp 192.0.2.0/24", "443/tcp 0.0.0.0/0")
                .hasSize(5);
    }

    @Test
    void changing_ssh_from_revokes_the_old_range_and_keeps_the_host() throws Exception {
        Found host = create("alpha", Map.of());
        assertThat(create("alpha", Map.of("ssh_from", Values.texts(List.of("192.0.2.0/24"))))
                        .id())
                .isEqualTo(host.id());
        assertThat(inboundRules()).contains("22/tcp 192.0.2.0/24").doesNotContain("22/tcp 198.51.100.7/32");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST /security-groups",
                "POST /ports",
                "POST /floatingips",
                "POST /servers",
                "POST /security-group-rules"
            })
    void a_lost_response_at_any_point_causes_no_duplicate(String requestLine) throws Exception {
        create("alpha", Map.of());
        int objects = objects();
        driver().destroy(sites().site(settings()), sites().tag("alpha"));

        cloud.dropResponseTo = requestLine;
        try {
            create("alpha", Map.of());
        } catch (RemoteException e) {
            assertThat(e.retryable()).isTrue();
        }
        assertThat(cloud.dropResponseTo).isEmpty();
        assertThat(create("alpha", Map.of()).ready()).isTrue();
        assertThat(objects()).isEqualTo(objects);
        assertThat(cloud.nova.createRequests).hasSize(2);
    }

    @Test
    void renews_an_expired_token_once() throws Exception {
        Driver driver = driver();
        driver.create(sites().site(settings()), sites().tag("alpha"));
        cloud.keystone.tokens.clear();
        assertThat(driver.find(sites().site(settings()), sites().tag("alpha"))).isPresent();
        assertThat(cloud.keystone.logins).isEqualTo(2);
    }

    @Test
    void authenticates_with_an_application_credential() throws Exception {
        Map<String, String> environment = Map.of(
                "OS_AUTH_URL", cloud.url(),
                "OS_APPLICATION_CREDENTIAL_ID", "app1",
                "OS_APPLICATION_CREDENTIAL_SECRET", "app-secret",
                "OS_REGION_NAME", "north");
        Driver driver = new OpenStackDriver(environment, timing, _ -> JdkHttpTransport.forCloud(Optional.empty()));
        assertThat(driver.find(sites().site(settings()), sites().tag("alpha"))).isEmpty();
        assertThat(cloud.keystone.logins).isEqualTo(1);
    }

    @Test
    void reads_the_cloud_from_clouds_yaml_and_the_password_from_secure_yaml(@TempDir Path home) throws Exception {
        Path config = Files.createDirectories(home.resolve(".config/openstack"));
        Files.writeString(
                config.resolve("clouds.yaml"), """
                clouds:
                  hive:
                    region_name: north
                    identity_api_version: 3
                    verify: true
                    networks:
                    auth:
                      auth_url: %s
                      username: ada
                      project_name: bees
                      user_domain_name: people
                      project_domain_id: default
                """.formatted(cloud.environment().get("OS_AUTH_URL")));
        Path secure = Files.writeString(
                config.resolve("secure.yaml"), "clouds: { hive: { auth: { password: s3cret-word } } }");
        Map<String, String> environment = new TreeMap<>(Map.of("HOME", home.toString(), "OS_CLOUD", "hive"));
        Driver driver = new OpenStackDriver(environment, timing, _ -> JdkHttpTransport.forCloud(Optional.empty()));

        assertThat(driver.create(sites().site(settings()), sites().tag("alpha")).ready())
                .isTrue();

        environment.put("OS_CLOUD", "other");
        assertThatThrownBy(() -> driver.listHosts(sites().site(settings())))
                .hasMessageContaining("no clouds.yaml defines that cloud");
        Files.writeString(secure, "password: s3cret-word: x");
        assertThatThrownBy(() -> driver.listHosts(sites().site(settings())))
                .hasMessage(secure + ":1:22: invalid YAML.");
    }

    @Test
    void reports_a_wrong_password_without_printing_it() {
        Map<String, String> environment = new TreeMap<>(cloud.environment());
        environment.put("OS_PASSWORD", "wrong-word");
        Driver driver = new OpenStackDriver(environment, timing, _ -> JdkHttpTransport.forCloud(Optional.empty()));
        assertThatThrownBy(() -> driver.find(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("rejected the credentials")
                .hasMessageNotContaining("wrong-word");
    }

    @Test
    void reports_an_exhausted_quota_and_destroys_the_leftovers() throws Exception {
        cloud.faults.exhaustQuota();
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .hasMessage("No tiny is available in north (Quota exceeded)")
                .isInstanceOfSatisfying(CapacityException.class, e -> {
                    assertThat(e.shortage().message()).startsWith("Quota exceeded for instances");
                    assertThat(e.shortage().advice()).contains("larger quota");
                });
        assertThat(driver().leftovers(sites().site(settings()), sites().tag("alpha")))
                .contains("its floating IP");
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void reports_a_failed_build_and_recreates_the_server() throws Exception {
        cloud.nova.fault = "Block Device Mapping is Invalid.";
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isNotInstanceOf(CapacityException.class)
                .hasMessageContaining("has failed: Block Device Mapping is Invalid.");
        cloud.nova.fault = "";
        assertThat(create("alpha", Map.of()).ready()).isTrue();
        assertThat(cloud.nova.servers).hasSize(1);
    }

    @Test
    void reports_a_capacity_shortage_and_retries_on_the_next_create() throws Exception {
        cloud.nova.fault = "No valid host was found. There are not enough hosts available.";
        assertThatThrownBy(() -> create("alpha", Map.of("zone", Values.text("north-2"))))
                .hasMessage("No tiny is available in north-2 (No valid host was found)")
                .isInstanceOfSatisfying(CapacityException.class, e -> {
                    assertThat(e.shortage().message()).endsWith("not enough hosts available.");
                    assertThat(e.shortage().advice()).contains("another zone or flavor");
                });
        cloud.nova.fault = "";
        assertThat(create("alpha", Map.of()).ready()).isTrue();
        assertThat(cloud.nova.servers).hasSize(1);
    }

    @Test
    void reports_an_exhausted_floating_ip_quota_with_the_neutron_code() {
        cloud.neutron.exhaustedKind = "floatingip";
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(CapacityException.class)
                .hasMessage("No floating IP is available in north (OverQuota)");
    }

    @Test
    void a_stopped_server_is_not_ready_until_create_starts_it() throws Exception {
        Found host = create("alpha", Map.of());
        cloud.nova.server(host.id()).put("status", "SHUTOFF");
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create("alpha", Map.of())).isEqualTo(host);
    }

    @Test
    void finds_a_renamed_server() throws Exception {
        Found host = create("alpha", Map.of());
        cloud.nova.server(host.id()).put("name", "pet");

        assertThat(create("alpha", Map.of())).isEqualTo(host);
        assertThat(driver().listHosts(sites().site(settings()))).hasSize(1);
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void concurrent_hosts_share_their_groups_and_leave_nothing_behind() throws Exception {
        Driver sharedDriver = driver();
        List<Future<?>> futures = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < 8; number++) {
                HostTag tag = sites().tag("h" + number);
                futures.add(threads.submit(() -> sharedDriver.create(sites().site(settings()), tag)));
            }
        }
        for (Future<?> future : futures) {
            future.get();
        }
        assertThat(cloud.neutron.all("security_group")).hasSize(2);
        assertThat(sharedDriver.listHosts(sites().site(Map.of()))).hasSize(8);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 0; number < 8; number++) {
                HostTag tag = sites().tag("h" + number);
                futures.set(number, threads.submit(() -> {
                    sharedDriver.destroy(sites().site(settings()), tag);
                    return tag;
                }));
            }
        }
        for (Future<?> future : futures) {
            future.get();
        }
        assertThat(objects()).isZero();
        assertThat(sites().dataDirectory()).isEmptyDirectory();
    }

    @Test
    void recovers_the_configured_settings_without_a_state() throws Exception {
        create("alpha", Map.of("cpus", Values.number(2), "config_drive", Values.bool(true)));
        assertThat(driver().listHosts(sites().site(Map.of()))).singleElement().satisfies(tagged -> {
            assertThat(tagged.tag()).isEqualTo(sites().tag("alpha"));
            assertThat(tagged.host().settings().entries())
                    .containsEntry("image", Values.text("debian-13*"))
                    .containsEntry("cpus", Values.number(2))
                    .containsEntry("config_drive", Values.bool(true));
        });
    }

    @Test
    void a_missing_ssh_key_error_includes_the_replace_command() throws Exception {
        create("alpha", Map.of());
        new LoginKey(sites().site(Map.of()), "openstack-127.0.0.1-north").remove();
        assertThatThrownBy(() -> create("alpha", Map.of()))
                .isInstanceOf(UserError.class)
                .satisfies(failure ->
                        assertThat(NextStep.of(failure)).asString().contains("skep apply -replace='host.alpha'"));
    }

    @Test
    void an_unknown_image_error_lists_the_available_images() {
        assertThatThrownBy(() -> create("alpha", Map.of("image", Values.text("gentoo"))))
                .isInstanceOf(UserError.class)
                .hasMessage(
                        "The OpenStack cloud has no image \"gentoo\". Available: debian-13-a, debian-13-b, windows.");
    }

    @Test
    void rejects_settings_without_ssh_access_or_with_an_invalid_port() {
        assertThat(driver().problems(Entries.of(Map.of("image", Values.text("debian")))))
                .singleElement()
                .asString()
                .contains("ssh_from");
        assertThat(driver().problems(Entries.of(settingsWith(Map.of("open_ports", Values.texts(List.of("http")))))))
                .hasSize(1);
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        new ExampleRunner("openstack", folder, cloud.environment())
                .run(text -> text.replace("\"public\"", "\"world\""), this::objects);
    }

    @Test
    void reaches_a_host_through_a_jump_host_on_another_port() throws Exception {
        new CloudAccessChecks(driver(), sites(), settings()).assertJumpHostAndPortChangeInPlace();
        assertThat(inboundRules()).contains("2222/tcp members").allMatch(rule -> rule.endsWith("members"));
    }
}

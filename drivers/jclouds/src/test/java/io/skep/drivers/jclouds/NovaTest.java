package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.contract.CloudAccessChecks;
import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.DriverContract;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.contract.PendingSites;
import io.skep.drivers.contract.SimulatedTime;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs the driver contract through jclouds' full OpenStack implementation, against a mock HTTP server. */
class NovaTest extends DriverContract {
    private final FakeNovaServer nova = new FakeNovaServer();
    private final SimulatedTime time = nova.faults.time;
    private final NodeService nodes = ComputeServiceNodes.open(
            JcloudsProvider.OPENSTACK, Optional.empty(), nova.environment(), new JcloudsPacing(time, time));

    NovaTest() throws IOException {}

    @AfterEach
    void close() {
        nova.close();
    }

    @Override
    protected Driver driver() {
        return new JcloudsDriver(nova.environment(), time, time, (_, _, _) -> nodes);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return new JcloudsDriver(
                nova.environment(),
                time,
                time,
                (_, _, _) -> new CrashingNodeService(nodes, new AtomicInteger(mutations)));
    }

    @Override
    protected Optional<CloudFaults> faults() {
        return Optional.of(nova.faults);
    }

    @Override
    protected int objects() {
        return nova.objects();
    }

    @Override
    protected Object foreign(HostTag tag) {
        nova.add(HostLabels.machineName(tag));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return nova.servers.toString();
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "provider",
                Values.text("openstack-nova"),
                "image",
                Values.text("Debian*"),
                "cpus",
                Values.number(2),
                "security_groups",
                Values.texts(List.of("swarm")));
    }

    private Found create() throws Exception {
        return driver().create(sites().site(settings()), sites().tag("alpha"));
    }

    @Test
    void the_default_hardware_has_a_disk() throws Exception {
        Map<String, Value> smallest = new TreeMap<>(settings());
        smallest.remove("cpus");

        driver().create(sites().site(smallest), sites().tag("alpha"));

        assertThat(nova.createRequests.getFirst().path("flavorRef").asString()).isEqualTo("1");
    }

    @Test
    void starts_a_paused_server_and_waits_for_one_that_is_starting() throws Exception {
        Found host = create();
        ObjectNode server = Objects.requireNonNull(nova.servers.get("s1"));

        server.put("status", "PAUSED");
        assertThat(create()).isEqualTo(host);

        server.put("status", "SHUTOFF").put(FakeNovaServer.TASK, "powering-on");
        assertThat(create()).isEqualTo(host);
    }

    @Test
    void takes_the_projects_domain_by_its_id() {
        Map<String, String> environment = new TreeMap<>(nova.environment());
        environment.put("OS_PROJECT_DOMAIN_ID", "d7");

        assertThat(JcloudsProvider.OPENSTACK.properties(environment))
                .containsEntry("jclouds.keystone.project-domain-id", "d7")
                .doesNotContainKey("jclouds.keystone.project-domain-name");
    }

    @Test
    void requests_a_server_with_the_configured_settings() throws Exception {
        create();

        JsonNode request = nova.createRequests.getFirst();
        assertThat(request.path("flavorRef").asString()).isEqualTo("2");
        assertThat(request.at("/security_groups/0/name").asString()).isEqualTo("swarm");
        assertThat(request.path("user_data").asString())
                .asBase64Decoded()
                .asString()
                .startsWith("#cloud-config\nhostname: alpha");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 504})
    void a_lost_response_creates_no_duplicate_server(int status) throws Exception {
        nova.lostResponses.add(status);

        assertThat(create().ready()).isTrue();
        assertThat(nova.createRequests).hasSize(1);
    }

    @Test
    void create_starts_a_server_that_was_shut_off() throws Exception {
        Found host = create();
        nova.servers.values().forEach(server -> server.put("status", "SHUTOFF"));

        assertThat(create()).isEqualTo(host);
    }

    private Site siteWith(String setting, Value value) {
        Map<String, Value> settings = new TreeMap<>(settings());
        settings.put(setting, value);
        return sites().site(settings);
    }

    @Test
    void uses_the_named_hardware_and_not_one_of_the_same_size() throws Exception {
        driver().create(siteWith("hardware", Values.text("large")), sites().tag("alpha"));
        driver().create(siteWith("hardware", Values.text("large-gpu")), sites().tag("beta"));

        assertThat(nova.createRequests)
                .map(request -> request.path("flavorRef").asString())
                .containsExactly("2", "3");
    }

    @Test
    void removes_the_duplicate_of_a_server_that_was_listed_very_late() throws Exception {
        nova.faults.lagReads(8);
        nova.faults.loseResponseTo(1);
        assertThatThrownBy(this::create).isInstanceOf(RemoteException.class).hasMessageContaining("did not respond");
        nova.faults.lagReads(0);

        assertThat(create().ready()).isTrue();
        assertThat(nova.createRequests).hasSize(2);
        assertThat(objects()).isOne();
    }

    @Test
    void names_the_project_without_writing() throws Exception {
        CloudAccount account = new CloudAccount(
                "OpenStack project bees at " + nova.environment().get("OS_AUTH_URL"), List.of());

        assertThat(driver().checkAccount(siteWith("region", Values.text("north"))))
                .contains(account);
        assertThat(driver().checkAccount(sites().site(Map.of("provider", Values.text("openstack-nova")))))
                .contains(account);
        assertThat(nova.requestLines).isNotEmpty().allMatch(line -> line.startsWith("GET") || line.endsWith("/tokens"));
    }

    @ParameterizedTest
    @CsvSource({"region,nort,north", "image,Debian 12,Debian 13", "hardware,smal,small"})
    void suggests_a_value_for_a_misspelled_setting(String setting, String wrong, String right) {
        assertThatThrownBy(() -> driver().checkAccount(siteWith(setting, Values.text(wrong))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(setting, "Did you mean \"" + right + "\"?");
    }

    @ParameterizedTest
    @CsvSource({"image,openstack_images_image_v2", "hardware,openstack_compute_flavor_v2"})
    void what_the_same_apply_creates_need_not_exist(String setting, String type) throws Exception {
        assertThat(driver().checkAccount(PendingSites.creating(siteWith(setting, Values.text("new")), type, "new")))
                .isPresent();
    }

    @Test
    void refuses_a_size_that_the_cloud_does_not_have() {
        assertThatThrownBy(() -> driver().checkAccount(siteWith("cpus", Values.number(64))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("no machine with 64 CPUs");
    }

    @Test
    void tries_a_wrong_password_only_once() {
        Map<String, String> environment = new TreeMap<>(nova.environment());
        environment.put("OS_PASSWORD", "wrong");

        assertThatThrownBy(() -> new JcloudsDriver(environment).checkAccount(sites().site(settings())))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("rejected the credentials", "OS_PASSWORD");
        assertThat(nova.requestLines).containsExactly("POST /v3/auth/tokens");
    }

    @Test
    void the_check_is_unavailable_without_credentials() {
        assertThatThrownBy(() -> new JcloudsDriver(Map.of()).checkAccount(sites().site(settings())))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("OS_USERNAME and OS_PASSWORD");
    }

    @Test
    void the_mock_runs_servers_as_guests() throws Exception {
        Map<String, byte[]> running = new ConcurrentHashMap<>();
        nova.runMachinesOn(new MockCloud.Guests() {
            @Override
            public Addresses boot(String name, byte[] firstBoot) {
                running.put(name, firstBoot);
                return new Addresses("192.0.2.9", "10.1.0.9");
            }

            @Override
            public void remove(String name) {
                running.remove(name);
            }
        });

        Found host = create();
        assertThat(host.endpoint().orElseThrow().address()).isEqualTo("192.0.2.9");
        assertThat(host.privateAddress()).contains("10.1.0.9");
        assertThat(running.get(HostLabels.machineName(sites().tag("alpha"))))
                .asString()
                .contains("#cloud-config");
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(running).isEmpty();
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        new ExampleRunner("jclouds", folder, nova.environment())
                .run(text -> text.replace("\"cloudstack\"", "\"openstack-nova\""), this::objects);
    }

    @Test
    void reaches_a_host_through_a_jump_host_on_another_port() throws Exception {
        new CloudAccessChecks(driver(), sites(), settings()).assertJumpHostAndPortChangeInPlace();
        assertThat(driver().problems(Entries.of(settings()).with("public_address", Values.bool(false))))
                .singleElement()
                .asString()
                .contains("only with provider cloudstack");
    }
}

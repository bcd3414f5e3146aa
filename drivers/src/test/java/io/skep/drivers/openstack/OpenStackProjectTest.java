package io.skep.drivers.openstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.Found;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.contract.PendingSites;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.openstack.OpenStackMetadata.OpenPorts;
import io.skep.drivers.support.CloudPorts;
import io.skep.drivers.support.Waiting;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the account check, Nova's limits, guests, and servers that another tool created. */
@Tag("long")
class OpenStackProjectTest {
    private static final MockCloud.Guests.Addresses ADDRESSES = new MockCloud.Guests.Addresses("192.0.2.9", "10.1.0.9");
    private final FakeOpenStack cloud = new FakeOpenStack();
    private final OpenStackDriver driver = new OpenStackDriver(
            cloud.environment(),
            new Waiting(cloud.faults.time, cloud.faults.time),
            _ -> JdkHttpTransport.forCloud(Optional.empty()));
    private final Sites sites;

    OpenStackProjectTest(@TempDir Path folder) throws IOException {
        sites = new Sites(folder, "hive", "one");
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    private Site site(Map<String, ? extends Value> overrides) {
        Map<String, Value> settings = new TreeMap<>(Map.of(
                "image",
                Values.text("debian-13*"),
                "floating_pool",
                Values.text("world"),
                "ssh_from",
                Values.texts(List.of("198.51.100.7/32"))));
        settings.putAll(overrides);
        return sites.site(settings);
    }

    @Test
    void names_the_project_without_writing() throws Exception {
        assertThat(driver.checkAccount(site(Map.of("zone", Values.text("north-1")))))
                .contains(new CloudAccount("OpenStack project bees (p1) at " + cloud.url(), List.of()));
        assertThat(driver.checkAccount(sites.site(Map.of()))).isPresent();
        assertThat(cloud.requestLines).isNotEmpty().allMatch(line -> line.startsWith("GET"));
    }

    @ParameterizedTest
    @CsvSource({
        "region,nort,north",
        "zone,north1,north-1",
        "flavor,smal,small",
        "image,window,windows",
        "network,iner,inner",
        "floating_pool,word,world"
    })
    void suggests_a_value_for_a_misspelled_setting(String setting, String wrong, String right) {
        assertThatThrownBy(() -> driver.checkAccount(site(Map.of(setting, Values.text(wrong)))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("no " + setting, "Did you mean \"" + right + "\"?");
    }

    @Test
    void the_flavor_must_fit_the_image() throws Exception {
        assertThatThrownBy(() -> driver.checkAccount(
                        site(Map.of("image", Values.text("windows"), "flavor", Values.text("tiny")))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("needs 2048 MiB");
        driver.create(site(Map.of("image", Values.text("windows"))), sites.tag("alpha"));
        assertThat(cloud.nova.createRequests.getFirst().path("flavorRef").asString())
                .isEqualTo("3");
    }

    @ParameterizedTest
    @CsvSource({
        "image,openstack_images_image_v2",
        "flavor,openstack_compute_flavor_v2",
        "network,openstack_networking_network_v2",
        "floating_pool,openstack_networking_network_v2",
        "security_groups,openstack_networking_secgroup_v2"
    })
    void what_the_same_apply_creates_need_not_exist(String setting, String type) throws Exception {
        Site site = site(Map.of(setting, setting.endsWith("s") ? Values.texts(List.of("new")) : Values.text("new")));

        assertThatThrownBy(() -> driver.checkAccount(PendingSites.creating(site, type, "other")))
                .isInstanceOf(UserError.class);
        assertThat(driver.checkAccount(PendingSites.creating(site, type, "new")))
                .isPresent();
    }

    @Test
    void a_forbidden_read_that_creation_makes_too_is_a_denial() throws Exception {
        cloud.forbidden = "GET /images/detail";

        assertThat(driver.checkAccount(site(Map.of())).orElseThrow().denials()).hasSize(1);
        assertThatThrownBy(() -> driver.create(site(Map.of()), sites.tag("alpha")))
                .hasMessageContaining("denied");
    }

    @Test
    void refuses_a_successor_that_exceeds_the_quota_even_without_its_predecessor() throws Exception {
        cloud.nova.maxCores = 2;
        Site small = site(Map.of("flavor", Values.text("small")));
        Site large = site(Map.of("flavor", Values.text("large")));
        driver.create(small, sites.tag("alpha"));
        NewMachine same = new NewMachine(small, sites.tag("alpha"), Optional.of(small.settings()));
        NewMachine larger = new NewMachine(large, same.tag(), same.predecessor());

        assertThat(driver.checkCapacity(List.of(same)).warnings()).isEmpty();
        assertThatThrownBy(() -> driver.checkCapacity(List.of(larger)))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("may have 2 cores", "It uses 2, and this plan needs 6 more");
        cloud.forbidden = "GET /limits";
        assertThat(driver.checkCapacity(List.of(larger)).untestable()).anyMatch(phrase -> phrase.contains("quota in"));
        driver.destroy(small, same.tag());
        assertThatThrownBy(() -> driver.create(large, same.tag())).hasMessageContaining("Quota exceeded");
    }

    @Test
    void a_forbidden_read_is_a_warning() throws Exception {
        cloud.forbidden = "GET /os-availability-zone";
        assertThat(driver.checkAccount(site(Map.of("zone", Values.text("north-1"))))
                        .orElseThrow()
                        .warnings())
                .singleElement()
                .asString()
                .contains("could not check the zone");
    }

    @ParameterizedTest
    @CsvSource({
        "OS_PASSWORD,rejected the credentials",
        "OS_APPLICATION_CREDENTIAL_SECRET,requires OS_APPLICATION_CREDENTIAL_ID"
    })
    void refuses_wrong_or_incomplete_credentials(String variable, String message) {
        Map<String, String> environment = new TreeMap<>(cloud.environment());
        environment.put(variable, "wrong");
        assertThatThrownBy(() -> driver.withEnvironment(environment).checkAccount(site(Map.of())))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message);
    }

    @Test
    void the_check_is_unavailable_without_credentials_or_a_cloud() {
        for (Map<String, String> environment :
                List.of(Map.<String, String>of(), Map.of("OS_AUTH_URL", cloud.url()), FakeKeystone.ENVIRONMENT)) {
            assertThatThrownBy(() -> driver.withEnvironment(environment).checkAccount(site(Map.of())))
                    .isInstanceOf(DriverUnavailableException.class)
                    .hasMessageContaining("openrc.sh");
        }
        assertThat(cloud.keystone.logins).isZero();
    }

    @Test
    void opens_and_closes_more_ports_than_one_metadata_value_holds() throws Exception {
        List<String> ports =
                IntStream.range(8000, 8025).mapToObj(Integer::toString).toList();
        driver.create(site(Map.of("open_ports", Values.texts(ports))), sites.tag("alpha"));
        assertThat(cloud.neutron.all("security_group_rule")).hasSize(5 + 25);
        driver.create(site(Map.of()), sites.tag("alpha"));
        assertThat(cloud.neutron.all("security_group_rule")).hasSize(5);
    }

    @Test
    void reads_the_open_ports_that_earlier_releases_stored() {
        assertThat(new OpenStackMetadata(Map.of("io.skep.openings", "tcp,22,22,192.0.2.0/24 udp,53,53,0.0.0.0/0"))
                        .openPorts())
                .containsExactly(
                        new OpenPorts(CloudPorts.of("tcp", 22), "192.0.2.0/24"),
                        new OpenPorts(CloudPorts.of("udp", 53), "0.0.0.0/0"));
    }

    @Test
    void refuses_metadata_and_user_data_beyond_the_limits_of_nova() {
        Site site = site(Map.of(
                "metadata",
                Values.textEntries(Map.of("a/b", "x", "fits", "x".repeat(255), "long", "x".repeat(256))),
                "user_data",
                Values.text("#!/bin/sh\n" + "#".repeat(49000))));
        assertThat(driver.problems(site.settings()))
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("\"a/b\" is not a valid key"),
                        problem -> assertThat(problem).contains("\"long\" is longer"),
                        problem -> assertThat(problem).contains("user_data is too large"));
    }

    @Test
    void manages_a_server_that_docker_machine_created() throws Exception {
        String id = cloud.addExternalMachine("old", "old-key", ADDRESSES);
        Site site = sites.site(Map.of());
        driver.setExternalPower(site, id, Power.KILLED);
        assertThat(driver.findExternal(site, id)).map(ExternalHost::status).contains(Status.STOPPED);
        driver.setExternalPower(site, id, Power.ON);
        assertThat(driver.findExternal(site, id))
                .contains(new ExternalHost(Status.RUNNING, Optional.of("192.0.2.9"), Optional.of("10.1.0.9")));
        driver.destroyExternal(site, id, Optional.of("old-key"));
        driver.destroyExternal(site, id, Optional.of("old-key"));
        assertThat(driver.findExternal(site, id)).isEmpty();
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void the_mock_runs_servers_as_guests() throws Exception {
        Map<String, byte[]> running = new ConcurrentHashMap<>();
        cloud.runMachinesOn(new MockCloud.Guests() {
            @Override
            public Addresses boot(String name, byte[] firstBoot) {
                running.put(name, firstBoot);
                return ADDRESSES;
            }

            @Override
            public void remove(String name) {
                running.remove(name);
            }
        });
        Found host = driver.create(site(Map.of()), sites.tag("alpha"));
        assertThat(host.endpoint().orElseThrow().address()).isEqualTo("192.0.2.9");
        assertThat(host.privateAddress()).contains("10.1.0.9");
        assertThat(running.get("hive-alpha")).asString().contains("#cloud-config");
        driver.destroy(site(Map.of()), sites.tag("alpha"));
        assertThat(running).isEmpty();
    }
}

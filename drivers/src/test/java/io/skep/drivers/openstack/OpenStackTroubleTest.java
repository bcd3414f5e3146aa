package io.skep.drivers.openstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.NewMachine;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.contract.MockCloud;
import io.skep.drivers.contract.Sites;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what operators, other clients and failures do to a project, as a real OpenStack shows it. */
class OpenStackTroubleTest {
    private final FakeOpenStack cloud = new FakeOpenStack();
    private final OpenStackDriver driver = (OpenStackDriver) cloud.driver();
    private final Sites sites;
    private final HostTag alpha;
    private final Site site;

    OpenStackTroubleTest(@TempDir Path folder) throws IOException {
        sites = new Sites(folder, "hive", "one");
        alpha = sites.tag("alpha");
        site = site(Map.of());
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    private Site site(Map<String, ? extends Value> overrides) {
        Map<String, Value> settings = new TreeMap<>(Map.of(
                "image", Values.text("debian-13*"),
                "floating_pool", Values.text("world"),
                "ssh_from", Values.texts(List.of("198.51.100.7/32"))));
        settings.putAll(overrides);
        return sites.site(settings);
    }

    private Found find() throws Exception {
        return driver.find(site, alpha).orElseThrow();
    }

    private void addNetwork(String name) {
        cloud.neutron.objects.put(name, new TreeMap<>(Map.of("id", name, "name", name, "kind", "network")));
    }

    @Test
    void the_default_flavor_holds_the_unpacked_image() throws Exception {
        cloud.imageBytes = (10L << 30) + 1;

        driver.create(site, alpha);

        assertThat(cloud.nova.createRequests.getFirst().path("flavorRef").asString())
                .isEqualTo("3");
        assertThatThrownBy(() -> driver.checkAccount(site(Map.of("flavor", Values.text("tiny")))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("needs a disk of 11 GiB, but would get 10 GiB");
    }

    @Test
    void a_host_can_be_created_without_access_to_glance() throws Exception {
        cloud.forbidden = "GET /images/*";

        assertThat(driver.checkAccount(site).orElseThrow().denials()).isEmpty();
        assertThat(driver.create(site, alpha).ready()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MIGRATING", "VERIFY_RESIZE", "PASSWORD"})
    void a_server_that_runs_under_another_status_is_ready(String status) throws Exception {
        Found host = driver.create(site, alpha);
        cloud.nova.server(host.id()).put("status", status);

        assertThat(find()).isEqualTo(host);
        assertThat(driver.create(site, alpha)).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource({"ACTIVE,powering-off,SHUTOFF", "SHUTOFF,powering-on,ACTIVE", "ERROR,rebooting_hard,ACTIVE"})
    void a_start_and_a_stop_wait_for_the_task_of_an_interrupted_run(String status, String task, String result)
            throws Exception {
        String id = driver.create(site, alpha).id();
        for (Power power : List.of(Power.ON, Power.OFF)) {
            cloud.nova.server(id).put("status", status);
            cloud.nova.startTask(id, task, result);
            assertThat(find().ready()).isFalse();

            driver.setPower(site, alpha, power);

            assertThat(cloud.nova.server(id)).containsEntry("status", power == Power.ON ? "ACTIVE" : "SHUTOFF");
        }
    }

    @Test
    void a_read_that_lags_behind_an_action_is_not_taken_for_its_failure() throws Exception {
        Found host = driver.create(site, alpha);
        cloud.nova.readsLag = true;

        driver.setPower(site, alpha, Power.OFF);
        assertThat(cloud.nova.server(host.id())).containsEntry("status", "SHUTOFF");
        driver.setPower(site, alpha, Power.ON);
        assertThat(find()).isEqualTo(host);
        driver.destroy(site, alpha);
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void a_server_that_is_being_deleted_is_absent_and_gets_a_successor() throws Exception {
        String id = driver.create(site, alpha).id();
        cloud.nova.startTask(id, "deleting", "DELETED");

        assertThat(driver.find(site, alpha)).isEmpty();
        assertThat(driver.create(site, alpha).id()).isNotEqualTo(id);
    }

    @Test
    void a_deleted_server_that_is_still_listed_is_absent_and_gets_a_successor() throws Exception {
        String id = driver.create(site, alpha).id();
        cloud.nova.server(id).put("status", "DELETED");
        cloud.neutron.detachPorts(id);

        assertThat(driver.find(site, alpha)).isEmpty();
        assertThat(driver.create(site, alpha).id()).isNotEqualTo(id);
    }

    @Test
    void a_change_of_ports_waits_for_a_snapshot() throws Exception {
        String id = driver.create(site, alpha).id();
        cloud.nova.startTask(id, "image_uploading", "ACTIVE");

        assertThat(driver.create(site(Map.of("open_ports", Values.texts(List.of("443")))), alpha)
                        .ready())
                .isTrue();
        assertThat(cloud.neutron.all("security_group_rule")).anyMatch(rule -> rule.containsValue(443));
    }

    @Test
    void a_server_that_fails_after_its_launch_is_rebooted_and_never_deleted() throws Exception {
        Found host = driver.create(site, alpha);
        cloud.nova.server(host.id()).put("status", "ERROR");
        cloud.nova.actionsFail = true;

        assertThatThrownBy(() -> driver.create(site, alpha)).hasMessageContaining("A hard reboot did not help");

        cloud.nova.actionsFail = false;
        assertThat(driver.create(site, alpha)).isEqualTo(host);
    }

    @ParameterizedTest
    @CsvSource({"SHUTOFF,openstack server event list", "RESCUE,openstack server unrescue"})
    void a_server_that_does_not_start_is_reported_with_the_next_command(String status, String command)
            throws Exception {
        cloud.nova.server(driver.create(site, alpha).id()).put("status", status);
        cloud.nova.actionsFail = true;

        assertThatThrownBy(() -> driver.create(site, alpha)).hasMessageContaining(command);
    }

    @Test
    void a_locked_server_keeps_its_floating_ip() throws Exception {
        Found host = driver.create(site, alpha);
        cloud.nova.locked.add(host.id());

        assertThatThrownBy(() -> driver.destroy(site, alpha)).hasMessageContaining("is locked");

        assertThat(find()).isEqualTo(host);
    }

    @Test
    void a_failed_duplicate_neither_hides_the_server_nor_stays_behind() throws Exception {
        Found host = driver.create(site, alpha);
        Map<String, Object> duplicate = new TreeMap<>(cloud.nova.server(host.id()));
        duplicate.putAll(Map.of("id", "s0", "status", "ERROR", "OS-SRV-USG:launched_at", ""));
        cloud.nova.servers.put("s0", new TreeMap<>(duplicate));

        assertThat(find()).isEqualTo(host);
        assertThat(driver.create(site, alpha)).isEqualTo(host);
        assertThat(cloud.nova.servers).containsOnlyKeys(host.id());

        cloud.nova.servers.put("s0", duplicate);
        driver.destroy(site, alpha);
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void a_resize_by_hand_shows_as_the_new_flavor() throws Exception {
        Site tiny = site(Map.of("flavor", Values.text("tiny")));
        Map<String, Object> server =
                cloud.nova.server(driver.create(tiny, alpha).id());

        server.put("flavor", Map.of("id", "3"));
        assertThat(find().settings().get("flavor")).isEqualTo(Values.text("small"));

        server.put("flavor", Map.of("id", "withdrawn"));
        assertThat(find().settings().get("flavor")).isEqualTo(Values.text("tiny"));
    }

    @Test
    void a_rule_or_a_group_that_was_removed_by_hand_is_restored() throws Exception {
        Found host = driver.create(site, alpha);

        cloud.neutron.objects.values().removeIf(rule -> rule.containsValue("198.51.100.7/32"));
        assertThat(find().ready()).isFalse();
        assertThat(driver.create(site, alpha)).isEqualTo(host);

        cloud.neutron.all("port").getFirst().put("security_groups", List.of());
        assertThat(find().ready()).isFalse();
        assertThat(driver.create(site, alpha)).isEqualTo(host);
    }

    @Test
    void rules_that_neutron_spells_differently_are_left_alone() throws Exception {
        Site open = site(Map.of(
                "open_ports", Values.texts(List.of("1-65535/udp")),
                "ssh_from", Values.texts(List.of("2001:DB8:0::/48"))));

        assertThat(driver.create(open, alpha).ready()).isTrue();
        driver.create(open, alpha);

        assertThat(cloud.requestLines).doesNotContain("DELETE /security-group-rules/*");
    }

    @Test
    void a_corrected_network_replaces_the_port_of_the_failed_attempt() throws Exception {
        addNetwork("lonely");
        cloud.neutron.unrouted.add("lonely");
        assertThatThrownBy(() -> driver.create(site(Map.of("network", Values.text("lonely"))), alpha))
                .hasMessageStartingWith("No router connects the host's network to its floating_pool.");

        Found host = driver.create(site(Map.of("network", Values.text("inner"))), alpha);

        assertThat(host.cloudIds()).containsEntry(CloudId.NETWORK_ID, "inner");
        assertThat(cloud.neutron.all("port")).hasSize(1);
    }

    @Test
    void a_host_on_the_only_network_still_starts_after_the_project_has_gained_another() throws Exception {
        Found host = driver.create(site, alpha);
        cloud.nova.server(host.id()).put("status", "SHUTOFF");
        addNetwork("second");

        assertThat(driver.create(site, alpha)).isEqualTo(host);
    }

    @Test
    void a_lack_of_rules_shows_before_there_is_a_server() {
        cloud.neutron.exhaustedKind = "security_group_rule";

        assertThatThrownBy(() -> driver.create(site, alpha))
                .hasMessage("No security group rule is available in north (OverQuota)");
        assertThat(cloud.nova.servers).isEmpty();
    }

    @Test
    void the_plan_counts_floating_ips_except_those_that_a_host_gets_back() throws Exception {
        cloud.neutron.maxFloatingIps = 1;
        cloud.nova.servers.remove(driver.create(site, alpha).id());

        assertThat(driver.checkCapacity(List.of(new NewMachine(site, alpha, Optional.empty())))
                        .untestable())
                .containsExactly(ProjectQuota.OPEN_QUESTION);
        assertThatThrownBy(
                        () -> driver.checkCapacity(List.of(new NewMachine(site, sites.tag("beta"), Optional.empty()))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("may have 1 floating IPs in north. It uses 1, and this plan needs 1 more");
    }

    @Test
    void the_plan_counts_boot_volumes() {
        Site large = site(Map.of("disk_size", Values.number(101L << 30)));

        assertThatThrownBy(() -> driver.checkCapacity(List.of(new NewMachine(large, alpha, Optional.empty()))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("may have 100 GiB of volumes");
    }

    @Test
    void a_deleted_application_credential_is_not_taken_for_a_deleted_server() {
        String id = cloud.addExternalMachine("old", "old-key", new MockCloud.Guests.Addresses("192.0.2.9", "10.1.0.9"));
        OpenStackDriver revoked = loggingInWith("OS_APPLICATION_CREDENTIAL_ID=gone OS_APPLICATION_CREDENTIAL_SECRET=x");

        assertThatThrownBy(() -> revoked.findExternal(site, id)).hasMessageContaining("rejected the credentials");
        assertThatThrownBy(() -> revoked.destroyExternal(site, id, Optional.empty()))
                .hasMessageContaining("rejected the credentials");
    }

    @Test
    void an_address_that_is_not_keystones_is_named() {
        OpenStackDriver misled = loggingInWith(
                "OS_AUTH_URL=" + cloud.url() + "/dashboard OS_USER_ID=u1 OS_PASSWORD=s3cret-word OS_PROJECT_ID=p1");

        assertThatThrownBy(() -> misled.findExternal(site, "s1"))
                .hasMessageContaining("/dashboard is not the address of Keystone v3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "OS_USER_ID=u1 OS_PASSWORD=s3cret-word OS_PROJECT_ID=p1",
                "OS_USERNAME=ada OS_DOMAIN_NAME=people OS_PASSWORD=s3cret-word OS_PROJECT_ID=p1",
                "OS_USER_ID=u1 OS_APPLICATION_CREDENTIAL_NAME=deploy OS_APPLICATION_CREDENTIAL_SECRET=app-secret",
                "OS_TOKEN=issued OS_PROJECT_ID=p1",
                "OS_TOKEN=expired OS_USER_ID=u1 OS_PASSWORD=s3cret-word OS_PROJECT_ID=p1"
            })
    void logs_in_as_the_openstack_client_does(String variables) throws Exception {
        cloud.keystone.tokens.add("issued");

        assertThat(loggingInWith(variables).checkAccount(site).orElseThrow().description())
                .startsWith("OpenStack project bees");
    }

    private OpenStackDriver loggingInWith(String variables) {
        Map<String, String> environment = new TreeMap<>(Map.of("OS_AUTH_URL", cloud.url(), "OS_REGION_NAME", "north"));
        for (String variable : variables.split(" ", -1)) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return (OpenStackDriver) driver.withEnvironment(environment);
    }
}

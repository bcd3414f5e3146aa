package io.skep.drivers.openstack;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.Site;
import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.drivers.contract.Sites;
import io.skep.drivers.support.Waiting;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a host admits only what its own settings open. */
class OpenStackGroupsTest {
    private static final List<String> EDGE_RULES = List.of("22 192.0.2.0/24", "443 0.0.0.0/0");
    private static final List<String> DB_RULES = List.of("22 198.51.100.7/32");

    private final FakeOpenStack cloud = new FakeOpenStack();
    private final Driver driver = cloud.driver();
    private final Sites sites;
    private final Site edge;
    private final Site db;

    OpenStackGroupsTest(@TempDir Path directory) throws IOException {
        sites = new Sites(directory, "hive", "one");
        edge = site("192.0.2.0/24", "443");
        db = site("198.51.100.7/32");
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    private Site site(String sshFrom, String... ports) {
        return sites.site(Map.of(
                "image", Values.text("debian-13*"),
                "ssh_from", Values.texts(List.of(sshFrom)),
                "open_ports", Values.texts(List.of(ports))));
    }

    /** Returns the rules for outside addresses of all groups that a host's port is in. */
    private List<String> admitted(Found host) {
        Map<String, Object> port =
                Objects.requireNonNull(cloud.neutron.objects.get(host.cloudIds().get(CloudId.PORT_ID)));
        List<?> groups = (List<?>) Objects.requireNonNull(port.get("security_groups"));
        return cloud.neutron.all("security_group_rule").stream()
                .filter(rule -> groups.contains(rule.get("security_group_id")) && rule.containsKey("remote_ip_prefix"))
                .map(rule -> rule.get("port_range_min") + " " + rule.get("remote_ip_prefix"))
                .sorted()
                .toList();
    }

    /** Leaves the project as release 0.7 did: one group, with the rules of all hosts. */
    private void mergeGroupsInto(String shared) {
        cloud.neutron.all("security_group_rule").forEach(rule -> rule.put("security_group_id", shared));
        cloud.neutron.all("port").forEach(port -> port.put("security_groups", List.of(shared)));
        cloud.neutron.all("security_group").stream()
                .filter(group -> !shared.equals(group.get("id")))
                .forEach(group -> cloud.neutron.objects.remove(group.get("id")));
    }

    private static String sharedGroup(Found host) {
        return Objects.requireNonNull(host.cloudIds().get(CloudId.SECURITY_GROUP_ID));
    }

    @Test
    void each_set_of_rules_has_a_group_for_as_long_as_a_host_has_it() throws Exception {
        Found front = driver.create(edge, sites.tag("edge"));
        Found back = driver.create(db, sites.tag("db"));
        driver.create(db, sites.tag("db2"));

        assertThat(admitted(front)).isEqualTo(EDGE_RULES);
        assertThat(admitted(back)).isEqualTo(DB_RULES);
        assertThat(cloud.neutron.all("security_group")).hasSize(3);

        assertThat(admitted(driver.create(db, sites.tag("edge")))).isEqualTo(DB_RULES);
        assertThat(cloud.neutron.all("security_group")).hasSize(2);
    }

    @Test
    void an_earlier_releases_group_shows_as_drift_of_a_host_that_stays_ready() throws Exception {
        driver.create(edge, sites.tag("edge"));
        mergeGroupsInto(sharedGroup(driver.create(db, sites.tag("db"))));

        Found before = driver.find(db, sites.tag("db")).orElseThrow();
        assertThat(before.ready()).isTrue();
        assertThat(Values.textsOf(before.settings(), "open_ports")).containsExactly("443");
        assertThat(Values.textsOf(before.settings(), "ssh_from")).containsExactly("198.51.100.7/32", "192.0.2.0/24");

        driver.destroy(edge, sites.tag("edge"));
        assertThat(admitted(before)).isEqualTo(DB_RULES);
        assertThat(driver.find(db, sites.tag("db")).orElseThrow().settings().entries())
                .doesNotContainKeys("open_ports", "ssh_from");
    }

    @Test
    void no_host_is_cut_off_wherever_the_takeover_is_killed() throws Exception {
        Found front = driver.create(edge, sites.tag("edge"));
        Found back = driver.create(db, sites.tag("db"));
        mergeGroupsInto(sharedGroup(back));

        int kills = 0;
        while (cloud.neutron.all("security_group_rule").stream()
                .anyMatch(rule -> sharedGroup(back).equals(rule.get("security_group_id"))
                        && rule.containsKey("remote_ip_prefix"))) {
            try {
                new OpenStackDriver(
                                cloud.environment(),
                                new Waiting(cloud.faults.time, cloud.faults.time),
                                _ -> new DyingTransport(1))
                        .create(db, sites.tag("db"));
            } catch (Killed _) {
                kills++;
            }
            assertThat(kills).isBetween(1, 20);
            assertThat(admitted(front)).containsAll(EDGE_RULES);
            assertThat(admitted(back)).containsAll(DB_RULES);
        }

        assertThat(driver.create(db, sites.tag("db"))).isEqualTo(back);
        assertThat(driver.find(edge, sites.tag("edge"))).contains(front);
        assertThat(admitted(front)).isEqualTo(EDGE_RULES);
        assertThat(admitted(back)).isEqualTo(DB_RULES);
    }
}

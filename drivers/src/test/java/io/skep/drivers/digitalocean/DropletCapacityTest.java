package io.skep.drivers.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.NewMachine;
import io.skep.drivers.Site;
import io.skep.drivers.contract.Sites;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an account has room for, what its token permits, and which Droplets its lists show. */
@Tag("long")
class DropletCapacityTest {
    private static final Entries SETTINGS =
            Values.textEntries(Map.of("region", "nyc3", "size", "s-1vcpu-2gb", "image", "debian-13-x64"));

    private final FakeDigitalOcean cloud = new FakeDigitalOcean();
    private final Driver driver = cloud.driver();
    private final Sites sites;

    DropletCapacityTest(@TempDir Path directory) throws IOException {
        sites = new Sites(directory, "shop", "lineage-1");
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    private Site site(Entries settings) {
        return sites.site(settings.entries());
    }

    private NewMachine added(String name) {
        return new NewMachine(site(SETTINGS), sites.tag(name), Optional.empty());
    }

    private NewMachine replaced(Entries settings) {
        return new NewMachine(site(settings), sites.tag("old"), Optional.of(settings));
    }

    @Test
    void counts_the_new_droplets_against_the_limit_but_not_those_that_replace_one() throws Exception {
        cloud.addExternalMachine("old", "192.0.2.9");
        cloud.limitDroplets(2);

        assertThat(driver.checkCapacity(List.of(replaced(SETTINGS), added("a"))).untestable())
                .containsExactly("DigitalOcean still has the size in stock");
        assertThatThrownBy(() -> driver.checkCapacity(List.of(added("a"), added("b"))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("may have 2 Droplets. It has 1, and this plan needs 3.");

        cloud.forbid("account");
        assertThat(driver.checkCapacity(List.of(added("a"), added("b"))).untestable())
                .contains("the Droplet limit allows it");
    }

    @Test
    void a_scope_that_creation_needs_is_a_warning_for_a_new_host_and_stops_a_replacement() throws Exception {
        cloud.forbid("vpcs");
        assertThat(driver.checkAccount(site(SETTINGS)).orElseThrow().warnings())
                .singleElement()
                .asString()
                .contains("vpc:read", "network_id");
        assertThat(driver.checkCapacity(List.of(replaced(SETTINGS))).warnings()).isEmpty();
        assertThatThrownBy(() -> driver.checkCapacity(List.of(replaced(SETTINGS.with("vpc", Values.text("vpc-1"))))))
                .hasMessageContaining("vpc:read");

        cloud.forbid("images");
        assertThat(driver.checkCapacity(List.of(added("a"))).warnings()).isEmpty();
        assertThatThrownBy(() -> driver.checkCapacity(List.of(replaced(SETTINGS))))
                .hasMessageContaining("image:read");
    }

    @Test
    void finds_lists_and_destroys_a_gpu_droplet() throws Exception {
        Site site = site(SETTINGS.with("size", Values.text("gpu-h100x1-80gb")));
        Found host = driver.create(site, sites.tag("a"));

        assertThat(driver.create(site, sites.tag("a"))).isEqualTo(host);
        assertThat(driver.listHosts(site)).hasSize(1);
        driver.destroy(site, sites.tag("a"));
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void opens_all_ports_with_a_range() throws Exception {
        driver.create(site(SETTINGS.with("open_ports", Values.texts(List.of("0/udp")))), sites.tag("a"));

        assertThat(cloud.all("firewalls").stream().map(firewall -> String.valueOf(firewall.get("inbound_rules"))))
                .anyMatch(rules -> rules.contains("ports=1-65535"))
                .noneMatch(rules -> rules.contains("ports=0"));
    }
}

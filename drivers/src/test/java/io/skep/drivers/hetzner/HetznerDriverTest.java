package io.skep.drivers.hetzner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.DefaultSize;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.Tagged;
import io.skep.drivers.contract.CloudAccessChecks;
import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("long")
class HetznerDriverTest extends PoweredContract {
    private final FakeHetzner cloud = new FakeHetzner();
    private final HttpTransport transport = JdkHttpTransport.forCloud(Optional.empty());

    HetznerDriverTest() throws IOException {}

    @AfterEach
    void stop() {
        cloud.close();
    }

    @Override
    protected Driver driver() {
        return new HetznerDriver(cloud.environment(), transport, cloud.faults.time, cloud.faults.time);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        AtomicInteger remaining = new AtomicInteger(mutations);
        return new HetznerDriver(
                cloud.environment(),
                request -> {
                    HttpResponse<byte[]> response = transport.send(request);
                    if (!request.method().equals("GET") && remaining.decrementAndGet() == 0) {
                        throw new Killed(request.toString());
                    }
                    return response;
                },
                cloud.faults.time,
                cloud.faults.time);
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
        cloud.stored.put(
                "servers/999",
                JsonMapper.shared().createObjectNode().put("id", 999).put("name", HetznerServers.nameOf(tag)));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return String.valueOf(cloud.stored.get("servers/999"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of(
                "location",
                Values.text("fsn1"),
                "spread",
                Values.bool(true),
                "ssh_from",
                Values.texts(List.of("198.51.100.7/24")));
    }

    @Test
    void starts_a_second_placement_group_and_lists_hosts_by_their_labels() throws Exception {
        Site site = sites().site(settings());
        List<HostTag> tags = new ArrayList<>();
        for (int host = 0; host < 11; host++) {
            tags.add(sites().tag("a_long_name".repeat(6) + host));
            driver().create(site, tags.getLast());
        }
        assertThat(cloud.all("placement_groups").stream()
                        .map(group -> group.path("servers").size()))
                .containsExactlyInAnyOrder(10, 1);
        assertThat(driver().listHosts(site)).map(Tagged::tag).containsExactlyInAnyOrderElementsOf(tags);
        assertThat(cloud.all("firewalls").getFirst().at("/rules/0/source_ips/0").asString())
                .isEqualTo("198.51.100.0/24");
    }

    @Test
    void checks_the_account_without_writing() throws Exception {
        assertThat(dyingAfter(1).checkAccount(sites().site(settings()))).isPresent();
        for (String setting : List.of("location", "server_type", "image", "network")) {
            assertThatThrownBy(() -> dyingAfter(1).checkAccount(sites().site(Map.of(setting, Values.text("wrong")))))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("not a valid " + setting);
        }
    }

    @Test
    void checks_that_the_settings_fit_together() throws Exception {
        assertThatThrownBy(() -> check("location", "fsn2")).hasMessageContaining("Did you mean \"fsn1\"?");
        assertThatThrownBy(() -> check("location", "ash", "server_type", "cx23"))
                .hasMessageContaining("does not offer the server_type cx23 in ash");
        assertThatThrownBy(() -> check("server_type", "cax11", "image", "debian-13"))
                .hasMessageContaining("image for arm servers");
        deprecate("cax11", "nbg1", "2030-01-01T00:00:00Z");
        assertThat(check("server_type", "cax11", "location", "nbg1"))
                .singleElement()
                .asString()
                .contains("deprecated");

        driver().create(sites().site(settings()), sites().tag("alpha"));
        String network = cloud.all("networks").getFirst().path("name").asString();
        assertThat(check("network", network, "location", "nbg1")).isEmpty();
        assertThatThrownBy(() -> check("network", network, "location", "ash"))
                .hasMessageContaining("no subnet in us-east");
    }

    private void deprecate(String type, String location, String end) {
        cloud.offer(type, location).putObject("deprecation").put("unavailable_after", end);
    }

    @Test
    void refuses_a_type_that_is_sold_out_or_retired_and_names_others() {
        cloud.offer("cx23", "fsn1").put("available", false);
        assertThatThrownBy(() -> check("server_type", "cx23", "location", "fsn1"))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("out of", "as large: cpx22, cx33.", "cx23 is available in nbg1.");
        assertThatThrownBy(() -> driver().create(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(CapacityException.class);

        deprecate("cx33", "fsn1", "2025-12-31T00:00:00+00:00");
        assertThatThrownBy(() -> check("server_type", "cx33", "location", "fsn1"))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("retired", "Nothing as large");
    }

    @Test
    void the_default_is_the_cheapest_suitable_type_on_offer() throws Exception {
        DefaultSize sizes = (DefaultSize) driver();
        Site site = sites().site(settings());
        assertThat(sizes.chooseSize(site, Optional.empty())).isEqualTo("cx23");
        assertThat(sizes.chooseSize(sites().site(Map.of("location", Values.text("ash"))), Optional.empty()))
                .isEqualTo("cpx21");

        cloud.sellOut("cx23");
        assertThat(sizes.chooseSize(site, Optional.empty())).isEqualTo("cpx22");
        deprecate("cpx22", "fsn1", "2030-01-01T00:00:00Z");
        assertThat(sizes.chooseSize(site, Optional.empty())).isEqualTo("cx33");
    }

    @Test
    void a_successor_keeps_the_type_or_at_least_the_architecture() throws Exception {
        DefaultSize sizes = (DefaultSize) driver();
        Site site = sites().site(settings());
        assertThat(sizes.chooseSize(site, Optional.of("cpx22"))).isEqualTo("cpx22");

        cloud.sellOut("cax11");
        assertThat(sizes.chooseSize(site, Optional.of("cax11"))).isEqualTo("cax21");
        cloud.sellOut("cax21");
        assertThat(sizes.chooseSize(site, Optional.of("cax11"))).isEqualTo("cax11");
    }

    @Test
    void boots_a_server_only_after_its_network_is_attached() throws Exception {
        assertThat(driver().create(sites().site(settings()), sites().tag("alpha"))
                        .ready())
                .isTrue();
        assertThat(cloud.all("servers").getFirst().path("start_after_create").asBoolean(true))
                .isFalse();
    }

    private List<String> check(String... namesAndValues) throws Exception {
        Map<String, Value> settings = new TreeMap<>();
        for (int index = 0; index < namesAndValues.length; index += 2) {
            settings.put(namesAndValues[index], Values.text(namesAndValues[index + 1]));
        }
        return dyingAfter(1).checkAccount(sites().site(settings)).orElseThrow().warnings();
    }

    @Test
    void is_unavailable_without_a_token_and_rejects_a_wrong_one() {
        Map<String, String> environment = new TreeMap<>(cloud.environment());
        Driver driver = new HetznerDriver(environment, transport, cloud.faults.time, cloud.faults.time);
        environment.remove("HCLOUD_TOKEN");
        assertThatThrownBy(() -> driver.checkAccount(sites().site(settings())))
                .isInstanceOf(DriverUnavailableException.class);
        environment.put("HCLOUD_TOKEN", "revoked");
        assertThatThrownBy(() -> driver.checkAccount(sites().site(settings())))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("rejected HCLOUD_TOKEN")
                .hasMessageNotContaining("revoked");
    }

    @Test
    void hosts_with_equal_rules_share_a_firewall_so_that_more_than_fifty_fit() throws Exception {
        for (int host = 0; host < 51; host++) {
            driver().create(sites().site(settings()), sites().tag("host" + host));
        }
        assertThat(firewallUsers()).containsExactly(51);
        Map<String, Value> open = new TreeMap<>(settings());
        open.put("open_ports", Values.texts(List.of("443")));

        driver().create(sites().site(open), sites().tag("host0"));
        assertThat(firewallUsers()).containsExactlyInAnyOrder(50, 1);

        driver().destroy(sites().site(open), sites().tag("host0"));
        assertThat(firewallUsers()).containsExactly(50);
        assertThat(cloud.all("firewalls").getFirst().path("rules")).hasSize(1);
    }

    @Test
    void the_firewall_that_an_earlier_release_made_for_a_host_goes_with_its_next_change() throws Exception {
        HostTag tag = sites().tag("alpha");
        driver().create(sites().site(settings()), tag);
        ObjectNode earlier = (ObjectNode) cloud.all("firewalls").getFirst();
        earlier.put("name", "skep-" + HetznerLabels.id(tag));
        HetznerLabels.forHost(tag, Map.of()).forEach(earlier.withObjectProperty("labels")::put);

        driver().create(sites().site(settings()), tag);

        assertThat(firewallUsers()).containsExactly(1);
        assertThat(cloud.all("firewalls")).doesNotContain(earlier);
    }

    @Test
    void a_firewall_that_was_removed_by_hand_is_applied_again() throws Exception {
        Found host = driver().create(sites().site(settings()), sites().tag("alpha"));
        ((ObjectNode) cloud.all("servers").getFirst())
                .withArray("/public_net/firewalls")
                .removeAll();
        ((ObjectNode) cloud.all("firewalls").getFirst())
                .withArrayProperty("applied_to")
                .removeAll();

        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(driver().create(sites().site(settings()), sites().tag("alpha")))
                .isEqualTo(host);
        assertThat(firewallUsers()).containsExactly(1);
    }

    private List<Integer> firewallUsers() {
        return cloud.all("firewalls").stream()
                .map(firewall -> firewall.path("applied_to").size())
                .toList();
    }

    @Test
    void updates_labels_and_open_ports_in_place() throws Exception {
        HostTag tag = sites().tag("alpha");
        Map<String, Value> settings = new TreeMap<>(settings());
        settings.put("labels", Values.textEntries(Map.of("old", "1")));
        Found created = driver().create(sites().site(settings), tag);
        settings.put("labels", Values.textEntries(Map.of("new", "2")));
        settings.put("open_ports", Values.texts(List.of("53/udp")));

        driver().create(sites().site(settings), tag);

        String firewall = cloud.all("firewalls").getFirst().path("id").asString();
        assertThat(driver().find(sites().site(settings), tag)).contains(created.with(CloudId.FIREWALL_ID, firewall));
        assertThat(cloud.all("servers").getFirst().path("labels").propertyNames())
                .contains("new")
                .doesNotContain("old");
        assertThat(cloud.all("firewalls").getFirst().at("/rules/1/protocol").asString())
                .isEqualTo("udp");
    }

    @Test
    void uses_and_keeps_a_login_key_that_the_project_has_under_another_name() throws Exception {
        Site site = sites().site(settings());
        cloud.stored.put(
                "ssh_keys/999",
                JsonMapper.shared()
                        .createObjectNode()
                        .put("id", 999)
                        .put("name", "mine")
                        .put("public_key", new LoginKey(site, "hetzner").ensure()));

        assertThat(driver().create(site, sites().tag("alpha")).ready()).isTrue();
        driver().destroy(site, sites().tag("alpha"));

        assertThat(cloud.stored).containsOnlyKeys("ssh_keys/999");
    }

    @Test
    void rejects_what_hetzner_would_refuse() {
        assertThat(driver().problems(Entries.of(settings()))).isEmpty();
        assertThat(driver().problems(Entries.of(Map.of(
                        "ssh_from",
                        Values.texts(List.of("home")),
                        "open_ports",
                        Values.texts(List.of("0")),
                        "user_data",
                        Values.text("#".repeat(32_000)),
                        "labels",
                        Values.textEntries(Map.of("team", "a b"))))))
                .hasSize(4);
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        new ExampleRunner("hetzner", folder, cloud.environment()).run(text -> text, this::objects);
    }

    @Test
    void reaches_a_host_through_a_jump_host_on_another_port() throws Exception {
        new CloudAccessChecks(driver(), sites(), settings()).assertJumpHostAndPortChangeInPlace();
        assertThat(cloud.all("firewalls"))
                .singleElement()
                .satisfies(firewall -> assertThat(firewall.path("rules")).isEmpty());

        Map<String, Value> direct = new TreeMap<>(settings());
        direct.put("port", Values.number(2222));
        driver().create(sites().site(direct), sites().tag("alpha"));
        assertThat(cloud.all("firewalls").getFirst().at("/rules/0/port").asString())
                .isEqualTo("2222");
    }

    @Test
    void a_server_without_a_public_address_gets_no_firewall() throws Exception {
        assertThat(new CloudAccessChecks(driver(), sites(), settings())
                        .createPrivate()
                        .endpoint()
                        .orElseThrow()
                        .address())
                .startsWith("172.16.");
        assertThat(cloud.all("firewalls")).isEmpty();
        assertThat(check("public_address", "false")).singleElement().asString().contains("NAT gateway");
        assertThat(driver().problems(Entries.of(settings()).with("public_address", Values.bool(false))))
                .singleElement()
                .asString()
                .startsWith("ssh_from has no effect");

        driver().destroy(sites().site(Map.of()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }
}

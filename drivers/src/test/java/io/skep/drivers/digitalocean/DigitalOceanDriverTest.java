package io.skep.drivers.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.CloudAccount;
import io.skep.drivers.Driver;
import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.ExternalHosts;
import io.skep.drivers.ExternalHosts.ExternalHost;
import io.skep.drivers.ExternalHosts.Status;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.PowerControl.Power;
import io.skep.drivers.Site;
import io.skep.drivers.contract.CloudAccessChecks;
import io.skep.drivers.contract.CloudFaults;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.failure.UserError;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the driver contract and additional tests against an in-process mock that enforces DigitalOcean's published
 * specification.
 */
@Tag("long")
class DigitalOceanDriverTest extends PoweredContract {

    private static final JsonMapper JSON = new JsonMapper();

    private final FakeDigitalOcean cloud = new FakeDigitalOcean();
    private final HttpTransport realTransport = JdkHttpTransport.forCloud(Optional.empty());

    DigitalOceanDriverTest() throws IOException {}

    @AfterEach
    void stop() {
        cloud.close();
    }

    private Driver driver(HttpTransport transport) {
        return new DigitalOceanDriver(cloud.environment(), transport, cloud.faults.time, cloud.faults.time);
    }

    @Override
    protected Optional<CloudFaults> faults() {
        return Optional.of(cloud.faults);
    }

    @Override
    protected Driver driver() {
        return driver(realTransport);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        AtomicInteger remaining = new AtomicInteger(mutations);
        return driver(request -> {
            HttpResponse<byte[]> response = realTransport.send(request);
            if (!request.method().equals("GET") && response.statusCode() < 300 && remaining.decrementAndGet() == 0) {
                throw new Killed(request.method() + " " + request.uri());
            }
            return response;
        });
    }

    @Override
    protected int objects() {
        return cloud.objects.size();
    }

    @Override
    protected Object foreign(HostTag tag) {
        cloud.objects.put(
                "droplets/1000",
                new TreeMap<>(
                        Map.of("id", 1000, "name", Droplets.nameOf(tag), "status", "active", "tags", List.of("web"))));
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return String.valueOf(cloud.objects.get("droplets/1000"));
    }

    @Override
    protected Map<String, Value> settings() {
        return Map.of("region", Values.text("fra1"), "ssh_from", Values.texts(List.of("198.51.100.7/32")));
    }

    private Found create(Map<String, ? extends Value> overrides) throws Exception {
        TreeMap<String, Value> merged = new TreeMap<>(settings());
        merged.putAll(overrides);
        return driver().create(sites().site(merged), sites().tag("alpha"));
    }

    /** Returns the inbound rules of all firewalls. */
    private List<String> inboundRules() {
        return cloud.all("firewalls").stream()
                .map(firewall -> JSON.<JsonNode>valueToTree(firewall).path("inbound_rules"))
                .flatMap(JsonNode::valueStream)
                .map(rule -> rule.path("ports").asString() + "/"
                        + rule.path("protocol").asString() + " " + formatSources(rule.path("sources")))
                .toList();
    }

    private static String formatSources(JsonNode sources) {
        return sources.has("tags")
                ? "members"
                : sources.path("addresses")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList()
                        .toString();
    }

    @Test
    void creates_firewalls_before_the_droplet_and_knows_the_host_key_in_advance() throws Exception {
        Found host = create(Map.of("open_ports", Values.texts(List.of("53/udp"))));

        assertThat(cloud.requestLines.stream().filter(line -> line.startsWith("POST")))
                .containsExactly(
                        "POST tags", "POST firewalls", "POST tags", "POST firewalls", "POST ssh_keys", "POST droplets");
        assertThat(inboundRules())
                .containsExactlyInAnyOrder(
                        "22/tcp [198.51.100.7/32]",
                        "53/udp [0.0.0.0/0, ::/0]",
                        "2377/tcp members",
                        "7946/tcp members",
                        "7946/udp members",
                        "4789/udp members");
        Endpoint endpoint = host.endpoint().orElseThrow();
        assertThat(endpoint.trust())
                .isInstanceOfSatisfying(
                        HostTrust.PublicKey.class,
                        key -> assertThat(cloud.createRequests
                                        .getFirst()
                                        .path("user_data")
                                        .asString())
                                .contains(key.line()));
        assertThat(host.privateAddress())
                .hasValueSatisfying(address -> assertThat(address).startsWith("10.110."));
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
                .containsExactly("70000", "90-80", "1-65536/udp");
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST tags", "POST firewalls", "POST droplets"})
    void a_lost_response_at_any_point_causes_no_duplicate(String requestLine) throws Exception {
        create(Map.of());
        int objects = objects();
        driver().destroy(sites().site(settings()), sites().tag("alpha"));

        cloud.dropResponseTo = requestLine;
        assertThat(create(Map.of()).ready()).isTrue();
        assertThat(cloud.dropResponseTo).isEmpty();
        assertThat(objects()).isEqualTo(objects);
        assertThat(cloud.createRequests).hasSize(2);
    }

    @Test
    void changing_allowed_ranges_updates_the_firewall_and_keeps_the_host() throws Exception {
        Found host = create(Map.of());
        assertThat(create(Map.of("ssh_from", Values.texts(List.of("192.0.2.0/24")))))
                .isEqualTo(host);
        assertThat(cloud.all("firewalls").toString()).contains("192.0.2.0/24").doesNotContain("198.51.100.7");
    }

    @Test
    void a_firewall_that_was_removed_by_hand_is_created_again() throws Exception {
        Found host = create(Map.of());
        cloud.object("firewalls/" + host.cloudIds().get(CloudId.FIREWALL_ID)).put("tags", List.of());

        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create(Map.of()).ready()).isTrue();
    }

    @Test
    void a_stopped_droplet_is_not_ready_until_create_starts_it() throws Exception {
        Found host = create(Map.of());
        cloud.object("droplets/" + host.id()).put("status", "off");
        assertThat(driver().find(sites().site(settings()), sites().tag("alpha")))
                .map(Found::ready)
                .contains(false);
        assertThat(create(Map.of())).isEqualTo(host);
    }

    @Test
    void finds_a_renamed_droplet() throws Exception {
        Found host = create(Map.of());
        cloud.object("droplets/" + host.id()).put("name", "pet");

        assertThat(create(Map.of())).isEqualTo(host);
    }

    @Test
    void keeps_a_user_firewall_on_a_host_tag() throws Exception {
        create(Map.of());
        Map<String, Object> userFirewall =
                Map.of("id", "0", "name", "data-path", "tags", List.of(DropletTags.of(sites().tag("alpha"))));
        cloud.objects.put("firewalls/0", new TreeMap<>(userFirewall));

        create(Map.of());
        driver().destroy(sites().site(settings()), sites().tag("alpha"));

        assertThat(cloud.all("firewalls"))
                .extracting(firewall -> firewall.get("name"))
                .containsExactly("data-path");
    }

    @Test
    void reports_the_droplet_limit_as_a_capacity_shortage() throws Exception {
        cloud.dropletLimit = 0;
        assertThatThrownBy(() -> create(Map.of()))
                .hasMessage("No s-1vcpu-2gb is available in this account (droplet limit)")
                .isInstanceOfSatisfying(CapacityException.class, e -> {
                    assertThat(e.shortage().message()).endsWith("will exceed your droplet limit");
                    assertThat(e.shortage().advice()).contains("higher limit");
                });
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void reports_an_invalid_token_without_printing_it() {
        Map<String, String> environment = new TreeMap<>(cloud.environment());
        environment.put("DIGITALOCEAN_TOKEN", "wrong-word");
        Driver driver = new DigitalOceanDriver(environment, realTransport, cloud.faults.time, cloud.faults.time);
        assertThatThrownBy(() -> driver.find(sites().site(settings()), sites().tag("alpha")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("rejected DIGITALOCEAN_TOKEN")
                .hasMessageNotContaining("wrong-word");
    }

    @Test
    void encodes_any_address_as_a_valid_tag() {
        HostTag tag = new HostTag(sites().tag("x").owner(), Address.parse("host.worker[\"Böse Nr. 1\"]"), "Böse_1");
        assertThat(DropletTags.of(tag)).matches("[a-z0-9_:-]+");
        assertThat(DropletTags.parseHostTag(List.of("web", DropletTags.of(tag))))
                .contains(tag);
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        new ExampleRunner("digitalocean", folder, cloud.environment()).run(text -> text, this::objects);
    }

    @Test
    void registers_the_login_key_so_that_root_gets_no_password() throws Exception {
        create(Map.of("user", Values.text("root")));

        assertThat(cloud.createRequests
                        .getFirst()
                        .path("ssh_keys")
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactly(String.valueOf(cloud.all("ssh_keys").getFirst().get("fingerprint")));
    }

    @Test
    void clears_the_root_password_if_the_token_may_not_register_keys() throws Exception {
        cloud.forbidden.add("ssh_keys");
        assertThatThrownBy(() -> create(Map.of("user", Values.text("root")))).hasMessageContaining("expired password");

        assertThat(create(Map.of()).ready()).isTrue();

        assertThat(cloud.createRequests.getFirst().path("user_data").asString()).contains("usermod -p '*' root");
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void adds_keys_of_the_account_and_leaves_them_there() throws Exception {
        String keyId = cloud.addExternalMachine("old", "192.0.2.9").keyId();
        create(Map.of("ssh_keys", Values.texts(List.of(keyId))));
        driver().destroy(sites().site(settings()), sites().tag("alpha"));

        assertThat(cloud.createRequests.getFirst().path("ssh_keys").path(1).asString())
                .isEqualTo(keyId);
        assertThat(cloud.externalObjects()).isEqualTo(2);
    }

    @Test
    void deletes_its_duplicate_of_a_droplet_that_appears_late() throws Exception {
        create(Map.of());
        cloud.objects.keySet().removeIf(path -> path.startsWith("droplets/"));
        cloud.faults.lagReads(100);
        cloud.dropResponseTo = "POST droplets";
        assertThatThrownBy(() -> create(Map.of())).hasMessageContaining("did not respond");
        String first = String.valueOf(cloud.all("droplets").getFirst().get("id"));
        cloud.object("droplets/" + first).put("status", "active");
        Driver driver = driver(request -> {
            if (request.method().equals("POST")) {
                cloud.faults.clear();
            }
            return realTransport.send(request);
        });

        assertThat(driver.create(sites().site(settings()), sites().tag("alpha")).id())
                .isEqualTo(first);
        assertThat(cloud.createRequests).hasSize(3);
        assertThat(cloud.all("droplets")).hasSize(1);
    }

    @Test
    void waits_for_a_pending_action_before_it_deletes() throws Exception {
        cloud.object("droplets/" + create(Map.of()).id()).putAll(Map.of("status", "new", "locked", true));
        driver().destroy(sites().site(settings()), sites().tag("alpha"));
        assertThat(objects()).isZero();
    }

    @Test
    void refuses_tags_and_user_data_beyond_the_limits() {
        assertThat(driver().problems(Entries.of(settings())
                        .with("tags", Values.texts(List.of("env:prod", "a b", "x".repeat(256))))
                        .with("user_data", Values.text("ü".repeat(33_000)))))
                .hasSize(3);
        assertThatThrownBy(() -> create(Map.of("user_data", Values.text("x".repeat(65_500)))))
                .hasMessageContaining("64 KiB");
        assertThatThrownBy(() -> driver().create(sites().site(settings()), sites().tag("x".repeat(130))))
                .hasMessageContaining("255 characters");
        assertThat(cloud.createRequests).isEmpty();
    }

    private CloudAccount check(Map<String, Value> overrides) throws Exception {
        TreeMap<String, Value> merged = new TreeMap<>(Map.of(
                "region",
                Values.text("fra1"),
                "size",
                Values.text("s-1vcpu-2gb"),
                "image",
                Values.text("debian-13-x64")));
        merged.putAll(overrides);
        return driver().checkAccount(sites().site(merged)).orElseThrow();
    }

    @Test
    void is_unavailable_for_the_account_check_without_a_token() {
        Map<String, String> environment = new HashMap<>(cloud.environment());
        environment.remove("DIGITALOCEAN_TOKEN");
        assertThatThrownBy(() ->
                        ((ExternalHosts) driver()).withEnvironment(environment).checkAccount(sites().site(Map.of())))
                .isInstanceOf(DriverUnavailableException.class)
                .hasMessageContaining("Run `export DIGITALOCEAN_TOKEN=...`");
        assertThat(cloud.requestLines).isEmpty();
    }

    @Test
    void names_the_billed_team_without_writing() throws Exception {
        CloudAccount expected = new CloudAccount("DigitalOcean team \"Ops\" (ops@example.com)", List.of());
        assertThat(check(Map.of())).isEqualTo(expected);
        assertThat(driver().checkAccount(sites().site(Map.of()))).contains(expected);
        assertThat(cloud.requestLines).allMatch(line -> line.startsWith("GET"));
    }

    @ParameterizedTest
    @CsvSource({
        "region, fra2, Did you mean \"fra1\"",
        "region, nyc2, is not available",
        "size, s-1vcpu-2g, Did you mean \"s-1vcpu-2gb\"",
        "image, debian13-x64, Did you mean \"debian-13-x64\"",
        "image, 4242, needs a disk of 80 GB",
        "vpc, vpc-1, is in nyc3",
        "vpc, no such, doctl vpcs list"
    })
    void refuses_a_setting_that_the_account_does_not_offer(String setting, String value, String message) {
        assertThatThrownBy(() -> check(Map.of(setting, Values.text(value))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(setting, message);
    }

    @Test
    void refuses_a_size_or_image_of_another_region_a_locked_account_and_an_expired_token() {
        Value large = Values.text("s-2vcpu-4gb");
        assertThatThrownBy(() -> check(Map.of("size", large, "region", Values.text("nyc3"))))
                .hasMessageContaining("s-2vcpu-4gb is available in fra1");
        assertThatThrownBy(() -> check(Map.of("size", large, "image", Values.text("4242"))))
                .hasMessageContaining("its regions: nyc3");
        cloud.catalog.put("account", Map.of("status", "locked"));
        assertThatThrownBy(() -> check(Map.of())).hasMessageContaining("locked");
        cloud.faults.expireTokenAfter(0);
        assertThatThrownBy(() -> check(Map.of()))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("DIGITALOCEAN_TOKEN");
    }

    @Test
    void does_not_fail_on_reads_that_the_token_does_not_allow() throws Exception {
        cloud.forbidden.addAll(List.of("account", "regions", "sizes", "images", "vpcs", "ssh_keys"));
        CloudAccount account = check(Map.of("vpc", Values.text("vpc-1")));
        assertThat(account.warnings()).hasSize(4).allMatch(warning -> warning.contains(":read"));
        assertThat(account.denials()).hasSize(2).allMatch(denial -> denial.contains(":read"));
    }

    @Test
    void manages_a_machine_that_docker_machine_created() throws Exception {
        FakeDigitalOcean.ExternalIds ids = cloud.addExternalMachine("old", "192.0.2.9");
        ExternalHosts hosts =
                (ExternalHosts) new DigitalOceanDriver(Map.of(), realTransport, cloud.faults.time, cloud.faults.time)
                        .withEnvironment(cloud.environment());
        Site site = sites().site(Map.of());
        assertThat(hosts.findExternal(site, ids.dropletId()).flatMap(ExternalHost::publicAddress))
                .contains("192.0.2.9");
        for (Power power : List.of(Power.OFF, Power.ON, Power.KILLED)) {
            hosts.setExternalPower(site, ids.dropletId(), power);
            assertThat(hosts.findExternal(site, ids.dropletId()))
                    .map(ExternalHost::status)
                    .contains(power == Power.ON ? Status.RUNNING : Status.STOPPED);
        }
        assertThatThrownBy(() -> hosts.destroyExternal(site, "", Optional.empty()))
                .isInstanceOf(UserError.class);

        hosts.destroyExternal(site, ids.dropletId(), Optional.of(ids.keyId()));
        hosts.destroyExternal(site, ids.dropletId(), Optional.of(ids.keyId()));

        assertThat(hosts.findExternal(site, ids.dropletId())).isEmpty();
        assertThat(cloud.externalObjects()).isZero();
    }

    @Test
    void reaches_a_host_through_a_jump_host_on_another_port() throws Exception {
        new CloudAccessChecks(driver(), sites(), settings()).assertJumpHostAndPortChangeInPlace();
        assertThat(inboundRules()).contains("2222/tcp members").allMatch(rule -> rule.endsWith("members"));
    }

    @Test
    void creates_a_droplet_without_a_public_address() throws Exception {
        assertThat(new CloudAccessChecks(driver(), sites(), settings())
                        .createPrivate()
                        .endpoint()
                        .orElseThrow()
                        .address())
                .startsWith("10.110.");
        assertThat(driver().problems(
                                Entries.of(Map.of("public_address", Values.bool(false), "ipv6", Values.bool(true)))))
                .satisfiesExactly(
                        problem -> assertThat(problem).contains("ssh_from"),
                        problem -> assertThat(problem).startsWith("ipv6"));
    }
}

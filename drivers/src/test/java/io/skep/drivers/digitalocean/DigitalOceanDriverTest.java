package io.skep.drivers.digitalocean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.http.HttpTransport;
import io.skep.plans.http.JdkHttpTransport;
import io.skep.plans.remote.CapacityException;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.HostTrust;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the driver contract and additional tests against an in-process mock that enforces DigitalOcean's published
 * specification.
 */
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
        return new DigitalOceanDriver(cloud.environment(), transport, Duration.ZERO);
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
                .containsExactly("POST tags", "POST firewalls", "POST tags", "POST firewalls", "POST droplets");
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

        assertThat(DropletSettings.validate(settings))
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
        Driver driver = new DigitalOceanDriver(environment, realTransport, Duration.ZERO);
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
}

package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.DriverContract;
import io.skep.drivers.contract.ExampleRunner;
import io.skep.drivers.support.HostLabels;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Runs the driver contract through jclouds' full OpenStack implementation, against a mock HTTP server. */
class NovaTest extends DriverContract {
    private final FakeNovaServer nova = new FakeNovaServer();
    private final NodeService nodes =
            ComputeServiceNodes.open(JcloudsProvider.OPENSTACK, Optional.empty(), nova.environment());

    NovaTest() throws IOException {}

    @AfterEach
    void close() {
        nova.close();
    }

    @Override
    protected Driver driver() {
        return new JcloudsDriver(Map.of(), (_, _) -> nodes);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        return new JcloudsDriver(Map.of(), (_, _) -> new CrashingNodeService(nodes, new AtomicInteger(mutations)));
    }

    @Override
    protected int objects() {
        return nova.servers.size();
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

    @Tag("slow")
    @Tag("clouds")
    @Test
    void plans_the_example_and_creates_and_destroys_its_hosts() throws Exception {
        new ExampleRunner("jclouds", folder, nova.environment())
                .run(text -> text.replace("\"cloudstack\"", "\"openstack-nova\""), this::objects);
    }
}

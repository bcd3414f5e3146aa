package io.skep.drivers.jclouds;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.Found;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.DriverContract;
import io.skep.drivers.contract.ExampleRunner;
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

/** The driver keeps the contract through all of jclouds' code for OpenStack, down to HTTP. */
class NovaTest extends DriverContract {
    private final Nova nova = new Nova();
    private final NodeService nodes = ComputeServiceNodes.open(JcloudsProvider.OPENSTACK, Optional.empty(), nova.environment());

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
    protected Driver dyingAfter(int acts) {
        return new JcloudsDriver(Map.of(), (_, _) -> new DyingNodes(nodes, new AtomicInteger(acts)));
    }

    @Override
    protected int objects() {
        return nova.servers.size();
    }

    @Override
    protected Object foreign(HostTag tag) {
        nova.add(JcloudsMetadata.nameOf(tag));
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
    void a_server_is_asked_for_as_it_is_written() throws Exception {
        create();

        JsonNode asked = nova.asked.getFirst();
        assertThat(asked.path("flavorRef").asString()).isEqualTo("2");
        assertThat(asked.at("/security_groups/0/name").asString()).isEqualTo("swarm");
        assertThat(asked.path("user_data").asString())
                .asBase64Decoded()
                .asString()
                .startsWith("#cloud-config\nhostname: alpha");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 504})
    void an_answer_that_is_lost_makes_no_second_server(int heard) throws Exception {
        nova.losses.add(heard);

        assertThat(create().ready()).isTrue();
        assertThat(nova.asked).hasSize(1);
    }

    @Test
    void a_server_that_was_shut_down_is_started_by_create() throws Exception {
        Found host = create();
        nova.servers.values().forEach(server -> server.put("status", "SHUTOFF"));

        assertThat(create()).isEqualTo(host);
    }

    @Tag("slow")
    @Tag("clouds")
    @Test
    void the_example_is_planned_and_its_hosts_come_and_go() throws Exception {
        new ExampleRunner("jclouds", folder, nova.environment())
                .run(text -> text.replace("\"cloudstack\"", "\"openstack-nova\""), this::objects);
    }
}

package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.swarm.warning.StackWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a port which a Compose file keeps to one address is not published without consent. */
class LoopbackPortsTest {
    private static final String CONSENT = "accept_warnings = { port-on-all-addresses = \"A firewall closes it.\" }";
    private static final String REFUSAL = "See the hazard port-on-all-addresses. Nothing was changed.";
    private static final String HAZARD = StackWarnings.PORT_ON_ALL_ADDRESSES.label();
    private static final String PRIVATE = "'127.0.0.1:5432:5432'";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                PRIVATE,
                "'127.0.0.2::5432'",
                "'[::1]:5432-5433:5432-5433/udp'",
                "{ target: 5432, published: 5432, host_ip: '::1', mode: host }"
            })
    void a_plan_that_would_publish_the_port_is_refused_until_the_stack_consents(String port) throws IOException {
        Fleet fleet = deploy("", "");
        writeService("db:1", port);

        assertThat(fleet.runExpecting(8, "apply", "-auto-approve"))
                .contains(REFUSAL, "compose.yaml", "remove the entry", "accept_warnings", HAZARD);

        fleet.edit("stack \"shop\" {", "stack \"shop\" { " + CONSENT);
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).doesNotContain("Warning:");
    }

    @Test
    void a_new_service_is_refused_too_even_if_its_stack_has_values_that_are_hidden() throws IOException {
        Files.writeString(directory.resolve("password"), "tiger-lily-9");
        Fleet fleet = deploy("environment = { PASSWORD = sensitive(file(\"password\")) }", "");
        Files.writeString(
                directory.resolve("compose.yaml"),
                "services: { other: { image: 'db:1', environment: [PASSWORD], ports: [" + PRIVATE + "] } }");

        assertThat(fleet.runExpecting(8, "plan", "-refresh=false")).contains(REFUSAL);
    }

    @Test
    void a_service_that_publishes_the_port_keeps_it_and_the_hazard_but_gets_no_other() throws IOException {
        Fleet fleet = deploy(CONSENT, PRIVATE);
        fleet.edit(CONSENT, "");
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).contains(HAZARD);

        writeService("db:2", PRIVATE);
        assertThat(fleet.runSuccessfully("apply", "-auto-approve")).contains(HAZARD);
        fleet.runSuccessfully("plan", "-replace=service.shop_db");
        fleet.swarm()
                .removeByHand(
                        "services",
                        fleet.swarm().objects("services").getFirst().path("ID").asString());
        fleet.runSuccessfully("apply", "-auto-approve");

        writeService("db:2", "'127.0.0.1:5432-5433:5432-5433'");
        assertThat(fleet.runExpecting(8, "plan")).contains(REFUSAL);
    }

    @Test
    void a_later_file_that_publishes_the_port_on_all_addresses_needs_no_consent() throws IOException {
        Fleet fleet = deploy("", "");
        writeService("db:1", PRIVATE);
        Files.writeString(directory.resolve("public.yaml"), "services: { db: { ports: ['5432:5432'] } }");
        fleet.edit("\"compose.yaml\"", "[\"compose.yaml\", \"public.yaml\"]");

        assertThat(fleet.runSuccessfully("plan")).doesNotContain(HAZARD);
    }

    @Test
    void every_spelling_of_an_address_is_refused_until_the_entry_is_removed() throws IOException {
        Fleet fleet = deploy("", "");
        for (String port : List.of(
                "'10.0.0.5:5432:5432'",
                "'203.0.113.5:5000-5009:5432'",
                "'::1:5432:5432'",
                "'[fd00::5]::5432/tcp'",
                "'[::ffff:10.0.0.5]:5432:5432'",
                "'${BIND:-10.0.0.5}:5432:5432'",
                "'5432:5432', '10.0.0.5:5432:5432'",
                "{ target: 5432, host_ip: 10.0.0.5 }",
                "{ target: 5432, published: '5000-5009', host_ip: 'fd00::5', protocol: UDP }")) {
            writeService("db:1", port);
            assertThat(fleet.runExpecting(8, "plan")).as(port).contains(REFUSAL);
        }
        writeService("db:2", "");
        assertThat(fleet.runSuccessfully("plan")).doesNotContain("Warning");
    }

    @Test
    void a_networks_default_address_counts_as_the_ports() throws IOException {
        Fleet fleet = deploy("", "");
        Files.writeString(directory.resolve("compose.yaml"), """
                services: { db: { image: 'db:1', networks: [back], ports: ['5432:5432'] } }
                networks: { back: { driver_opts: { com.docker.network.bridge.host_binding_ipv4: 127.0.0.1 } } }
                """);

        assertThat(fleet.runExpecting(8, "plan")).contains(REFUSAL);
    }

    @Test
    void a_port_that_the_firewalls_close_is_not_opened_by_a_new_node_or_a_removed_firewall() throws IOException {
        Fleet fleet = deploy("", "");
        fleet.edit("engine {", "firewall {}\nengine {");
        writeService("db:1", PRIVATE);
        fleet.runSuccessfully("apply", "-auto-approve");
        String host = "host \"more\" {\ndriver \"simulated\" {}\nengine {}\nswarm { role = \"worker\" }\n%s\n}";

        Files.writeString(directory.resolve("more.hcl"), host.formatted(""));
        assertThat(fleet.runExpecting(8, "plan")).contains(REFUSAL);
        Files.writeString(directory.resolve("more.hcl"), host.formatted("firewall {}"));
        fleet.runSuccessfully("plan");

        fleet.edit("firewall {}", "");
        assertThat(fleet.runExpecting(8, "plan")).contains(REFUSAL);
        fleet.runSuccessfully("plan", "-destroy");
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:5432:5432, 80, 0",
        "127.0.0.1:5432:5432, 5432/udp, 0",
        "127.0.0.1::5432, 80, 0",
        "127.0.0.1:5432:5432, 5000-6000, 8",
        "127.0.0.1:53-54:53-54/udp, 54/udp, 8",
        "127.0.0.1::5432, 30005, 8"
    })
    void a_port_that_every_firewall_closes_is_only_a_hazard(String port, String allowed, int exitCode)
            throws IOException {
        Fleet fleet = deploy("", "");
        fleet.edit("engine {", "firewall { allow { ports = [\"" + allowed + "\"] } }\nengine {");
        writeService("db:1", "'" + port + "'");

        assertThat(fleet.runExpecting(exitCode, "plan")).contains(exitCode == 0 ? HAZARD : REFUSAL);
    }

    @Test
    void the_firewalls_must_be_on_every_node_before_the_port_is_published() throws IOException {
        Fleet fleet = deploy("", "");
        writeService("db:1", PRIVATE);
        fleet.edit("host \"m\" {", "host \"m\" {\nfirewall {}");
        assertThat(fleet.runExpecting(8, "plan")).contains(REFUSAL);

        fleet.edit("host \"w\" {", "host \"w\" {\nfirewall {}");
        assertThat(fleet.runExpecting(8, "plan", "-target=stack.shop")).contains(REFUSAL);

        String applied = fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(applied.lastIndexOf("Configure the firewall on"))
                .isPositive()
                .isLessThan(applied.indexOf("service.shop_db: Update"));
    }

    private Fleet deploy(String settings, String port) throws IOException {
        writeService("db:1", port);
        return new Fleet(directory, "stack \"shop\" { compose = \"compose.yaml\"  " + settings + " }");
    }

    private void writeService(String image, String port) throws IOException {
        Files.writeString(
                directory.resolve("compose.yaml"),
                "services: { db: { image: '" + image + "', ports: [" + port + "] } }");
    }
}

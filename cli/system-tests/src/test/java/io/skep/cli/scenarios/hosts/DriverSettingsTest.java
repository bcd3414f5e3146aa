package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.drivers.warning.HostWarnings;
import io.skep.plans.testing.ExpectedWarnings;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a plan interprets a driver block, without contacting any cloud. */
class DriverSettingsTest extends CommandFixture {
    private static final String CLOUD = "driver \"openstack\" { ssh_from = [\"198.51.100.7/32\"]  SETTINGS }";

    @Test
    void accepts_docker_machine_flags_as_settings_in_their_original_units() throws IOException {
        assertThat(plan(
                        "driver \"virtualbox\" { virtualbox-memory = 2048  virtualbox_cpu_count = 2  virtualbox-disk-size = \"5000\" }",
                        ""))
                .contains("will be created")
                .isEqualTo(plan("driver \"virtualbox\" { memory = \"2g\"  cpus = 2  disk = \"5000m\" }", ""));
        assertThat(plan(
                        CLOUD.replace("SETTINGS", "openstack-image-name = \"debian\"  openstack-sec-groups = \"a,b\""),
                        ""))
                .contains("will be created")
                .isEqualTo(plan(CLOUD.replace("SETTINGS", "image = \"debian\"  security_groups = [\"a\", \"b\"]"), ""));
    }

    @Test
    void rejects_a_setting_given_under_both_names_and_shows_its_location() throws IOException {
        assertThat(plan("driver \"virtualbox\" { cpus = 1  virtualbox-cpu-count = 2 }", ""))
                .contains("main.hcl line 2", "are two names for the same attribute");
    }

    @Test
    void refuses_a_data_path_port_that_the_firewall_would_block() throws IOException {
        String cloud = CLOUD.replace("SETTINGS", "image = \"debian\"");
        String blocked = plan(cloud, "data_path_port = 7777");
        ExpectedWarnings.assertRaised(HostWarnings.DATA_PATH_PORT_BLOCKED, blocked);
        assertThat(blocked).contains("opens 7777/udp", "-accept=data-path-port-blocked");
        assertThat(plan(cloud, "") + plan("driver \"simulated\" {}", "data_path_port = 7777"))
                .doesNotContain("Overlay");
    }

    @Test
    void does_not_warn_of_a_data_path_port_that_the_firewall_does_not_filter() throws IOException {
        assertThat(plan(
                        "driver \"hetzner\" { location = \"fsn1\"  ssh_from = [\"198.51.100.7/32\"] }",
                        "data_path_port = 7777"))
                .contains("will be created")
                .doesNotContain(HostWarnings.DATA_PATH_PORT_BLOCKED.id(), "opens 7777/udp");
    }

    @Test
    void rejects_ranges_and_ports_that_the_cloud_would_reject() throws IOException {
        assertThat(plan("driver \"digitalocean\" { region = \"fra1\"  ssh_from = [\"999.0.0.0/8\"] }", ""))
                .contains("not a valid CIDR range");
        assertThat(plan(CLOUD.replace("SETTINGS", "image = \"debian\"  open_ports = [\"0\"]"), ""))
                .contains("not a valid port");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            digitalocean | region = "fra1"  public_address = false
            hetzner      | location = "fsn1"  public_address = false
            openstack    | image = "debian"
            """)
    void plans_a_private_host_behind_a_jump_host_on_the_built_in_clouds(String driver, String settings)
            throws IOException {
        write("gate.hcl", "host \"gate\" { driver \"simulated\" {} }\n");
        String block = "driver \"" + driver + "\" { " + settings + "\njump { host = host.gate }\nport = PORT }";

        assertThat(plan(block.replace("PORT", "2222"), ""))
                .contains("will be created", "2222")
                .doesNotContain("Error");
        assertThat(plan(block.replace("PORT", "0"), "")).contains("port 0 is not between 1 and 65535");
    }

    private String plan(String driver, String swarm) throws IOException {
        writeTopology(
                "host \"a\" {\n" + driver + "\nengine {}\nswarm { role = \"manager\" }\n}\nswarm { " + swarm + " }\n");
        RunResult result = skep.run("plan", "-full", "-refresh=false", "-skip-preflight");
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }
}

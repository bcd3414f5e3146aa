package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a plan makes of a driver's block, where no cloud is asked. */
class DriverSettingsTest {
    private static final String CLOUD = "driver \"openstack\" { ssh_from = [\"198.51.100.7/32\"]  SETTINGS }";

    @TempDir
    private Path directory;

    @Test
    void flags_of_docker_machine_are_settings_in_their_own_units() throws IOException {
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
    void a_setting_under_both_its_names_is_refused_at_its_place() throws IOException {
        assertThat(plan("driver \"virtualbox\" { cpus = 1  virtualbox-cpu-count = 2 }", ""))
                .contains("main.hcl line 2", "are two names of one setting");
    }

    @Test
    void a_data_path_that_the_firewall_would_cut_is_warned_of() throws IOException {
        String cloud = CLOUD.replace("SETTINGS", "image = \"debian\"");
        assertThat(plan(cloud, "data_path_port = 7777")).contains("Overlays may be cut", "open 7777/udp");
        assertThat(plan(cloud, "") + plan("driver \"simulated\" {}", "data_path_port = 7777"))
                .doesNotContain("Overlays");
    }

    private String plan(String driver, String swarm) throws IOException {
        Files.writeString(
                directory.resolve("main.hcl"),
                "host \"a\" {\n" + driver + "\nengine {}\nswarm { role = \"manager\" }\n}\nswarm { " + swarm + " }\n");
        Left left = new SimulatedSkep(directory, new FakePace()).type("plan", "-refresh=false");
        return (left.out() + left.err()).replaceAll("\\s+", " ");
    }
}

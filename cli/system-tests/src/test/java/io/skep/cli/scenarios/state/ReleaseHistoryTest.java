package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the images that the history has of each run. */
class ReleaseHistoryTest extends FleetFixture {
    @BeforeEach
    void writeProject() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                service "web" {
                  image    = "web:1"
                  replicas = 1
                }
                """);
    }

    /** Applies the topology, and returns the image that the service then has. */
    private String release(String refresh) {
        succeed("apply", "-auto-approve", refresh);
        return swarm().objects("services")
                .getFirst()
                .at("/Spec/TaskTemplate/ContainerSpec/Image")
                .asString();
    }

    @Test
    void lists_each_release_with_its_digest_even_if_only_the_apply_could_resolve_it() throws IOException {
        succeed("apply", "-auto-approve", "-target=node.m");
        world.engine("m").registry().stubImage("web:1", "sha256:" + "1".repeat(64), "linux/amd64");
        world.engine("m").registry().stubImage("web:2", "sha256:" + "2".repeat(64), "linux/amd64");
        // Without a refresh, the plan does not ask the registry.
        String first = release("-refresh=false");
        edit("replicas = 1", "replicas = 2");
        release("-refresh=true");
        edit("web:1", "web:2");
        String second = release("-refresh=true");

        assertThat(List.of(first, second)).allMatch(image -> image.contains("@sha256:"));
        assertThat(unwrappedOutput(0, "history"))
                .contains("IMAGE 4 service.web done " + second + " 2 service.web done " + first);
        assertThat(unwrappedOutput(0, "history", "3")).contains("3 service.web done " + first);
        assertThat(succeed("history", "4", "-json")).contains("\"image\":\"" + second + "\"");
    }

    @Test
    void never_stores_a_sensitive_image() throws IOException {
        write("skep.skepvars", "tag = \"canary7\"\n");
        edit("service \"web\" {", "variable \"tag\" { sensitive = true }\nservice \"web\" {");
        edit("web:1", "web:${var.tag}");
        assertThat(release("-refresh=true")).startsWith("web:canary7");

        assertThat(succeed("history")).doesNotContain("IMAGE");
        assertThat(directory.resolve(".skep/state/run-1.json")).content().doesNotContain("canary7", "@sha256");
    }
}

package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests references to the services, networks and volumes of a stack. */
class StackReferencesTest {
    private static final String COMPOSE = """
        services:
          web: { image: "web:1", networks: [default, front] }
          db: { image: "db:1", volumes: ["db-data:/data"] }
        networks:
          front: { name: public }
        volumes:
          db-data:
        """;

    private static final String BLOCKS = """
        stack "shop" { compose = "compose.yaml" }
        volume "db" {
          name = stack.shop.volumes["db-data"].name
          host = host.w[1]
        }
        service "other" {
          image    = "other:1"
          networks = [stack.shop.networks.default]
        }
        """;

    @TempDir
    private Path directory;

    private Fleet fleet;

    @BeforeEach
    void applyStack() throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
        fleet = new Fleet(directory, BLOCKS);
    }

    @Test
    void a_volume_takes_its_name_from_the_stack_whose_service_waits_for_it() {
        assertThat(fleet.runSuccessfully("state", "show", "service.shop_db"))
                .contains("node.labels.io.skep.volume.shop_db-data==true");
        assertThat(fleet.runSuccessfully("state", "show", "service.other")).contains("shop_default");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_reference_depends_on_its_resource_only() throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE.replace(":1", ":2"));
        assertThat(fleet.runSuccessfully("plan", "-target=service.other")).doesNotContain("web:2", "db:2");

        for (String use : List.of(
                "env = { WEB = \"${stack.shop.services.web.service_id}:80\" }",
                "depends_on = [stack.shop.services.web]")) {
            fleet.edit("\"other:1\"", "\"other:1\"\n" + use);
            assertThat(fleet.runSuccessfully("plan", "-target=service.other"))
                    .contains("web:2")
                    .doesNotContain("db:2");
            fleet.edit(use, "");
        }
    }

    @Test
    void a_stacks_service_can_trigger_a_replacement() throws IOException {
        fleet.edit("\"other:1\"", "\"other:1\"\nlifecycle { replace_triggered_by = [stack.shop.services.web] }");
        Files.writeString(directory.resolve("compose.yaml"), COMPOSE.replace("db:1", "db:2"));
        assertThat(fleet.runSuccessfully("plan")).doesNotContain("service.other must be replaced");

        Files.writeString(directory.resolve("compose.yaml"), COMPOSE.replace("web:1", "web:2"));
        assertThat(fleet.runSuccessfully("plan")).contains("service.other must be replaced");
    }

    @Test
    void outputs_of_a_repeated_stack_are_resolved_by_a_saved_plan() throws IOException {
        Files.writeString(directory.resolve("blog.yaml"), "services: { web: { image: \"blog:1\" } }");
        Files.writeString(directory.resolve("blog.hcl"), """
            stack "blog" {
              for_each = toset(["a", "b"])
              compose  = "blog.yaml"
            }
            output "ids" { value = length(distinct([for key in ["a", "b"] : stack.blog[key].services.web.service_id])) }
            output "names" { value = "${stack.blog["a"].services.web.name} ${stack.shop.networks.front.name}" }
            output "keys" { value = join(",", keys(stack.shop.services)) }
            """);

        fleet.runSuccessfully("plan", "-out=saved");

        assertThat(fleet.runSuccessfully("apply", "saved")).contains("ids = 2", "blog-a_web public", "db,web");
    }

    @Test
    void a_wrong_key_lists_the_right_ones() throws IOException {
        fleet.edit("networks.default", "networks.back");

        assertThat(fleet.runExpecting(1, "validate"))
                .contains("stack.shop has no \"back\" among its networks. It has \"default\", \"front\".");
    }

    @Test
    void an_address_from_a_plan_is_answered_with_the_reference() throws IOException {
        fleet.edit("stack.shop.networks.default]", "network.shop_default]\ndepends_on = [service.shop_web]");

        assertThat(fleet.runExpecting(1, "validate"))
                .contains("write stack.shop.networks.default.", "write stack.shop.services.web.");
    }
}

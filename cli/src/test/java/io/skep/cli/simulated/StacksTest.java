package io.skep.cli.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.simulated.SimulatedSkep.Left;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the command line plans, applies, removes and rejects stacks. */
class StacksTest {

    private static final String HOSTS = """
            host "m" {
              driver "simulated" {}
              engine { version = "28.5" }
              swarm { role = "manager" }
            }
            """;
    private static final String STACK = "stack \"shop\" { compose = \"compose.yaml\" }\n";
    private static final String BOTH = """
            services:
              web: { image: "nginx:1.27", networks: [front], secrets: [db], configs: [page] }
              cache: { image: "redis:7", networks: [back] }
            networks: { front: , back: }
            secrets: { db: { file: db.txt } }
            configs: { page: { content: hello } }
            """;
    private static final String ONE = """
            services:
              web: { image: "nginx:1.27", networks: [front] }
            networks: { front: }
            """;

    @TempDir
    private Path directory;

    private SimulatedSkep here = new SimulatedSkep(Path.of(""), new FakePace());

    @BeforeEach
    void directory() throws IOException {
        here = new SimulatedSkep(directory, new FakePace());
        write("main.hcl", HOSTS + STACK);
        write("db.txt", "swordfish");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    @Test
    void destroys_resources_removed_from_the_compose_file() throws IOException {
        write("compose.yaml", BOTH);
        assertThat(here.type("apply", "-auto-approve").err()).isEmpty();

        write("compose.yaml", ONE);
        Left plan = here.type("plan");
        Left pruned = here.type("apply", "-auto-approve");

        assertThat(plan.out())
                .contains(
                        "service.shop_cache will be destroyed",
                        "network.shop_back will be destroyed",
                        "secret.shop_db will be destroyed",
                        "config.shop_page will be destroyed",
                        "service.shop_web will be updated in place",
                        "Plan: 0 to add, 1 to change, 4 to destroy.");
        assertThat(pruned.exit()).as(pruned.out()).isZero();
        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void a_removed_block_must_name_the_stacks_resources_instead_of_the_stack() throws IOException {
        write("compose.yaml", ONE);
        here.type("apply", "-auto-approve");
        String keep = "removed {\n  from = %s\n  lifecycle { destroy = false }\n}\n";

        write("main.hcl", HOSTS + keep.formatted("stack.shop"));
        Left whole = here.type("apply", "-auto-approve");
        write("main.hcl", HOSTS + keep.formatted("service.shop_web") + keep.formatted("network.shop_front"));
        Left parts = here.type("plan");

        assertThat(whole.exit()).isEqualTo(1);
        assertThat(whole.err()).contains("Removed block does not refer to a resource");
        assertThat(parts.out()).contains("service.shop_web will be removed from the state", "0 to destroy");
    }

    @Test
    void rejects_moving_a_stack_if_its_resources_would_be_recreated() throws IOException {
        write("compose.yaml", ONE);
        here.type("apply", "-auto-approve");

        write(
                "main.hcl",
                HOSTS + STACK.replace("shop", "store") + "moved {\n  from = stack.shop\n  to = stack.store\n}\n");
        Left moved = here.type("apply", "-auto-approve");
        write("main.hcl", HOSTS + STACK);

        assertThat(moved.exit()).as(moved.out()).isEqualTo(1);
        assertThat(moved.err()).contains("Cannot move resource", "stack.shop (main.hcl:", "Keep the old name");
        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void moves_a_stack_whose_resources_keep_their_names() throws IOException {
        write("compose.yaml", ONE);
        write("main.hcl", HOSTS + STACK.replace("shop", "shop-a"));
        here.type("apply", "-auto-approve");

        write("main.hcl", HOSTS + """
                stack "shop" {
                  for_each = toset(["a"])
                  compose  = "compose.yaml"
                }
                moved {
                  from = stack.shop-a
                  to   = stack.shop["a"]
                }
                """);

        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void destroys_all_resources_of_a_stack_removed_from_the_topology() throws IOException {
        write("compose.yaml", BOTH);
        here.type("apply", "-auto-approve");

        write("main.hcl", HOSTS);

        assertThat(here.type("plan").out()).contains("Plan: 0 to add, 0 to change, 6 to destroy.");
        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void a_changed_secret_updates_the_service_that_uses_it() throws IOException {
        write("compose.yaml", BOTH);
        assertThat(here.type("apply", "-auto-approve").err()).isEmpty();

        write("db.txt", "marlin");
        Left moved = here.type("apply", "-auto-approve");

        assertThat(moved.out())
                .containsSubsequence(
                        "Create secret shop_db: done",
                        "Update service shop_web: done",
                        "Remove secret shop_db (deposed): done");
        assertThat(here.type("plan").out()).contains("No changes.");
    }

    @Test
    void secret_values_appear_in_no_file_or_output() throws IOException {
        write("compose.yaml", BOTH);

        Left plan = here.type("plan", "-out=saved");
        Left made = here.type("apply", "saved");

        assertThat(made.exit()).as(made.out() + made.err()).isZero();
        assertThat(plan.out() + made.out() + made.err()).doesNotContain("swordfish", "c3dvcmRmaXNo");
        try (Stream<Path> files = Files.walk(directory)) {
            List<Path> written = files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("db.txt"))
                    .filter(file -> !file.toString().contains("simulated"))
                    .toList();
            assertThat(written).hasSizeGreaterThan(2);
            for (Path file : written) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as(file.toString())
                        .doesNotContain("swordfish", "c3dvcmRmaXNo");
            }
        }
    }

    @Test
    void rereads_a_dotenv_secret_on_apply_and_never_stores_it() throws IOException {
        write("compose.yaml", "services: { web: { image: nginx } }\nsecrets: { own: { environment: OWN } }\n");
        write(".env", "OTHER=1\nOWN='sword $fish'\n");
        Left plan = here.type("plan", "-out=saved");
        assertThat(plan.exit()).as(plan.out() + plan.err()).isZero();

        Left made = here.type("apply", "saved");

        assertThat(made.exit()).as(made.out() + made.err()).isZero();
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(Files.readString(directory.resolve("saved")))
                .contains("secret.shop_own")
                .doesNotContain("sword");
        assertThat(Files.readString(directory.resolve(".skep/state.json"))).doesNotContain("sword");
        write(".env", "OWN=another\n");
        assertThat(here.type("plan").out()).contains("secret.shop_own must be replaced");
    }

    @Test
    void a_saved_plan_is_applied_after_its_compose_file_is_gone() throws IOException {
        write("compose.yaml", ONE);
        here.type("plan", "-out=saved");

        Files.delete(directory.resolve("compose.yaml"));
        Left made = here.type("apply", "saved");

        assertThat(made.exit()).as(made.out() + made.err()).isZero();
        assertThat(made.out()).contains("Create service shop_web: done");
    }

    @Test
    void rejects_a_block_with_the_same_address_as_a_stack_resource() throws IOException {
        write("compose.yaml", ONE);
        write("main.hcl", HOSTS + STACK + "service \"shop_web\" { image = \"nginx\" }\n");

        Left plan = here.type("plan");

        assertThat(plan.exit()).isEqualTo(1);
        assertThat(plan.out() + plan.err()).contains("Duplicate resource", "service.shop_web is already declared");
    }

    @Test
    void a_service_can_depend_on_a_whole_stack() throws IOException {
        write("compose.yaml", ONE);
        write("main.hcl", HOSTS + STACK + """
                        service "after" {
                          image      = "alpine"
                          depends_on = [stack.shop]
                          labels     = { of = stack.shop.name }
                        }
                        """);

        Left made = here.type("apply", "-auto-approve");

        assertThat(made.out())
                .containsSubsequence(
                        "Wait for service shop_web to converge: done", "Create service after: done", "Apply complete");
    }

    @Test
    void reports_a_missing_external_secret_when_it_is_needed() throws IOException {
        write(
                "compose.yaml",
                "services: { web: { image: nginx, secrets: [x] } }\nsecrets: { x: { external: true } }\n");

        Left made = here.type("apply", "-auto-approve");

        assertThat(made.exit()).isNotZero();
        assertThat(made.out() + made.err()).contains("The swarm has no secret for secret.x");
    }

    @Test
    void targets_a_single_resource_of_a_stack() throws IOException {
        write("compose.yaml", BOTH);
        write("main.hcl", HOSTS);
        here.type("apply", "-auto-approve");
        write("main.hcl", HOSTS + STACK);

        Left plan = here.type("plan", "-target=service.shop_cache");

        assertThat(plan.out())
                .contains("service.shop_cache will be created", "network.shop_back will be created")
                .doesNotContain("shop_web");
    }

    @Test
    void shows_the_source_lines_of_an_invalid_compose_file() throws IOException {
        write("compose.yaml", "services:\n  web:\n    imag: nginx\n");

        Left left = here.type("validate");

        assertThat(left.exit()).isNotZero();
        assertThat(left.out() + left.err())
                .contains("on compose.yaml line 3", "3:     imag: nginx", "Did you mean \"image\"?");
    }
}

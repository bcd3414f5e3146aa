package io.skep.cli.scenarios.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.vms.ProviderVmsFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Verifies what skep says of a {@code generic} server that does not answer, whose machine it can never delete. */
@Tag("long")
class SilentServerTest extends ProviderVmsFixture {

    private static final String SERVERS = """
            skep { name = "shop" }
            terraform {
              required_providers {
                fake = { source = "example/fake" }
              }
            }
            resource "fake_vm" "all" {
              for_each = toset(["alpha", "bravo", "spare"])
              name     = each.key
              image    = "one"
              memory   = 1
            }
            """;

    @Override
    public void editFirstTopology() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), SERVERS);
    }

    @BeforeEach
    void createSwarmOnServers() throws IOException {
        logins.scanKeys();
        declareHost("alpha", "manager");
        declareHost("bravo", "worker");
        apply();
    }

    @Test
    void status_advises_a_new_address_for_a_server_with_a_volume() throws IOException {
        Files.writeString(directory.resolve("db.hcl"), "volume \"db\" { host = host.bravo }\n");
        apply();
        world.takeDown("bravo");

        assertThat(status()).contains("Set the server's address in host.bravo").doesNotContain("-replace=host.");
    }

    @Test
    void status_advises_a_new_address_for_the_only_manager() {
        world.takeDown("alpha");

        assertThat(status())
                .contains("set the address of a new server in host.alpha")
                .doesNotContain("-replace=host.");
    }

    @Test
    void the_plan_that_removes_it_says_what_stays_there() throws IOException {
        world.takeDown("bravo");
        Files.delete(directory.resolve("bravo.hcl"));

        assertThat(apply())
                .contains("engine.bravo will be removed from the state", "as with -lost=bravo", "lost-host-may-run")
                .doesNotContain("-forget-unreachable");
    }

    @Test
    void nothing_of_it_is_forgotten_while_its_volume_is_not_given_up() throws IOException {
        Files.writeString(directory.resolve("db.hcl"), "volume \"db\" { host = host.bravo }\n");
        apply();
        world.takeDown("bravo");
        Files.delete(directory.resolve("bravo.hcl"));
        Files.writeString(directory.resolve("db.hcl"), "volume \"db\" { host = host.alpha }\n");

        RunResult result = run("apply", "-auto-approve");

        assertThat(result.exit()).isNotZero();
        assertThat(result.out() + result.err()).contains("-lost=bravo");
        assertThat(succeed("state", "list")).contains("engine.bravo");
    }

    @Test
    void a_new_address_without_the_flag_is_one_error() throws IOException {
        Files.writeString(directory.resolve("db.hcl"), "volume \"db\" { host = host.bravo }\n");
        apply();
        world.takeDown("bravo");
        Files.writeString(directory.resolve("bravo.hcl"), hostBlock("bravo", "spare", "worker"));

        assertThat(refusal()).containsOnlyOnce("Error: ").contains("-lost=bravo");
    }

    private void declareHost(String name, String role) throws IOException {
        Files.writeString(directory.resolve(name + ".hcl"), hostBlock(name, name, role));
    }

    private String hostBlock(String name, String server, String role) {
        String address = world.machines().all().stream()
                .filter(machine -> machine.tag().name().equals(server))
                .findFirst()
                .orElseThrow()
                .address();
        return """
                host "%s" {
                  driver "generic" { address = "%s" }
                  engine {}
                  swarm { role = "%s" }
                }
                """.formatted(name, address, role);
    }

    private String status() {
        RunResult result = run("status");
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }
}

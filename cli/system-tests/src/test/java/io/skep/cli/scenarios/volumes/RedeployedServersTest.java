package io.skep.cli.scenarios.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.vms.ProviderVmsFixture;
import io.skep.swarm.volume.copy.SimulatedVolumes;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An apply after a destroy on existing servers, at which its plan cannot look. */
class RedeployedServersTest extends ProviderVmsFixture {

    private static final String SERVERS = """
            skep { name = "shop" }
            terraform {
              required_providers {
                fake = { source = "example/fake" }
              }
            }
            resource "fake_vm" "all" {
              for_each = toset(["alpha", "bravo"])
              name     = each.key
              image    = "one"
              memory   = 1
            }
            """;

    private static final String VOLUME = "volume \"db\" { host = host.bravo }";
    private static final String DATA = SimulatedVolumes.dataFile("db");

    @Override
    public void editFirstTopology() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), SERVERS);
    }

    @BeforeEach
    void leaveTheServersTopology() throws IOException {
        logins.scanKeys();
        directory = Files.createDirectory(directory.resolve("cluster"));
    }

    private void deployAndDestroy(String blocks) throws IOException {
        declare(blocks);
        succeed("apply", "-auto-approve");
        world.write("bravo", DATA, "rows");
        succeed("destroy", "-auto-approve");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "volume \"db\" { host = host.bravo }"})
    void a_service_returns_to_the_server_that_has_its_undeclared_volumes(String block) throws IOException {
        String service = """
                service "pg" {
                  image = "postgres:17"
                  %s
                  mount { source = "db"  target = "/data" }
                  mount { source = "wal"  target = "/wal" }
                }
                """;
        deployAndDestroy(service.formatted("host = host.bravo") + block);
        declare(service.formatted(""));

        succeed("apply", "-auto-approve");

        assertThat(succeed("volume", "list")).containsPattern("db +bravo").containsPattern("wal +bravo");
        assertThat(world.file("bravo", DATA)).contains("rows");
        succeed("plan", "-detailed-exitcode");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bravo", "alpha"})
    void the_volume_gets_its_data_back_on_either_server(String host) throws IOException {
        deployAndDestroy(VOLUME);
        declare(VOLUME.replace("bravo", host));
        assertThat(succeed("apply", "-auto-approve")).contains("has its data back from db.old-1 on bravo");
        assertThat(world.file(host, DATA)).contains("rows");
        succeed("plan", "-detailed-exitcode");
    }

    @Test
    void replace_starts_empty() throws IOException {
        deployAndDestroy(VOLUME);
        succeed("apply", "-auto-approve", "-replace=volume.db");
        assertThat(world.file("bravo", DATA)).contains("");
        assertThat(world.file("bravo", SimulatedVolumes.dataFile("db.old-1"))).contains("rows");
    }

    private void declare(String blocks) throws IOException {
        StringBuilder topology = new StringBuilder(blocks + "\nswarm {}\n");
        world.machines()
                .all()
                .forEach(vm -> topology.append("""
                host "%1$s" {
                  driver "generic" { address = "%2$s" }
                  engine {}
                  swarm { role = "%3$s" }
                }
                """.formatted(
                        vm.tag().name(), vm.address(), vm.tag().name().equals("alpha") ? "manager" : "worker")));
        Files.writeString(directory.resolve("main.hcl"), topology);
    }
}

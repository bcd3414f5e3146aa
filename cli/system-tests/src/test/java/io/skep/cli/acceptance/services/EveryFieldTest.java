package io.skep.cli.acceptance.services;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.scenarios.fields.FieldScenarios;
import io.skep.plans.apply.Pace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scenarios for all fields against the newest available real engine, from Debian sid, to reveal values that it
 * rejects, drops or normalizes. Services have no tasks unless the field under test concerns tasks. {@link
 * ServiceFieldsTest} checks that fields take effect in containers.
 *
 * <p>The node and swarm scenarios are slow: there is only one of each, so their fields need many sequential applies.
 */
@Tag("slow")
@Tag("fields")
class EveryFieldTest extends FieldScenarios {
    private static final String FLEET = """
            skep { name = "every-field" }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }
            host "one" {
              driver "lab" { system = "debian:trixie" }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }
            host "two" {
              driver "lab" { system = "debian:trixie"  with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "worker" }
            }
            """;

    @TempDir
    private static Path root;

    private static Example example;

    private String fleet = FLEET;

    @BeforeAll
    static void createHostsWithNewestEngineAvailable() throws IOException, InterruptedException {
        example = Example.fromText(FLEET, "every-field", root);
        example.skep().succeed("apply", "-auto-approve", "-target=host.one", "-target=host.two");
        for (String host : List.of("one", "two")) {
            EnginePlugins.installSecretAndLogPlugins(example.lab(), host);
        }
        EnginePlugins.installIpamPlugins(example.lab(), "two");
        example.lab().offerNewerEngine("one");
    }

    @AfterEach
    void destroySwarmAndKeepHosts() throws IOException, InterruptedException {
        Files.writeString(directory().resolve("main.hcl"), FLEET.replaceAll("swarm .*", ""));
        example.skep().succeed("apply", "-auto-approve");
    }

    @AfterAll
    static void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Override
    protected void node_fields_converge() throws IOException {
        verifyNodeFields();
    }

    @Test
    @Override
    protected void swarm_fields_converge() throws IOException, InterruptedException {
        verifySwarmFields();
    }

    @Override
    protected Path directory() {
        return example.directory();
    }

    @Override
    protected Pace clock() {
        return Pace.real();
    }

    @Override
    protected String driverBlock() {
        return "driver \"lab\" { system = \"debian:trixie\"  with_engine = true }";
    }

    @Override
    protected boolean shouldBatchFields() {
        return true;
    }

    @Override
    protected String baseTopology() {
        return fleet;
    }

    @Override
    protected Map<String, String> serviceAttributes() {
        return Map.of("image", "\"web:1\"", "replicas", "0");
    }

    /** Makes trixie's engine the manager for the network scenario, because 28.5 assigns networks no IPv6 subnet. */
    @BeforeEach
    void useTrixieManagerForNetworks(TestInfo test) {
        if (test.getDisplayName().startsWith("network_fields_converge")) {
            fleet = FLEET.replace("worker", "manager").replaceFirst("manager", "worker");
        }
    }
}

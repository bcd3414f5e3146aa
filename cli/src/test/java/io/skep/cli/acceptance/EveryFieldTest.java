package io.skep.cli.acceptance;

import io.skep.cli.simulated.FieldScenarios;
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
 * The scenarios of all fields on the newest real engine there is, Debian sid's: what it refuses, drops or spells otherwise shows here. Services have no
 * tasks, but for those whose field is about them; that fields arrive in containers is {@link ServiceFieldsTest}'s.
 * A node and the swarm are there once, so that their fields take many applies one after the other: those two are slow.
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
    static void the_manager_is_to_get_the_newest_engine() throws IOException, InterruptedException {
        example = Example.written(FLEET, "every-field", root);
        example.skep().must("apply", "-auto-approve", "-target=host.one", "-target=host.two");
        for (String host : List.of("one", "two")) {
            EnginePlugins.ofSecretsAndLogs(example.lab(), host);
        }
        EnginePlugins.ofAddresses(example.lab(), "two");
        example.lab().offerNewerEngine("one");
    }

    @AfterEach
    void the_swarm_ends_and_its_hosts_stay() throws IOException, InterruptedException {
        Files.writeString(directory().resolve("main.hcl"), FLEET.replaceAll("swarm .*", ""));
        example.skep().must("apply", "-auto-approve");
    }

    @AfterAll
    static void nothing_is_left() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Override
    protected void of_a_node() throws IOException {
        walkNode();
    }

    @Test
    @Override
    protected void of_the_swarm() throws IOException, InterruptedException {
        walkSwarm();
    }

    @Override
    protected Path directory() {
        return example.directory();
    }

    @Override
    protected Pace pace() {
        return Pace.real();
    }

    @Override
    protected String driver() {
        return "driver \"lab\" { system = \"debian:trixie\"  with_engine = true }";
    }

    @Override
    protected boolean together() {
        return true;
    }

    @Override
    protected String fleet() {
        return fleet;
    }

    @Override
    protected Map<String, String> service() {
        return Map.of("image", "\"web:1\"", "replicas", "0");
    }

    @BeforeEach
    void networks_are_led_by_trixies_engine_as_28_5_gives_none_an_ipv6_subnet(TestInfo test) {
        if (test.getDisplayName().startsWith("of_a_network")) {
            fleet = FLEET.replace("worker", "manager").replaceFirst("manager", "worker");
        }
    }
}

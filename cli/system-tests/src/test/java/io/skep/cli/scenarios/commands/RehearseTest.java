package io.skep.cli.scenarios.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.rehearsal.ClusterCopy;
import io.skep.cli.scenarios.harness.CommandFixture;
import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.format.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("long")
class RehearseTest extends CommandFixture {
    private static final String TOPOLOGY = """
            skep { name = "shop" }
            variable "password" {
              sensitive = true
            }
            host "m" {
              count = 3
              driver "simulated" {}
              engine { version = "27.5" }
              swarm { role = "manager" }
            }
            secret "password" { value = var.password }
            service "web" {
              image    = "web:1"
              replicas = 3
              env      = { PEER = host.m[0].address, URL = "db://${var.password}@${host.m[1].address}" }
              secret { source = secret.password }
            }
            """;

    @BeforeEach
    void setPassword() {
        skep = skep.with(Map.of("SKEP_VAR_password", "canary-one"));
    }

    @Test
    void reports_an_engine_upgrade_and_leaves_the_cluster_and_its_state_alone() throws IOException {
        apply(TOPOLOGY + """
                hook "note" {
                  on    = ["before_drain"]
                  local = ["touch", "hook-ran"]
                }
                """);
        edit("27.5", "28.5");
        succeed("plan"); // a simulated engine learns of the newest managers when it is next read
        Map<Path, String> files = clusterFiles();

        JsonNode report = report(0);

        assertThat(titles(report).stream().filter(title -> title.startsWith("Drain")))
                .hasSize(3);
        assertThat(report.path("quorum").toString()).isEqualTo("{\"lowest_margin\":0,\"up\":2,\"managers\":3}");
        assertThat(report.path("services").toString())
                .isEqualTo("[{\"name\":\"web\",\"before\":3,\"lowest\":3,\"after\":3,\"task_error\":null}]");
        assertThat(report.path("steps").toString()).doesNotContain("service.web", "secret.password", "hook");
        assertThat(report.path("not_reproduced").toString()).contains("Hooks do not run.", "placeholders");
        assertThat(clusterFiles()).isEqualTo(files);
        assertThat(directory.resolve(".skep/rehearsal/copy")).doesNotExist();
    }

    @Test
    void starts_from_the_state_and_counts_the_replicas() throws IOException {
        apply(TOPOLOGY + "service \"old\" { image = \"old:1\" }");
        edit("replicas = 3", "replicas = 2");
        edit("service \"old\"", "service \"new\"");

        assertThat(unwrappedOutput(0, "rehearse"))
                .contains(
                        "SERVICE BEFORE LOWEST AFTER new - - 1 old 1 0 - web 3 2 2",
                        "Lowest quorum margin: 1 (3 of 3 managers up)")
                .contains("The rehearsal passed. The real cluster was not changed.");
        assertThat(titles(report(0, "-target=service.new"))).isNotEmpty().allMatch(title -> title.contains("new"));
    }

    @Test
    void rotates_a_placeholder_when_a_sensitive_value_changes() throws IOException {
        apply(TOPOLOGY);

        JsonNode report = report(0, "-var=password=canary-two");

        assertThat(titles(report)).containsSubsequence("Create secret password", "Update service web");
        assertThat(report.toString()).doesNotContain("canary");
    }

    @Test
    void a_failed_change_has_the_exit_code_of_apply() throws IOException {
        apply(TOPOLOGY);
        edit("replicas = 3", "constraints = [\"node.labels.disk == ssd\"]");

        JsonNode report = report(11, "-accept=no-suitable-node");

        assertThat(report.path("result").asString()).isEqualTo("failed");
        assertThat(report.at("/failures/0/error").asString()).contains("no suitable node");
        assertThat(report.at("/services/0/lowest").asInt()).isZero();
        assertThat(directory.resolve(".skep/rehearsal/copy")).doesNotExist();
    }

    @Test
    void replaces_a_host_and_names_the_changes_that_it_cannot_try() throws IOException {
        apply(TOPOLOGY.replace("@${host.m[1].address}", ""));
        edit(
                "secret \"password\"",
                "archive \"base\" {\nfile = \"base.tar\"\nbuild = [\"touch\", \"built\"]\n}\nsecret \"password\"");

        JsonNode report = report(0, "-replace=host.m[2]");

        assertThat(titles(report))
                .anyMatch(title -> title.startsWith("Demote"))
                .anyMatch(title -> title.startsWith("Create host"));
        assertThat(report.path("not_rehearsed").toString()).isEqualTo("[\"archive.base\"]");
        assertThat(directory.resolve("built")).doesNotExist();
    }

    @Test
    void leaves_firewalls_out_of_the_copy() throws IOException {
        apply(TOPOLOGY.replace("swarm {", "firewall {}\nswarm {"));
        edit("firewall {}", "firewall { ssh_from = [\"0.0.0.0/0\"] }");
        edit("web:1", "web:2");

        JsonNode report = report(0);

        assertThat(report.path("steps").toString()).contains("service.web").doesNotContain("firewall");
        assertThat(report.path("not_rehearsed").toString()).contains("firewall.m[0]");
    }

    @Test
    void rehearses_a_source_edit_and_rebuilds_no_other_image() throws IOException {
        for (String name : List.of("app", "other")) {
            Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("Dockerfile"), "FROM scratch\n");
        }
        apply(TOPOLOGY.replace("\"web:1\"", "image.app.name") + """
                image "app" { context = "./app" }
                image "other" { context = "./other" }
                service "other" { image = image.other.name }
                """);
        write("app/page", "new");

        JsonNode report = report(0);

        assertThat(titles(report))
                .containsSubsequence("Build image app", "Update service web")
                .noneMatch(title -> title.contains("other"));
        assertThat(report.path("not_rehearsed")).isEmpty();
    }

    @Test
    void rehearses_a_first_apply_without_creating_a_state() throws IOException {
        writeTopology(TOPOLOGY.replace("driver \"simulated\" {}", "driver \"lab\" {}"));

        assertThat(unwrappedOutput(0, "rehearse", "-simulated")).contains("web - - 3", "Hosts are simulated");
        assertThat(new LocalStateStore(
                                directory.resolve(".skep"), Components.real().types(), clock)
                        .load())
                .isEmpty();
    }

    @Test
    void removes_what_a_killed_rehearsal_left_but_not_a_running_one() throws IOException {
        apply(TOPOLOGY);
        Path leftover = Files.createDirectories(directory.resolve(".skep/rehearsal/copy/.skep"));

        try (ClusterCopy _ = ClusterCopy.acquire(directory.resolve(".skep"))) {
            assertThat(unwrappedOutput(4, "rehearse")).contains("Another rehearsal");
            assertThat(leftover).exists();
        }

        assertThat(unwrappedOutput(0, "rehearse")).contains("an earlier rehearsal left behind", "nothing to rehearse");
        assertThat(leftover).doesNotExist();
    }

    private void apply(String topology) throws IOException {
        writeTopology(topology);
        succeed("apply", "-auto-approve");
    }

    private JsonNode report(int exitCode, String... flags) {
        String[] arguments =
                Stream.concat(Stream.of("rehearse", "-json"), Stream.of(flags)).toArray(String[]::new);
        return JsonMapper.shared()
                .readTree(expect(exitCode, arguments).out().lines().toList().getLast())
                .required("rehearsal");
    }

    private static List<String> titles(JsonNode report) {
        return report.path("steps")
                .valueStream()
                .map(step -> step.path("title").asString())
                .toList();
    }

    /** Returns the content of every file except the locks, which includes the state and the simulated cluster. */
    private Map<Path, String> clusterFiles() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (!directory.relativize(file).toString().matches(".*/(lock[^/]*|free-\\d+)")) {
                    contents.put(file, Sha256.hex(Files.readAllBytes(file)));
                }
            }
        }
        return contents;
    }
}

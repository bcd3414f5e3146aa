package io.skep.cli.scenarios.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.invariants.RevokedAccess;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.warning.PlanWarnings;
import io.skep.provision.warning.EngineWarnings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests planning, applying, rotating, renewing and removing TLS certificates for engines on simulated hosts. */
@Tag("long")
class TlsTest extends FleetFixture {

    private static final String TOPOLOGY = """
            skep { name = "shop" }
            host "m" {
              count = 3
              driver "simulated" {}
              engine {
                tls { listen = "0.0.0.0" }
              }
              swarm { role = "manager" }
            }
            tls {
              clients = ["alice", "bob"]
              overlap = "24h"
              rotate { ca = 0 }
            }
            """;

    @BeforeEach
    void setUp() throws Exception {
        writeTopology(TOPOLOGY);
        succeed("apply", "-auto-approve");
    }

    @Test
    void issues_engine_and_client_certificates_and_the_next_plan_is_empty() throws Exception {
        assertThat(world.file("m-0", "/etc/docker/server.pem")).isPresent();
        assertThat(world.file("m-0", "/etc/docker/ca.pem")).isEqualTo(world.file("m-2", "/etc/docker/ca.pem"));
        assertThat(world.file("m-1", "/etc/systemd/system/docker.socket.d/skep.conf")
                        .orElseThrow())
                .contains("ListenStream=0.0.0.0:2376");
        assertThat(directory.resolve(".skep/tls/alice/key.pem")).exists();
        assertThat(directory.resolve(".skep/tls/bob/cert.pem")).exists();
        assertNoChanges();
        String state = expect(0, "state", "pull").out();
        assertThat(state).contains("BEGIN CERTIFICATE").doesNotContain("PRIVATE KEY");
    }

    @Test
    void rotates_the_ca_and_drops_the_previous_one_after_the_overlap() throws Exception {
        writeTopology(TOPOLOGY.replace("ca = 0", "ca = 1"));
        String before = world.file("m-0", "/etc/docker/server.pem").orElseThrow();

        RunResult planned = skep.run("plan");
        assertThat(planned.out())
                .contains("rotation", "\"issued by the previous CA\" -> \"valid\"")
                .contains("6 to change")
                .containsSubsequence("Nodes drained, in this order", "(engine restart; 1 at a time)");
        RunResult rotated = expect(0, "apply", "-auto-approve");
        assertThat(rotated.out())
                .containsSubsequence("Configure Docker Engine on m", "Issue a client certificate for alice");
        assertThat(world.file("m-0", "/etc/docker/server.pem")).hasValue(before);
        assertThat(world.file("m-0", "/etc/docker/ca.pem").orElseThrow().split("BEGIN CERTIFICATE", -1))
                .hasSize(3);
        assertNoChanges();

        clock.pause(Duration.ofHours(25));
        assertThat(skep.run("plan").out()).contains("the overlap with the previous CA has ended");
        succeed("apply", "-auto-approve");
        assertThat(world.file("m-0", "/etc/docker/ca.pem").orElseThrow().split("BEGIN CERTIFICATE", -1))
                .hasSize(2);
        assertThat(world.file("m-0", "/etc/docker/server.pem").orElseThrow()).isNotEqualTo(before);
        assertNoChanges();
    }

    @Test
    void a_removed_client_is_rejected_at_once_despite_the_overlap() throws Exception {
        String bob = certificateOf("bob");
        writeTopology(TOPOLOGY.replace("ca = 0", "ca = 1"));
        succeed("apply", "-auto-approve");
        String renewed = certificateOf("bob");
        writeTopology(TOPOLOGY.replace("ca = 0", "ca = 1").replace(", \"bob\"", ""));

        assertThat(succeed("plan")).contains("revoked_clients", "(engine restart; 1 at a time)");
        succeed("apply", "-auto-approve");

        assertThat(enginesAccepting(bob)).isEmpty();
        assertThat(enginesAccepting(renewed)).isEmpty();
        assertThat(enginesAccepting(certificateOf("alice"))).hasSize(3);
        assertNoChanges();
    }

    @Test
    void the_old_certificate_of_a_renamed_replaced_or_rotated_client_is_rejected() throws Exception {
        String old = certificateOf("bob");
        writeTopology(TOPOLOGY.replace("bob", "rob"));
        succeed("apply", "-auto-approve");
        assertThat(enginesAccepting(old)).isEmpty();

        old = certificateOf("rob");
        succeed("apply", "-auto-approve", "-replace=client.rob");
        assertThat(enginesAccepting(old)).isEmpty();

        old = certificateOf("rob");
        writeTopology(TOPOLOGY.replace("bob", "rob").replace("ca = 0", "ca = 0\n clients = 1"));
        succeed("apply", "-auto-approve");
        assertThat(enginesAccepting(old)).isEmpty();
        assertThat(enginesAccepting(certificateOf("rob"))).hasSize(3);
        assertNoChanges();
    }

    @Test
    void a_new_client_restarts_no_engine() throws Exception {
        writeTopology(TOPOLOGY.replace("\"bob\"", "\"bob\", \"carol\""));

        assertThat(succeed("plan")).contains("1 to add, 0 to change").doesNotContain("engine restart");
    }

    @Test
    void a_silent_host_keeps_the_removal_of_a_client_pending() throws Exception {
        String bob = certificateOf("bob");
        writeTopology(TOPOLOGY.replace(", \"bob\"", ""));
        world.cut("m-2", Duration.ofDays(1));

        assertThat(skep.run("apply", "-auto-approve").out()).contains("client.bob", "may still accept its certificate");
        assertThat(succeed("state", "list")).contains("client.bob");
        assertThat(enginesAccepting(certificateOf("alice"))).hasSize(3);

        world.bringBack("m-2");
        succeed("apply", "-auto-approve");
        assertThat(enginesAccepting(bob)).isEmpty();
        assertNoChanges();
    }

    @Test
    void the_other_engines_reject_a_removed_client_while_a_host_is_silent() throws Exception {
        String standalone = TOPOLOGY.replace("swarm { role = \"manager\" }", "").replace("\"m\"", "\"s\"");
        writeTopology(standalone);
        succeed("destroy", "-auto-approve");
        succeed("apply", "-auto-approve");
        String bob = certificateOf("bob");
        writeTopology(standalone.replace(", \"bob\"", ""));
        world.cut("s-2", Duration.ofDays(1));

        for (int run = 0; run < 2; run++) {
            assertThat(skep.run("apply", "-auto-approve").out()).contains("s-2 may still accept its certificate");
            assertThat(enginesAccepting(bob)).containsExactly("s-2");
        }

        world.bringBack("s-2");
        String refused =
                expect(8, "apply", "-auto-approve", "-target=client.bob").err();
        assertThat(refused).contains(EngineWarnings.CLIENT_NOT_REVOKED.id());
        succeed("apply", "-auto-approve");
        assertThat(enginesAccepting(bob)).isEmpty();
        assertNoChanges();
    }

    @Test
    void a_partial_plan_cannot_remove_a_client() throws Exception {
        assertThat(expect(8, "destroy", "-auto-approve", "-target=client.bob").err())
                .contains(EngineWarnings.CLIENT_NOT_REVOKED.id());
        writeTopology(TOPOLOGY.replace(", \"bob\"", ""));

        ExpectedWarnings.assertRaised(
                EngineWarnings.CLIENT_NOT_REVOKED,
                expect(8, "apply", "-auto-approve", "-exclude=engine.m[1]").out());
    }

    @Test
    void a_client_of_a_supplied_ca_is_removed_only_with_that_ca() throws Exception {
        JsonNode ca = JsonMapper.shared().readTree(directory.resolve(".skep/tls/authority.json"));
        Files.writeString(directory.resolve("ca.pem"), ca.path("certificate").asString());
        Files.writeString(directory.resolve("ca-key.pem"), ca.path("key").asString());
        String supplied = TOPOLOGY.replace(
                "rotate { ca = 0 }",
                "ca {\n certificate = file(\"ca.pem\")\n key = sensitive(file(\"ca-key.pem\"))\n }");
        writeTopology(supplied);
        succeed("apply", "-auto-approve");
        String bob = certificateOf("bob");

        writeTopology(supplied.replace(", \"bob\"", ""));
        assertThat(expect(8, "apply", "-auto-approve").err()).contains("put a CA with a new key into the ca block");

        writeTopology(TOPOLOGY.replace(", \"bob\"", ""));
        succeed("apply", "-auto-approve");
        assertThat(enginesAccepting(bob)).isEmpty();
        assertNoChanges();
    }

    private String certificateOf(String client) {
        return readText(directory.resolve(".skep/tls/" + client + "/cert.pem"));
    }

    private List<String> enginesAccepting(String certificate) {
        return world.names().stream()
                .filter(host -> RevokedAccess.accepts(world, host, certificate))
                .toList();
    }

    @Test
    void warns_about_and_renews_expiring_certificates_and_rotates_on_request() throws Exception {
        clock.pause(Duration.ofDays(340));
        RunResult status = skep.run("status", "-full");
        assertThat(status.out())
                .contains("CERTIFICATE EXPIRES")
                .contains("The certificate of the engine on m-0 expires on")
                .contains("The certificate of client alice expires on");
        assertThat(skep.run("status", "-json").out())
                .contains("\"certificate\":\"ends on 2027-01-01\",\"certificate_ends\":\"2027-01-01T");
        assertThat(skep.run("doctor", "-no-ports").out())
                .contains("The certificate of the engine on m-0 expires on 2027-01-01");
        assertThat(skep.run("plan").out()).contains("certificate = \"expires on 2027-01-01\" -> \"valid\"");
        succeed("apply", "-auto-approve");
        assertNoChanges();
        assertThat(skep.run("status").out()).doesNotContain("The certificate of the engine");

        String before = world.file("m-0", "/etc/docker/server.pem").orElseThrow();
        String clientKey = Files.readString(directory.resolve(".skep/tls/alice/key.pem"));
        writeTopology(TOPOLOGY.replace("ca = 0", "ca = 0\n servers = 1\n clients = 1"));
        succeed("apply", "-auto-approve");
        assertThat(world.file("m-0", "/etc/docker/server.pem").orElseThrow()).isNotEqualTo(before);
        assertThat(directory.resolve(".skep/tls/alice/key.pem")).content().isNotEqualTo(clientKey);
        assertNoChanges();
    }

    @Test
    void a_machine_without_the_ca_key_can_plan_but_cannot_sign() throws Exception {
        Path keys = directory.resolve(".skep/tls");
        Files.move(keys, directory.resolve("elsewhere"));
        assertNoChanges();

        writeTopology(TOPOLOGY.replace(
                "tls { listen = \"0.0.0.0\" }", "tls {\n listen = \"0.0.0.0\"\n sans = [\"docker.example\"]\n }"));
        RunResult refused = skep.run("apply", "-auto-approve");
        assertThat(refused.exit()).isNotZero();
        assertThat(refused.out() + refused.err())
                .contains("Missing CA private key", "engine.m[0]", "Copy the .skep/tls directory");

        Files.move(directory.resolve("elsewhere"), keys);
        succeed("apply", "-auto-approve");
        assertNoChanges();
    }

    @Test
    void env_and_config_print_the_connection_settings_of_an_engine() {
        RunResult env = expect(0, "env", "-shell=sh", "m-0");
        assertThat(env.out())
                .contains("export DOCKER_TLS_VERIFY=1", "export DOCKER_HOST=tcp://", ":2376", "DOCKER_MACHINE_NAME=m-0")
                .contains("DOCKER_CERT_PATH=" + directory.resolve(".skep/tls/alice"))
                .contains("eval \"$(");
        assertThat(expect(0, "env", "-shell=fish", "-client=bob", "m-0").out())
                .contains("set -gx DOCKER_CERT_PATH '" + directory.resolve(".skep/tls/bob") + "';", "| source");
        assertThat(expect(0, "env", "-shell=powershell", "-unset").out())
                .contains("Remove-Item -ErrorAction Ignore Env:\\DOCKER_HOST");
        assertThat(expect(0, "config", "m-1").out())
                .contains("--tlsverify --tlscacert=" + directory.resolve(".skep/tls/alice/ca.pem"), "-H=tcp://");
        assertThat(skep.run("env").err()).contains("Specify one of these hosts: m-0, m-1, m-2.");
        assertThat(skep.run("env", "m-4").err()).contains("Did you mean");
        assertThat(skep.run("env", "-client=carol", "m-0").err()).contains("Available clients: alice, bob.");
        assertThat(skep.run("env", "-shell=dos", "m-0").err()).contains("Supported shells: sh, fish");
    }

    @Test
    void docker_contexts_follow_renewals_and_are_removed_with_their_engine() throws Exception {
        Path dockerConfig = directory.resolve("docker");
        skep = skep.with(Map.of("DOCKER_CONFIG", dockerConfig.toString()));
        assertThat(succeed("context", "create", "m-0")).contains("docker context use shop-m-0");
        succeed("context", "create", "-name=other", "-client=bob", "m-1");
        Path meta;
        try (Stream<Path> contextDirectories = Files.list(dockerConfig.resolve("contexts/meta"))) {
            meta = contextDirectories
                    .filter(each -> readText(each.resolve("meta.json")).contains("shop-m-0"))
                    .findFirst()
                    .orElseThrow();
        }
        Path files =
                dockerConfig.resolve("contexts/tls").resolve(meta.getFileName()).resolve("docker");
        assertThat(readText(meta.resolve("meta.json"))).contains("\"Host\":\"tcp://", "\"SkipTLSVerify\":false");
        assertThat(files.resolve("key.pem")).hasContent(readText(directory.resolve(".skep/tls/alice/key.pem")));

        writeTopology(TOPOLOGY.replace("ca = 0", "ca = 0\n clients = 1"));
        succeed("apply", "-auto-approve");
        assertThat(files.resolve("key.pem")).hasContent(readText(directory.resolve(".skep/tls/alice/key.pem")));
        succeed("context", "rm", "other");
        assertThat(skep.run("context", "rm", "other").err())
                .contains("Docker context \"other\" was not created by skep");
        succeed("destroy", "-auto-approve");
        assertThat(files).doesNotExist();
        assertThat(meta).doesNotExist();
        assertThat(directory.resolve(".skep/contexts")).doesNotExist();
    }

    private static String readText(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void removing_the_tls_blocks_removes_all_certificates() throws Exception {
        writeTopology(
                TOPOLOGY.replace("tls { listen = \"0.0.0.0\" }", "").replaceFirst("(?s)tls \\{\\n  clients.*", ""));
        RunResult plan = skep.run("plan");
        assertThat(plan.out()).contains("client.alice", "tls.authority");

        succeed("apply", "-auto-approve");

        assertThat(world.file("m-0", "/etc/docker/server.pem")).isEmpty();
        assertThat(world.file("m-0", "/etc/docker/server-key.pem")).isEmpty();
        assertThat(directory.resolve(".skep/tls")).doesNotExist();
        assertNoChanges();
    }

    @Test
    void reports_invalid_settings_with_their_location() throws Exception {
        writeTopology(
                TOPOLOGY.replace("listen = \"0.0.0.0\"", "sans = [\"a b\"]").replace("\"bob\"", "\"b/c\""));
        RunResult result = skep.run("validate");

        assertThat(result.exit()).isNotZero();
        assertThat(result.out() + result.err())
                .contains(
                        "tls.listen is required",
                        "tls.sans contains \"a b\"",
                        "\"b/c\" is not a valid client name",
                        "on main.hcl line 5, in engine",
                        "on main.hcl line 11, in tls");
    }

    @Test
    void a_docker_context_is_kept_if_only_the_local_certificates_are_missing() throws Exception {
        skep = skep.with(Map.of("DOCKER_CONFIG", directory.resolve("docker").toString()));
        succeed("context", "create", "m-0");
        Files.move(directory.resolve(".skep/tls/alice"), directory.resolve("moved"));
        writeTopology(TOPOLOGY + "host \"extra\" {\n driver \"simulated\" {}\n}\n");

        RunResult applied = expect(0, "apply", "-auto-approve", "-target=host.extra");

        ExpectedWarnings.assertRaised(PlanWarnings.CLIENT_FILES_NOT_UPDATED, applied.out());
        assertThat(applied.out().replaceAll("\\s+", " "))
                .contains("Docker context \"shop-m-0\" was not updated", "not on this machine");
        try (Stream<Path> files = Files.walk(directory.resolve("docker"))) {
            assertThat(files.filter(file -> file.endsWith("key.pem")).map(TlsTest::readText))
                    .containsExactly(readText(directory.resolve("moved/key.pem")));
        }
        succeed("context", "rm", "shop-m-0");
    }
}

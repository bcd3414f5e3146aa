package io.skep.cli.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.backends.remote.TestProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record that the {@code dns} provider keeps in BIND follows a lab host through its replacement. */
@Tag("slow")
@Tag("providers")
class DnsRecordTest {
    private static final String TOPOLOGY = """
            skep { name = "dns-record" }

            terraform {
              required_providers {
                dns = { source = "hashicorp/dns", version = "~> 3.4" }
              }
            }

            provider "dns" {
              update {
                server = "127.0.0.1"
                port   = PORT
              }
            }

            host "node" {
              for_each = { manager = "10.243.43.10", worker = "10.243.43.20" }
              driver "lab" {
                with_engine = true
                subnet      = "10.243.43.0/24"
                address     = each.value
              }
              engine {}
              swarm { role = each.key }
            }

            swarm {}

            resource "dns_a_record_set" "www" {
              zone      = "example.test."
              name      = "www"
              addresses = [host.node["worker"].address]
            }
            """;

    @TempDir
    private Path root;

    @Test
    void a_record_follows_its_host_to_a_new_address() throws Exception {
        int port = TestProcesses.freePort();
        Example example = Example.fromText(TOPOLOGY.replace("PORT", Integer.toString(port)), "dns-record", root);
        Skep skep = example.skep(Map.of(
                "SKEP_PLUGIN_DIR",
                System.getProperty("skep.home") + "/target/providers/plugins",
                "XDG_CACHE_HOME",
                root.resolve("cache").toString()));
        Process named = startBind(port);
        try {
            skep.succeed("apply", "-auto-approve");
            assertThat(dig(port)).containsExactly("10.243.43.20");

            example.edit("10.243.43.20", "10.243.43.21");
            String applied = skep.succeed("apply", "-auto-approve");

            assertThat(applied)
                    .contains("dns_a_record_set.www will be updated in place")
                    .containsSubsequence("Drain worker", "Create host worker", "dns_a_record_set.www: Update");
            assertThat(dig(port)).containsExactly("10.243.43.21");
            assertThat(example.lab()
                            .exec(
                                    "manager",
                                    "docker",
                                    "node",
                                    "inspect",
                                    "worker",
                                    "--format",
                                    "{{.Status.State}} {{.Status.Addr}}"))
                    .containsExactly("ready 10.243.43.21");
            skep.succeed("plan", "-detailed-exitcode");

            skep.succeed("destroy", "-auto-approve");
            assertThat(dig(port)).isEmpty();
        } finally {
            TestProcesses.stop(named);
            example.lab().removeAll();
        }
    }

    private Process startBind(int port) throws IOException, InterruptedException {
        Files.writeString(
                root.resolve("zone"), "@ 60 SOA ns.elsewhere.test. root 1 60 60 60 60\n@ 60 NS ns.elsewhere.test.\n");
        Path settings = Files.writeString(root.resolve("named.conf"), """
                options {
                  directory "%s"; listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; };
                  recursion no; notify no; dnssec-validation no; pid-file none; session-keyfile none;
                };
                controls { };
                zone "example.test." { type primary; file "zone"; allow-update { 127.0.0.1; }; };
                """.formatted(root, port));
        Process named = new LocalCommand(root, "named", "-g", "-n", "1", "-c", settings.toString())
                .start()
                .process();
        TestProcesses.awaitListening(port, named);
        return named;
    }

    private static List<String> dig(int port) throws IOException, InterruptedException {
        return TestProcesses.run(
                        List.of("dig", "@127.0.0.1", "-p", Integer.toString(port), "+short", "www.example.test"))
                .lines()
                .toList();
    }
}

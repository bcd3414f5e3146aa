package io.skep.cli.acceptance.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Skep;
import java.nio.file.Path;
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
        BindServer bind = BindServer.start(root);
        Example example = Example.fromText(TOPOLOGY.replace("PORT", Integer.toString(bind.port())), "dns-record", root);
        Skep skep = example.skep(Map.of(
                "SKEP_PLUGIN_DIR",
                System.getProperty("skep.home") + "/target/providers/plugins",
                "XDG_CACHE_HOME",
                root.resolve("cache").toString()));
        try {
            skep.succeed("apply", "-auto-approve");
            assertThat(bind.addresses("www")).containsExactly("10.243.43.20");

            example.edit("10.243.43.20", "10.243.43.21");
            String applied = skep.succeed("apply", "-auto-approve");

            assertThat(applied)
                    .contains("dns_a_record_set.www will be updated in place")
                    .containsSubsequence("Drain worker", "Create host worker", "dns_a_record_set.www: Update");
            assertThat(bind.addresses("www")).containsExactly("10.243.43.21");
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
            assertThat(bind.addresses("www")).isEmpty();
        } finally {
            bind.stop();
            example.lab().removeAll();
        }
    }
}

package io.skep.cli.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.rehearsal.CopyDifferences;
import io.skep.plans.resource.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyAdapterTest {
    private static final String TOPOLOGY = """
            variable "token" { sensitive = true }
            host "m" {
              driver "generic" { address = "real.example" }
              engine {
                version    = "26.1"
                log_driver = "gelf"
                log_opts   = { gelf-address = "udp://real.example:12201" }
                proxy { http = "http://real.example:3128" }
              }
              swarm {
                role           = "manager"
                advertise_addr = "192.0.2.1"
              }
            }
            network "lan" { driver = "macvlan" }
            secret "plain" { value = var.token }
            config "settings" { value = "token=${var.token}" }
            service "web" {
              image    = "web:1"
              networks = [network.lan]
              env      = {
                TOKEN = var.token
                URL   = "db://${var.token}@${host.m.address}"
                FILE  = "${sensitive(file("key"))}@${host.m.address}"
              }
              mount {
                type   = "bind"
                source = "/srv/real"
                target = "/files"
              }
              mount {
                type   = "volume"
                source = "data"
                target = "/data"
                volume { options = { type = "nfs", o = "addr=real.example" } }
              }
              log {
                driver  = "syslog"
                options = { syslog-address = "udp://real.example" }
              }
            }
            """;

    @TempDir
    private Path directory;

    @Test
    void a_lab_copy_has_no_secret_and_nothing_that_leads_to_a_real_system() throws IOException {
        Files.writeString(directory.resolve("main.hcl"), TOPOLOGY);
        Files.writeString(directory.resolve("key"), "canary-file");
        Diagnostics problems = new Diagnostics();
        Optional<Topology> read = new TopologyReader(
                        Components.real().blocks(), Map.of("SKEP_VAR_token", "canary-token"), problems)
                .read(directory, List.of());
        assertThat(problems.list()).noneMatch(problem -> problem.severity() == Severity.ERROR);
        Topology topology = read.orElseThrow();
        State state = new State("lineage", 0, "real", new TreeMap<>(), new TreeMap<>());
        Plan plan = new Plan(
                "real",
                "",
                "lineage",
                0,
                topology.resources(),
                List.of(),
                List.of(),
                List.of(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of(),
                List.of(),
                PlanMetadata.NONE);
        CopyDifferences differences = new CopyDifferences();

        SortedMap<Address, Resource> copy = new CopyAdapter(
                        Components.real().types(),
                        new PendingChange(topology, state, plan, (_, _) -> Optional.empty()),
                        false,
                        differences)
                .adapt(topology.resources());

        assertThat(copy.keySet()).isEqualTo(topology.resources().keySet());
        assertThat(copy.toString())
                .contains("lab", "debian:trixie", "/data", "placeholder")
                .doesNotContain("canary", "sensitive", "real.example", "192.0.2.1", "/srv/real", "macvlan", "26.1");
        assertThat(differences.all().keySet())
                .contains(
                        "Volumes start empty.",
                        "Bind mounts and cluster volumes are left out.",
                        "Logs stay on the copy.");
    }
}

package io.skep.cli.acceptance.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.cli.acceptance.harness.QemuMachines;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests firewalls with the routing mesh and an encrypted overlay. That takes virtual machines: a shared kernel may have
 * no IPVS or IPsec, and a lab host's own kernel has no {@code inet} tables.
 */
@Tag("slow")
@Tag("vms")
@Tag("alone")
class FirewallMeshTest {
    private static final String TOPOLOGY = """
            skep { name = "mesh" }

            variable "image" { type = string }
            variable "allowed" { type = number }
            variable "other" { type = number }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "node" {
              for_each = toset(["manager", "worker"])
              name     = each.key
              driver "qemu" {
                image         = var.image
                disk          = "4g"
                kvm           = false
                publish_ports = each.key == "manager" ? ["${var.allowed}:8081", "${var.other}:8082"] : []
              }
              engine { preload = [archive.web.file] }
              swarm { role = each.key }
              firewall {
                allow { ports = ["8081"] }
              }
            }

            network "sealed" {
              encrypted  = true
              attachable = true
            }

            service "web" {
              image         = "web:1"
              args          = ["sh", "-c", "mkdir /w; echo here > /w/index.html; exec httpd -f -p 80 -h /w"]
              constraints   = ["node.role==worker"]
              networks      = [network.sealed]
              resolve_image = "never"
              dynamic "port" {
                for_each = [8081, 8082]
                content {
                  target    = 80
                  published = port.value
                }
              }
            }
            """;

    private final QemuMachines machines = new QemuMachines("mesh", List.of("manager", "worker"));

    @BeforeEach
    @AfterEach
    void removeMachines() throws InterruptedException {
        machines.remove();
    }

    @Test
    void allowed_ports_and_encrypted_traffic_reach_a_task_on_another_node(@TempDir Path root) throws Exception {
        int allowed;
        int other;
        try (ServerSocket first = new ServerSocket(0);
                ServerSocket second = new ServerSocket(0)) {
            allowed = first.getLocalPort();
            other = second.getLocalPort();
        }
        Example example = Example.fromText(TOPOLOGY, "mesh", root);
        Skep skep = example.skep(Map.of(
                "SKEP_VAR_image", QemuMachines.cloudImage().toString(),
                "SKEP_VAR_allowed", Integer.toString(allowed),
                "SKEP_VAR_other", Integer.toString(other)));
        OwnKernelHost manager = new OwnKernelHost(example, "manager");

        Result apply = skep.start("apply", "-auto-approve").await(Duration.ofHours(1));

        assertThat(apply.exitCode()).as(apply.text()).isZero();
        assertThat(fetch(allowed, Duration.ofMinutes(2))).isEqualTo("here\n");
        assertThatThrownBy(() -> fetch(other, Duration.ofSeconds(20))).isInstanceOf(HttpTimeoutException.class);
        Result request = manager.tryExec(
                "sudo docker run --rm --network sealed web:1 sh -c 'until timeout 20 wget -qO- http://web/; do sleep 1; done'");
        assertThat(request.text().lines()).contains("here");
        assertThat(manager.exec("sudo ip xfrm state")).anyMatch(line -> line.contains("proto esp"));

        example.edit("ports = [\"8081\"]", "ports = [\"8082\"]");
        skep.succeed("apply", "-auto-approve");

        assertThat(fetch(other, Duration.ofMinutes(2))).isEqualTo("here\n");
        assertThatThrownBy(() -> fetch(allowed, Duration.ofSeconds(20))).isInstanceOf(HttpTimeoutException.class);
        skep.succeed("plan", "-detailed-exitcode");
    }

    /** QEMU accepts the connection before the guest does, so a dropped packet shows as a timeout of the response. */
    private static String fetch(int port, Duration timeout) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .timeout(timeout)
                    .build();
            return client.send(request, BodyHandlers.ofString()).body();
        }
    }
}

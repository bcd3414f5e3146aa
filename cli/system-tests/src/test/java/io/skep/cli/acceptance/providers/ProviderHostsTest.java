package io.skep.cli.acceptance.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.ClientLoad;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.local.LinuxCapabilities;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.TestNameServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three managers and two workers on containers of the real Docker provider, and changes those containers while a client
 * sends requests. The containers get what the lab driver gives its own, and their keys through {@code upload} blocks.
 */
@Tag("lab")
@Tag("slow")
@Tag("providers")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ProviderHostsTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final String NAME = "provider-hosts";
    private static final List<String> MANAGERS = List.of("m1", "m2", "m3");
    private static final List<String> HOSTS = List.of("m1", "m2", "m3", "w1", "w2");

    private static final String TOPOLOGY = """
            skep { name = "provider-hosts" }

            terraform {
              required_providers {
                docker = { source = "hashicorp/docker" }
              }
            }

            locals {
              roles = { m1 = "manager", m2 = "manager", m3 = "manager", w1 = "worker", w2 = "worker" }
            }

            resource "docker_network" "hosts" {
              name = "provider-hosts"
              labels {
                label = "io.skep.topology"
                value = "provider-hosts"
              }
            }

            resource "docker_image" "host" {
              name         = "skep-provider-hosts:1"
              keep_locally = true
              lifecycle { create_before_destroy = true }
            }

            cloud_init "host" {
              for_each = local.roles
              user     = "root"
            }

            resource "docker_container" "host" {
              for_each      = local.roles
              name          = "provider-hosts-${each.key}"
              hostname      = each.key
              image         = docker_image.host.image_id
              command       = ["sh", "-c", "umount /proc/sys && exec skep-host-init"]
              cpu_shares    = 1024
              restart       = "no"
              network_mode  = docker_network.hosts.name
              dns           = ["NAME_SERVER"]
              cgroupns_mode = "private"
              security_opts = ["seccomp=unconfined", "apparmor=unconfined"]
              tmpfs         = { "/run" = "exec", "/run/lock" = "", "/tmp" = "exec", "/sys/fs/cgroup" = "rw,exec,mode=755" }
              capabilities { add = split(",", "CAPABILITIES") }
              volumes { container_path = "/var/lib/docker" }
              volumes { container_path = "/var/lib/containerd" }
              labels {
                label = "io.skep.topology"
                value = "provider-hosts"
              }
              upload {
                file        = "/etc/ssh/ssh_host_ed25519_key"
                content     = cloud_init.host[each.key].private_host_key
                permissions = "0600"
              }
              upload {
                file    = "/etc/ssh/ssh_host_ed25519_key.pub"
                content = cloud_init.host[each.key].host_key
              }
              upload {
                file    = "/root/.ssh/authorized_keys"
                content = cloud_init.host[each.key].authorized_key
              }
            }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "node" {
              for_each = local.roles
              driver "provider" {
                resource        = docker_container.host[each.key]
                address         = docker_container.host[each.key].network_data[0].ip_address
                cloud_init      = cloud_init.host[each.key]
                live_attributes = ["restart"]
              }
              engine { preload = [archive.web.file] }
              swarm { role = each.value }
            }

            swarm {
              upgrade { observe = "2s" }
            }

            service "web" {
              image             = "web:1"
              command           = ["/bin/sh", "-c", "mkdir -p /tmp/www && echo well > /tmp/www/index.html && exec httpd -f -p 80 -h /tmp/www"]
              replicas          = 2
              stop_grace_period = "1s"
              port {
                target    = 80
                published = 8080
                mode      = "host"
              }
            }
            """;

    @TempDir
    private static Path root;

    private final Lab lab = new Lab(NAME);
    private Example example;
    private Skep skep;

    @BeforeAll
    void createSwarm() throws Exception {
        String base = new LocalCommand(HOME, "bin/lab-image.sh", "trixie")
                .run()
                .text()
                .lines()
                .toList()
                .getLast();
        Path context = Files.createDirectory(root.resolve("context"));
        for (String release : List.of("1", "2")) {
            Files.writeString(context.resolve("Dockerfile"), """
                    FROM %s
                    RUN DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-download --no-install-recommends docker.io docker-cli
                    RUN echo %s > /etc/release
                    """.formatted(base, release));
            lab.docker(
                    "build",
                    "--quiet",
                    "--network",
                    "none",
                    "--tag",
                    "skep-" + NAME + ":" + release,
                    context.toString());
        }
        String capabilities = LinuxCapabilities.boundingSet().stream()
                .map(name -> "CAP_" + name)
                .collect(Collectors.joining(","));
        example = Example.fromText(
                TOPOLOGY.replace("CAPABILITIES", capabilities).replace("NAME_SERVER", TestNameServer.address()),
                NAME,
                root);
        skep = example.skep(Map.of(
                "SKEP_PLUGIN_DIR",
                HOME.resolve("target/providers/plugins").toString(),
                "SKEP_STATE_PASSPHRASE",
                "five hosts in five containers"));

        assertThat(skep.succeed("apply", "-auto-approve")).contains("Switch w1 to its new SSH host key");
        assertConverged();
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        lab.removeAll();
        lab.docker("image", "rm", "skep-" + NAME + ":1", "skep-" + NAME + ":2");
    }

    @Test
    @Order(1)
    void a_new_image_replaces_the_hosts_one_at_a_time_without_a_failed_request() throws Exception {
        example.edit("skep-provider-hosts:1", "skep-provider-hosts:2");

        applyUnderLoad();

        for (String host : HOSTS) {
            assertThat(lab.exec(host, "cat", "/etc/release")).containsExactly("2");
        }
    }

    @Test
    @Order(2)
    void an_update_drains_each_node_first_unless_its_attribute_is_live() throws Exception {
        example.edit("restart       = \"no\"", "restart       = \"on-failure\"");
        assertThat(skep.succeed("apply", "-auto-approve")).doesNotContain("Drain");

        example.edit("cpu_shares    = 1024", "cpu_shares    = contains([\"m2\", \"w1\"], each.key) ? 2048 : 1024");
        assertThat(applyUnderLoad())
                .containsSubsequence(
                        "Drain w1 before", "docker_container.host[\"w1\"]: Update",
                        "Drain m2 before", "docker_container.host[\"m2\"]: Update");
        assertThat(lab.docker("inspect", "--format", "{{.HostConfig.CpuShares}}", NAME + "-m2"))
                .containsExactly("2048");
    }

    @Test
    @Order(3)
    void destroy_leaves_nothing() throws Exception {
        skep.succeed("destroy", "-auto-approve");

        assertThat(lab.hosts()).isEmpty();
        assertThat(lab.networks()).isEmpty();
    }

    private String applyUnderLoad() throws Exception {
        String output =
                new ClientLoad(lab, MANAGERS, "well").during(() -> skep.succeed("apply", "-auto-approve"), 4L, 5L);
        assertConverged();
        return output;
    }

    private void assertConverged() throws Exception {
        Await.that("all nodes are ready")
                .untilAsserted(() -> assertThat(lab.nodes("m1"))
                        .hasSize(5)
                        .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active")));
        lab.awaitReplicas("m1", "web", "2/2");
        skep.succeed("plan", "-detailed-exitcode");
    }
}

package io.skep.cli.acceptance.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.local.LinuxCapabilities;
import io.skep.plans.testing.TestNameServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * Imports a swarm that was formed by hand on three containers of the real Docker provider, and replaces its workers. Each container
 * generates its own host key, which a known_hosts file lists.
 */
@Tag("lab")
@Tag("slow")
@Tag("providers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ImportedProviderHostsTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final String NAME = "imported-hosts";
    private static final List<String> HOSTS = List.of("m", "w1", "w2");
    private static final String HOST_KEY = "/etc/ssh/ssh_host_ed25519_key";
    private static final String LOGIN = "key = \"old_key\"\nknown_hosts = \"known_hosts\"";

    private static final String VMS = """
            skep { name = "imported-hosts" }

            terraform {
              required_providers {
                docker = { source = "hashicorp/docker" }
              }
            }

            resource "docker_network" "hosts" {
              name = "imported-hosts"
              labels {
                label = "io.skep.topology"
                value = "imported-hosts"
              }
            }

            locals {
              files = { for name in ["m", "w1", "w2"] : name => { "/root/.ssh/authorized_keys" = file("old_key.pub") } }
            }

            resource "docker_container" "vm" {
              for_each      = toset(["m", "w1", "w2"])
              name          = "imported-hosts-${each.key}"
              hostname      = each.key
              image         = "skep-imported-hosts"
              command       = ["sh", "-c", "ssh-keygen -A && umount /proc/sys && exec skep-host-init"]
              cpu_shares    = 1024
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
                value = "imported-hosts"
              }
              dynamic "upload" {
                for_each = local.files[each.key]
                content {
                  file        = upload.key
                  content     = upload.value
                  permissions = "0600"
                }
              }
              lifecycle { ignore_changes = [image] }
            }
            """;

    @TempDir
    private static Path root;

    private final Lab lab = new Lab(NAME);
    private Example example;
    private Skep skep;

    @BeforeAll
    void formSwarmByHand() throws Exception {
        buildImage();
        String capabilities = LinuxCapabilities.boundingSet().stream()
                .map(name -> "CAP_" + name)
                .collect(Collectors.joining(","));
        example = Example.fromText(
                VMS.replace("CAPABILITIES", capabilities).replace("NAME_SERVER", TestNameServer.address()), NAME, root);
        for (String key : List.of("old_key", "new_key")) {
            assertThat(new LocalCommand(example.directory(), "ssh-keygen", "-q", "-ted25519", "-N", "", "-f", key)
                            .run()
                            .exitCode())
                    .isZero();
        }
        skep = example.skep(Map.of(
                "SKEP_PLUGIN_DIR",
                HOME.resolve("target/providers/plugins").toString(),
                "SKEP_STATE_PASSPHRASE",
                "three hosts in three containers"));
        skep.succeed("apply", "-auto-approve");

        List<String> knownHosts = new ArrayList<>();
        for (String host : HOSTS) {
            lab.exec(host, "timeout", "120", "sh", "-c", "until docker info >/dev/null 2>&1; do sleep 1; done");
            knownHosts.add(lab.address(host) + " " + hostKey(host));
        }
        Files.write(example.directory().resolve("known_hosts"), knownHosts);
        lab.exec("m", "docker", "swarm", "init", "--advertise-addr", lab.address("m"));
        String token =
                lab.exec("m", "docker", "swarm", "join-token", "-q", "worker").getFirst();
        for (String worker : List.of("w1", "w2")) {
            lab.exec(worker, "docker", "swarm", "join", "--token", token, lab.address("m"));
        }
    }

    private void buildImage() throws Exception {
        String base = new LocalCommand(HOME, "bin/lab-image.sh", "trixie")
                .run()
                .text()
                .lines()
                .toList()
                .getLast();
        Path context = Files.createDirectory(root.resolve("context"));
        Files.writeString(context.resolve("Dockerfile"), """
                FROM %s
                RUN DEBIAN_FRONTEND=noninteractive apt-get install -qq --yes --no-download --no-install-recommends docker.io docker-cli
                """.formatted(base));
        lab.docker("build", "--quiet", "--network", "none", "--tag", "skep-" + NAME, context.toString());
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        lab.removeAll();
        lab.docker("image", "rm", "skep-" + NAME);
    }

    @Test
    @Order(1)
    void the_plan_that_imports_the_swarm_drains_the_nodes_whose_vms_it_updates() throws Exception {
        for (String host : HOSTS) {
            example.append("""
                    host "%1$s" {
                      %2$s
                      engine {}
                      swarm { role = "%3$s" }
                    }
                    import {
                      to = host.%1$s
                      id = "docker_container.vm[\\"%1$s\\"]"
                    }
                    import {
                      to = engine.%1$s
                      id = "%1$s"
                    }
                    import {
                      to = node.%1$s
                      id = "%1$s"
                    }
                    """.formatted(host, providerBlock(host, LOGIN), host.equals("m") ? "manager" : "worker"));
        }
        example.append("""
                swarm {
                  upgrade { observe = "1s" }
                }
                import {
                  to = swarm
                  id = "%s"
                }
                """.formatted(lab.exec("m", "docker", "info", "--format", "{{.Swarm.Cluster.ID}}")
                .getFirst()));
        assertThat(skep.succeed("plan")).contains("10 to import, 0 to add, 0 to change, 0 to destroy");

        example.edit("cpu_shares    = 1024", "cpu_shares    = each.key == \"m\" ? 1024 : 2048");

        assertThat(apply())
                .doesNotContain("no quorum")
                .containsSubsequence(
                        "node.w1: Drain w1", "docker_container.vm[\"w1\"]: Update",
                        "node.w2: Drain w2", "docker_container.vm[\"w2\"]: Update");
    }

    @Test
    @Order(2)
    void the_only_manager_changes_to_the_generic_driver_and_back_in_place() throws Exception {
        String generic = "driver \"generic\" {\naddress = \"" + lab.address("m") + "\"\n" + LOGIN + "\n}";

        example.edit(providerBlock("m", LOGIN), generic);
        assertThat(apply()).contains("0 to add, 1 to change, 0 to destroy");

        example.edit(generic, providerBlock("m", LOGIN));
        assertThat(apply()).contains("0 to add, 1 to change, 0 to destroy");
    }

    @Test
    @Order(3)
    void an_imported_vm_is_replaced_only_if_the_key_of_its_successor_gets_known() throws Exception {
        // An imported container lacks much of what its block sets.
        example.edit("ignore_changes = [image]", "ignore_changes = all");
        for (String worker : List.of("w1", "w2")) {
            skep.succeed("state", "rm", vm(worker), "host." + worker);
            example.append("import {\nto = %s\nid = \"%s\"\n}\n"
                    .formatted(
                            vm(worker),
                            lab.docker("inspect", "--format", "{{.Id}}", NAME + "-" + worker)
                                    .getFirst()));
        }
        assertThat(apply()).contains("4 to import, 0 to add, 0 to change, 0 to destroy");
        String[] replace = {"apply", "-auto-approve", "-replace=" + vm("w1"), "-replace=" + vm("w2")};
        String oldKey = hostKey("w1");

        assertThat(skep.run(replace).text())
                .contains("Host key of the new VM would be unknown")
                .doesNotContain("Drain");

        example.edit(
                providerBlock("w1", LOGIN),
                providerBlock("w1", LOGIN.replace("old_key", "new_key") + "\naccept_new_host_key = true"));
        example.edit(providerBlock("w2", LOGIN), providerBlock("w2", "cloud_init = cloud_init.w2"));
        example.edit("local.files[each.key]", "merge(local.files, local.new_files)[each.key]");
        example.append("""
                cloud_init "w2" { user = "root" }
                locals {
                  new_files = {
                    w1 = { "/root/.ssh/authorized_keys" = file("new_key.pub") }
                    w2 = {
                      "/root/.ssh/authorized_keys" = cloud_init.w2.authorized_key
                      "%1$s"     = cloud_init.w2.private_host_key
                      "%1$s.pub" = cloud_init.w2.host_key
                    }
                  }
                }
                """.formatted(HOST_KEY));

        assertThat(skep.succeed(replace))
                .containsSubsequence(
                        "node.w1: Drain w1",
                        "Accept the SSH host key of the new machine of w1",
                        "node.w2: Drain w2",
                        "Switch w2 to its new SSH host key");
        assertConverged();
        assertThat(hostKey("w1")).isNotEqualTo(oldKey);
    }

    private static String vm(String host) {
        return "docker_container.vm[\"" + host + "\"]";
    }

    private static String providerBlock(String host, String login) {
        return "driver \"provider\" {\nresource = %1$s\naddress = %1$s.network_data[0].ip_address\n%2$s\n}"
                .formatted(vm(host), login);
    }

    private String hostKey(String host) throws InterruptedException {
        return lab.exec(host, "cat", HOST_KEY + ".pub").getFirst();
    }

    private String apply() throws Exception {
        String output = skep.succeed("apply", "-auto-approve");
        assertConverged();
        return output;
    }

    private void assertConverged() throws Exception {
        assertThat(lab.nodes("m"))
                .hasSize(3)
                .allSatisfy((_, state) -> assertThat(state).startsWith("Ready Active"));
        skep.succeed("plan", "-detailed-exitcode");
    }
}

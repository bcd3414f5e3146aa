package io.skep.cli.acceptance.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.ClientLoad;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.acceptance.harness.Tasks;
import io.skep.cli.acceptance.harness.TerraformDirectory;
import io.skep.plans.testing.Await;
import io.skep.plans.testing.TestNameServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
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
 * Follows the README of the example {@code terraform}. The real OpenTofu builds a swarm on five containers, with records in BIND.
 * skep takes it over and replaces every VM, while a client sends requests.
 */
@Tag("lab")
@Tag("slow")
@Tag("providers")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TerraformExampleTest {

    private static final Path HOME = Path.of(System.getProperty("skep.home"));
    private static final Path EXAMPLE = HOME.resolve("examples/terraform");
    private static final String NAME = "terraform-example";
    private static final List<String> MANAGERS = List.of("0", "1", "2");
    private static final List<String> VMS = List.of("0", "1", "2", "3", "4");

    @TempDir
    private static Path root;

    private final Lab lab = new Lab(NAME);
    private final ClientLoad load = new ClientLoad(lab, MANAGERS, "hello");
    private BindServer bind;
    private TerraformDirectory directory;
    private List<String> secrets;

    @BeforeAll
    void buildSwarmWithOpenTofu() throws Exception {
        bind = BindServer.start(root);
        removeContainersAndNetwork();
        directory = new TerraformDirectory(
                root,
                NAME,
                List.of("hashicorp/dns", "hashicorp/local", "hashicorp/random", "hashicorp/tls", "kreuzwerker/docker"));
        // By name, so that the state of a developer's own run stays behind.
        for (String file : List.of("main.tf", "dns.tf", "variables.tf", "modules", "image")) {
            directory.run("cp", "-r", EXAMPLE.resolve(file).toString(), ".");
        }
        directory.edit(
                "modules/nodes/main.tf",
                "\n  cgroupns_mode",
                "\n  dns           = [\"" + TestNameServer.address() + "\"]$0");
        String base = directory
                .run(HOME + "/bin/lab-image.sh", "trixie")
                .lines()
                .toList()
                .getLast();
        for (String release : List.of("1", "2")) {
            directory.run(
                    "docker",
                    "build",
                    "--tag=" + NAME + ":" + release,
                    "--build-arg=BASE=" + base,
                    "--build-arg=RELEASE=" + release,
                    "image");
        }
        directory.write("terraform.tfvars", """
                name       = "%1$s"
                image      = "%1$s:1"
                dns_server = "127.0.0.1"
                dns_port   = %2$d
                """.formatted(NAME, bind.port()));

        directory.tofu("init");
        directory.tofu("apply", "-auto-approve");

        for (String vm : VMS) {
            directory.run("sh", "-c", "ssh-keyscan \"$0\" >> known_hosts", lab.address(vm));
        }
        // The key's first lines are the same in every key of its type, and its fifth is in the private part.
        secrets = List.of(
                directory.tofu("output", "-raw", "database_password").strip(),
                directory.read("id_ed25519").lines().toList().get(4));
        assertSwarmIsWhole();
    }

    @AfterAll
    void removeEverything() throws InterruptedException {
        bind.stop();
        removeContainersAndNetwork();
        lab.docker("image", "rm", NAME + ":1", NAME + ":2");
    }

    @Test
    @Order(1)
    void three_commands_take_the_swarm_over_and_restart_nothing() throws Exception {
        SortedMap<Path, String> files = directory.terraformFiles();
        List<String> running = whatRuns();

        String plan = load.during(this::takeOver, 5L);

        assertThat(plan).contains("0 to add, 0 to change, 0 to destroy");
        directory.skep(0, "plan", "-detailed-exitcode");
        assertThat(whatRuns()).isEqualTo(running);
        assertThat(directory.terraformFiles())
                .containsKey(Path.of("terraform.tfstate"))
                .isEqualTo(files);
        assertThat(directory.read("adopted.hcl")).contains("random_password.database.result");
        for (String file : List.of("skep.hcl", "hosts.hcl", "adopted.hcl")) {
            assertThat(directory.read(file)).as(file).doesNotContain(secrets);
        }
        assertThat(new SecretScanner(secrets).scanFiles(directory.path().resolve(".skep")))
                .isEmpty();
        assertThat(directory.printedBySkep()).doesNotContain(secrets);
    }

    @Test
    @Order(2)
    void opentofu_can_take_it_back() throws Exception {
        directory.assertWayBackIsOpen();
    }

    @Test
    @Order(3)
    void a_new_image_is_refused_while_a_provisioner_would_run_or_a_host_key_would_be_unknown() throws Exception {
        List<String> running = whatRuns();

        directory.edit("terraform.tfvars", NAME + ":1", NAME + ":2");
        assertThat(directory.skep(1, "apply", "-auto-approve")).contains("does not support provisioners");

        directory.edit("modules/nodes/main.tf", "(?s)\n  connection \\{.*?\n}\n", "}\n");
        assertThat(directory.skep(8, "apply", "-auto-approve"))
                .contains("accept_new_host_key")
                .doesNotContain("does not support provisioners");

        assertThat(whatRuns()).isEqualTo(running);
        assertSwarmIsWhole();
    }

    @Test
    @Order(4)
    void a_new_image_then_replaces_the_vms_one_at_a_time_without_a_failed_request() throws Exception {
        directory.edit("hosts.hcl", "driver \"provider\" \\{\n", "$0    accept_new_host_key = true\n");

        load.during(() -> directory.skep(0, "apply", "-auto-approve"), 4L, 5L);

        for (String vm : VMS) {
            assertThat(lab.exec(vm, "cat", "/etc/release")).containsExactly("2");
        }
        assertSwarmIsWhole();
        assertThat(new Tasks(lab, "0").inspect("web", "{{.Spec.ContainerSpec.Env}}"))
                .hasSize(2)
                .containsOnly("[DB_PASSWORD=" + secrets.getFirst() + "]");
        directory.skep(0, "plan", "-detailed-exitcode");
        assertThat(directory.printedBySkep()).doesNotContain(secrets);
    }

    @Test
    @Order(5)
    void opentofu_can_take_back_the_new_vms() throws Exception {
        directory.assertWayBackIsOpen();
    }

    @Test
    @Order(6)
    void destroy_removes_what_opentofu_created() throws Exception {
        directory.skep(0, "destroy", "-auto-approve");

        assertThat(containers()).isEmpty();
        assertThat(networks()).isEmpty();
        assertThat(directory.path().resolve("id_ed25519")).doesNotExist();
        for (String vm : VMS) {
            assertThat(bind.addresses(NAME + "-" + vm)).isEmpty();
        }
    }

    /** Returns the output of the plan. */
    private String takeOver() throws InterruptedException {
        directory.skep(0, "adopt", "-terraform=.", "-user=root", "-key=id_ed25519", "-known-hosts=known_hosts");
        String plan = directory.skep(0, "plan");
        directory.skep(0, "apply", "-auto-approve");
        return plan;
    }

    /** Returns the IDs of the VMs, tasks and containers, and when each VM, engine and container started. */
    private List<String> whatRuns() throws InterruptedException {
        List<String> lines = new ArrayList<>(new Tasks(lab, "0").list("web", "{{.ID}} {{.Node}} {{.DesiredState}}"));
        for (String vm : VMS) {
            lines.addAll(lab.docker("inspect", "--format", "{{.Id}} {{.State.StartedAt}}", NAME + "-" + vm));
            lines.addAll(lab.exec(vm, "systemctl", "show", "docker", "-p", "MainPID,ExecMainStartTimestampMonotonic"));
            lines.addAll(lab.exec(
                    vm, "sh", "-c", "docker ps -aq | xargs -r docker inspect --format '{{.Id}} {{.State.StartedAt}}'"));
        }
        return lines;
    }

    private void assertSwarmIsWhole() throws Exception {
        Await.that("three managers and two workers are ready").untilAsserted(() -> {
            SortedMap<String, String> nodes = lab.nodes("0");
            assertThat(nodes).hasSize(5);
            for (String vm : VMS) {
                assertThat(nodes.get(NAME + "-" + vm))
                        .matches(MANAGERS.contains(vm) ? "Ready Active (Leader|Reachable)" : "Ready Active");
            }
        });
        lab.awaitReplicas("0", "web", "2/2");
        for (String vm : VMS) {
            assertThat(bind.addresses(NAME + "-" + vm)).containsExactly(lab.address(vm));
        }
    }

    /** The example knows nothing of skep, so its containers lack the label by which {@link Lab} finds hosts. */
    private List<String> containers() throws InterruptedException {
        return lab.docker("ps", "--all", "--quiet", "--filter", "name=^" + NAME + "-[0-4]$");
    }

    private List<String> networks() throws InterruptedException {
        return lab.docker("network", "ls", "--quiet", "--filter", "name=^" + NAME + "$");
    }

    private void removeContainersAndNetwork() throws InterruptedException {
        for (String container : containers()) {
            lab.docker("rm", "--force", "--volumes", container);
        }
        for (String network : networks()) {
            lab.docker("network", "rm", network);
        }
    }
}

package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.BackgroundPoller;
import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.LocalCommand.RunningProcess;
import io.skep.cli.acceptance.harness.Quorum;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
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
 * Tests the lifecycle of a swarm on EC2 instances, from {@code RunInstances} through converged services to destroy. EC2
 * is emulated, but its instances are real hosts. Each test continues from the state that the previous one left.
 */
@Tag("slow")
@Tag("clouds")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AwsTest {

    private static final String TOPOLOGY = """
            skep {
              name = "ec2"
            }

            variable "vpc" { type = string }

            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "web:1", "busybox-static"]
            }

            host "manager" {
              count = 3
              name  = "manager-${count.index + 1}"
              driver "aws" {
                region   = "eu-central-1"
                zones    = ["a", "b", "c"]
                vpc      = var.vpc
                ssh_from = ["198.18.0.0/16"]
                tags     = { team = "shop" }
              }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }

            host "worker" {
              count = 2
              name  = "worker-${count.index + 1}"
              driver "aws" {
                region   = "eu-central-1"
                zones    = ["a", "b", "c"]
                vpc      = var.vpc
                ssh_from = ["198.18.0.0/16"]
                spot     = true
              }
              engine { preload = [archive.web.file] }
              swarm { role = "worker" }
            }

            swarm {}

            network "back" {}

            service "web" {
              image             = "web:1"
              mode              = "global"
              args              = ["sleep", "100000"]
              networks          = [network.back]
              endpoint_mode     = "dnsrr"
              stop_grace_period = "1s"
            }
            """;

    private static final List<String> HOSTS = List.of("manager-1", "manager-2", "manager-3", "worker-1", "worker-2");

    @TempDir
    private static Path root;

    private Example example;
    private Lab lab;
    private Ec2Emulator ec2;
    private Skep skep;
    private List<String> initialResourceIds;

    @BeforeAll
    void createEmptyVpc() throws IOException, InterruptedException {
        example = Example.fromText(TOPOLOGY, "ec2", root);
        lab = new Lab("ec2-instances");
        lab.removeAll();
        ec2 = Ec2Emulator.start(lab);
        String vpc = Ec2Emulator.singleText(ec2.call("CreateVpc", "CidrBlock=" + InstanceHosts.PRIVATE_CIDR), "vpcId");
        for (int zone = 0; zone < 3; zone++) {
            ec2.call(
                    "CreateSubnet",
                    "VpcId=" + vpc,
                    "CidrBlock=198.19." + 16 * zone + ".0/20",
                    "AvailabilityZone=" + Ec2Emulator.REGION + "abc".charAt(zone));
        }
        Map<String, String> environment = new TreeMap<>(ec2.environment());
        environment.put("SKEP_VAR_vpc", vpc);
        skep = example.skep(environment);
        initialResourceIds = ec2.resourceIds();
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        lab.removeAll();
        ec2.close();
    }

    @Test
    @Order(1)
    void resumes_an_apply_that_was_killed_while_creating_instances() throws Exception {
        assertThat(skep.succeed("plan", "-full")).contains("host.worker[1] will be created");
        RunningProcess killed = skep.start("apply", "-auto-approve");
        Await.that("three instances exist")
                .within(Duration.ofMinutes(20))
                .until(
                        lab::hosts,
                        hosts -> hosts.size() >= 3 || !killed.process().isAlive());
        assertThat(killed.process().isAlive()).as(killed.text()).isTrue();
        killed.process().destroyForcibly().waitFor();

        skep.succeed("apply", "-auto-approve");

        assertConverged();
        for (String host : HOSTS) {
            assertThat(lab.exec("manager-1", "docker", "node", "inspect", host, "--format", "{{.Status.Addr}}"))
                    .as("nodes communicate over their private VPC addresses")
                    .allMatch(address -> address.startsWith("198.19."));
        }
    }

    @Test
    @Order(2)
    void detects_and_repairs_a_terminated_instance_and_a_changed_tag() throws Exception {
        String manager = ec2.instanceId("manager-2");
        String worker = ec2.instanceId("worker-1");
        ec2.call("CreateTags", "ResourceId.1=" + manager, "Tag.1.Key=team", "Tag.1.Value=nobody");
        ec2.call("TerminateInstances", "InstanceId.1=" + worker);

        Result plan = skep.run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isEqualTo(2);
        assertThat(plan.text())
                .contains("host.worker[0] will be created")
                .contains("host.manager[1] will be updated in place")
                .containsPattern("team\"?]?\\s+= \"nobody\" -> \"shop\"");

        skep.succeed("apply", "-auto-approve");

        assertConverged();
        assertThat(ec2.instanceId("manager-2")).isEqualTo(manager);
        assertThat(ec2.instanceId("worker-1")).isNotEqualTo(worker);
    }

    @Test
    @Order(3)
    void replaces_a_manager_without_losing_quorum() throws Exception {
        String previousInstance = ec2.instanceId("manager-3");
        try (BackgroundPoller<SortedMap<String, String>> nodes =
                BackgroundPoller.every(Duration.ofMillis(300), () -> lab.nodes("manager-1"))) {
            skep.succeed("apply", "-auto-approve", "-replace=host.manager[2]");
            assertThat(nodes.values()).allSatisfy(Quorum::assertHeld);
        }
        assertConverged();
        assertThat(ec2.instanceId("manager-3")).isNotEqualTo(previousInstance);
    }

    @Test
    @Order(4)
    void recovers_a_lost_state_from_instance_tags() throws Exception {
        Files.move(example.directory().resolve(".skep/state"), root.resolve("lost"));
        Files.deleteIfExists(example.directory().resolve(".skep/state.json"));

        assertThat(skep.succeed("recover", "-auto-approve")).contains("Found and imported: host.worker[1]");
        skep.succeed("apply", "-auto-approve");

        assertConverged();
    }

    @Test
    @Order(5)
    void destroy_leaves_nothing() throws Exception {
        skep.succeed("destroy", "-auto-approve");

        assertThat(ec2.resourceIds()).isEqualTo(initialResourceIds);
        assertThat(lab.hosts()).isEmpty();
    }

    private void assertConverged() throws Exception {
        SortedMap<String, String> nodes = lab.nodes("manager-1");
        assertThat(nodes.keySet()).isEqualTo(new TreeSet<>(HOSTS));
        assertThat(nodes.values()).allMatch(node -> node.startsWith("Ready Active"));
        lab.awaitReplicas("manager-1", "web", "5/5");
        assertThat(lab.hosts()).hasSameSizeAs(HOSTS);
        Result plan = skep.run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }
}

package io.skep.cli.acceptance.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.acceptance.hosts.Ec2Emulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the driver guide's load balancer, Elastic IP and EBS volume through the real AWS provider, beside skep's own hosts. AWS is
 * emulated, but the instances are real hosts, and one that gets an Elastic IP loses its former address.
 */
@Tag("slow")
@Tag("providers")
class AwsProviderTest {
    private static final Path HOME = Path.of(System.getProperty("skep.home"));

    /** What the guide's resources refer to. */
    private static final String FLEET = """
            skep { name = "beside" }

            resource "aws_vpc" "main" { cidr_block = "198.19.0.0/16" }

            resource "aws_subnet" "public" {
              count             = 2
              vpc_id            = aws_vpc.main.id
              cidr_block        = cidrsubnet(aws_vpc.main.cidr_block, 4, count.index)
              availability_zone = "eu-central-1${["a", "b"][count.index]}"
            }

            resource "aws_security_group" "web" {
              vpc_id = aws_vpc.main.id
              ingress {
                from_port   = 80
                to_port     = 80
                protocol    = "tcp"
                cidr_blocks = [aws_vpc.main.cidr_block]
              }
            }

            host "node" {
              for_each = { manager = 0, worker = 1 }
              driver "aws" {
                region                = "eu-central-1"
                subnet                = aws_subnet.public[each.value].id
                extra_security_groups = [aws_security_group.web.id]
                ssh_from              = ["198.18.0.0/16"]
              }
              engine {}
              swarm { role = each.key }
            }

            # The emulator's VPC has a range for testing, which skep takes for a public one.
            swarm { encrypt_data_path = false }

            output "volume" { value = aws_ebs_volume.data.id }
            output "elastic_ip" { value = aws_eip.mail.public_ip }
            output "address" { value = host.node["worker"].address }
            output "own_group" { value = host.node["worker"].security_group_id }
            output "target_group" { value = aws_lb_target_group.web.arn }
            """;

    @TempDir
    private Path root;

    @Test
    void a_volume_an_address_and_a_target_pass_to_the_successor_of_a_host() throws Exception {
        Example example = Example.fromText(FLEET + guideExample(), "beside", root);
        Lab lab = new Lab("beside-instances");
        lab.removeAll();
        try (Ec2Emulator ec2 = Ec2Emulator.start(lab)) {
            Map<String, String> environment = new TreeMap<>(ec2.environment());
            environment.put("AWS_EC2_METADATA_DISABLED", "true");
            environment.put("SKEP_PLUGIN_DIR", HOME + "/target/providers-aws/plugins");
            environment.put("XDG_CACHE_HOME", root.resolve("cache").toString());
            Skep skep = example.skep(environment);
            List<String> initialIds = ec2.resourceIds();

            skep.succeed("apply", "-auto-approve");

            String volume = output(skep, "volume");
            String elasticIp = output(skep, "elastic_ip");
            String predecessor = assertAttachedToWorker(skep, ec2, volume, elasticIp);

            String applied = skep.succeed("apply", "-auto-approve", "-replace=host.node[\"worker\"]");

            assertThat(applied)
                    .containsSubsequence(
                            "Drain worker",
                            "aws_lb_target_group_attachment.web[\"worker\"]: Destroy",
                            "Make worker leave",
                            "aws_eip_association.mail: Destroy",
                            "Destroy host worker")
                    .doesNotContain("aws_ebs_volume.data must", "aws_lb_target_group_attachment.web[\"manager\"]");
            assertThat(assertAttachedToWorker(skep, ec2, volume, elasticIp)).isNotEqualTo(predecessor);
            assertThat(lab.nodes("manager").values()).hasSize(2).allMatch(node -> node.startsWith("Ready Active"));
            assertThat(skep.succeed("plan", "-detailed-exitcode")).doesNotContain("outside of skep");
            assertThat(skep.succeed("status")).doesNotContain("outside of skep");

            skep.succeed("destroy", "-auto-approve");

            assertThat(ec2.resourceIds()).isEqualTo(initialIds);
        } finally {
            lab.removeAll();
        }
    }

    /** Asks AWS, and returns the ID of the worker's instance. */
    private static String assertAttachedToWorker(Skep skep, Ec2Emulator ec2, String volume, String elasticIp)
            throws IOException, InterruptedException {
        String worker = ec2.instanceId("worker");
        assertThat(Ec2Emulator.singleText(ec2.call("DescribeVolumes", "VolumeId.1=" + volume), "instanceId"))
                .isEqualTo(worker);
        String addresses = ec2.call("DescribeAddresses");
        assertThat(Ec2Emulator.singleText(addresses, "instanceId")).isEqualTo(worker);
        assertThat(Ec2Emulator.singleText(addresses, "publicIp")).isEqualTo(elasticIp);
        assertThat(output(skep, "address")).isEqualTo(elasticIp);
        assertThat(ec2.call("DescribeSecurityGroups", "GroupId.1=" + output(skep, "own_group")))
                .contains("-worker</groupName>");
        assertThat(ec2.targets(output(skep, "target_group")))
                .containsExactlyInAnyOrder(ec2.instanceId("manager"), worker);
        return worker;
    }

    private static String output(Skep skep, String name) throws InterruptedException {
        return skep.succeed("output", "-raw", name).strip();
    }

    private static String guideExample() throws IOException {
        return Files.readString(HOME.resolve("docs/drivers/aws.md"))
                .replaceFirst("(?s).*?## Load balancers.*?```hcl\n(.*?)```.*", "$1");
    }
}

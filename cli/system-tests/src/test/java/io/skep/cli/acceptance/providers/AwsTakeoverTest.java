package io.skep.cli.acceptance.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.TerraformDirectory;
import io.skep.plans.backends.remote.MotoServer;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes over a network with instances that the real OpenTofu and AWS provider built in Moto. Moto makes up the instances'
 * addresses, so no host key is known, and skep connects to none of them.
 */
@Tag("slow")
@Tag("providers")
class AwsTakeoverTest {

    private static final String CONFIGURATION = """
            terraform {
              required_providers {
                aws = { source = "hashicorp/aws", version = "~> 6.0" }
              }
            }

            provider "aws" {
              region                      = "eu-central-1"
              access_key                  = "test"
              secret_key                  = "test"
              skip_credentials_validation = true
              skip_metadata_api_check     = true
              skip_requesting_account_id  = true
              endpoints { ec2 = "MOTO" }
              default_tags {
                tags = { Project = "shop" }
              }
            }

            data "aws_ami" "debian" {
              most_recent = true
              owners      = ["136693071363"]
              filter {
                name   = "name"
                values = ["debian-13-amd64-*"]
              }
            }

            resource "aws_vpc" "main" {
              cidr_block = "198.19.0.0/16"
            }

            resource "aws_subnet" "public" {
              count             = 2
              vpc_id            = aws_vpc.main.id
              cidr_block        = cidrsubnet(aws_vpc.main.cidr_block, 8, count.index)
              availability_zone = "eu-central-1${["a", "b"][count.index]}"
            }

            resource "aws_internet_gateway" "main" {
              vpc_id = aws_vpc.main.id
            }

            resource "aws_route_table" "public" {
              vpc_id = aws_vpc.main.id
              route {
                cidr_block = "0.0.0.0/0"
                gateway_id = aws_internet_gateway.main.id
              }
            }

            resource "aws_route_table_association" "public" {
              count          = 2
              subnet_id      = aws_subnet.public[count.index].id
              route_table_id = aws_route_table.public.id
            }

            resource "aws_security_group" "swarm" {
              vpc_id = aws_vpc.main.id
              ingress {
                from_port   = 2377
                to_port     = 2377
                protocol    = "tcp"
                cidr_blocks = [aws_vpc.main.cidr_block]
              }
            }

            resource "tls_private_key" "login" {
              algorithm = "ED25519"
            }

            resource "local_sensitive_file" "login_key" {
              filename        = "id_ed25519"
              content         = tls_private_key.login.private_key_openssh
              file_permission = "0600"
            }

            resource "aws_key_pair" "login" {
              key_name   = "login"
              public_key = tls_private_key.login.public_key_openssh
            }

            resource "aws_instance" "node" {
              for_each               = { manager = 0, worker-a = 0, worker-b = 1 }
              ami                    = data.aws_ami.debian.id
              instance_type          = "t3.small"
              key_name               = aws_key_pair.login.key_name
              subnet_id              = aws_subnet.public[each.value].id
              vpc_security_group_ids = [aws_security_group.swarm.id]
              user_data              = "#!/bin/sh\\napt-get install -y docker.io\\n"
              tags                   = { Name = each.key }
            }

            output "instances" {
              value = { for name, node in aws_instance.node : name => node.id }
            }
            """;

    @TempDir
    private Path root;

    @Test
    void a_network_with_instances_passes_to_skep_and_back_with_empty_plans() throws Exception {
        TerraformDirectory directory =
                new TerraformDirectory(root, "network", List.of("hashicorp/aws", "hashicorp/local", "hashicorp/tls"));
        MotoServer moto = MotoServer.start();
        try {
            directory.write(
                    "main.tf", CONFIGURATION.replace("MOTO", moto.address().toString()));
            directory.write("known_hosts", "");
            directory.tofu("init");
            directory.tofu("apply", "-auto-approve");
            List<String> addresses = directory
                    .tofu("state", "list")
                    .lines()
                    .filter(address -> !address.startsWith("data."))
                    .toList();
            SortedMap<Path, String> files = directory.terraformFiles();

            String adopted = directory.skep(
                    0, "adopt", "-terraform=.", "-user=admin", "-key=id_ed25519", "-known-hosts=known_hosts");

            assertThat(adopted).contains("No swarm found");
            assertThat(directory.skep(0, "state", "list").lines()).containsAll(addresses);
            directory.skep(0, "plan", "-detailed-exitcode");
            assertThat(directory.terraformFiles()).isEqualTo(files);
            directory.assertWayBackIsOpen();
        } finally {
            moto.stop();
        }
    }
}

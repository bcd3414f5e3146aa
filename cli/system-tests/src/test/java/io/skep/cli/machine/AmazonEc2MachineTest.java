package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lab") // needs the installed driver
class AmazonEc2MachineTest extends CloudMachineContract<MockCloud> {

    @Override
    String driverName() {
        return "amazonec2";
    }

    @Override
    MockCloud startCloud() {
        MockCloud mock = SdkMocks.start("aws", "MockEc2");
        mock.environment().forEach(cli::withEnv);
        cli.withEnv("AWS_ACCESS_KEY_ID", "").withEnv("AWS_SECRET_ACCESS_KEY", "");
        return mock;
    }

    @Override
    List<String> createFlags() {
        return List.of("--amazonec2-access-key=test", "--amazonec2-secret-key=test", "--amazonec2-region=eu-central-1");
    }

    @Override
    String unavailableFlag() {
        return "--amazonec2-instance-type=t3.smal";
    }

    @Override
    String addDockerMachine() {
        return """
                "IPAddress": "192.0.2.1", "Id": "5d41402abc4b", "AccessKey": "test", "SecretKey": "test", "SessionToken": "",
                "Region": "eu-central-1", "AMI": "ami-bc4925d3", "SSHKeyID": 0, "ExistingKey": false, "KeyName": "web",
                "InstanceId": "%s", "InstanceType": "t2.micro", "PrivateIPAddress": "172.31.0.5", "SecurityGroupId": "",
                "SecurityGroupIds": ["sg-0a1b2c3d"], "SecurityGroupName": "", "SecurityGroupNames": ["docker-machine"],
                "SecurityGroupReadOnly": false, "OpenPorts": null, "Tags": "", "ReservationId": "",
                "DeviceName": "/dev/sda1", "RootSize": 16, "VolumeType": "gp2", "IamInstanceProfile": "",
                "VpcId": "vpc-0a1b2c3d", "SubnetId": "subnet-0a1b2c3d", "Zone": "a", "RequestSpotInstance": false,
                "SpotPrice": "0.50", "BlockDurationMinutes": 0, "PrivateIPOnly": false, "UsePrivateIP": false,
                "UseEbsOptimizedInstance": false, "Monitoring": false, "SSHPrivateKeyPath": "", "RetryCount": 5,
                "Endpoint": "", "DisableSSL": false, "UserDataFile": ""
                """.formatted(SdkMocks.call(cloud, "addForeignMachine", "eu-central-1", "web"));
    }

    @Test
    void looks_for_the_zone_of_a_private_cloud_as_it_is_written() {
        String endpoint = cloud.environment().get("AWS_ENDPOINT_URL");

        assertThat(create("--amazonec2-endpoint=" + endpoint, "--amazonec2-zone=nova")
                        .err())
                .contains("nova", "eu-central-1a")
                .doesNotContain("eu-central-1nova", "is not in the region");
    }

    @Test
    void uses_the_supplied_key_and_a_named_group_and_restarts_a_spot_instance() throws IOException {
        Path key = Files.writeString(directory.resolve("mine"), "private");
        Files.writeString(directory.resolve("mine.pub"), "ssh-ed25519 AAAAmine me\n");
        assertThat(create("--amazonec2-security-group=missing").exitCode()).isEqualTo(3);
        assertThat(create("--amazonec2-volume-type=gp9").exitCode()).isEqualTo(3);

        createSuccessfully(
                "--amazonec2-ssh-keypath=" + key,
                "--amazonec2-security-group=default",
                "--amazonec2-request-spot-instance");
        assertThat(guests.values()).singleElement().asString().contains("ssh-ed25519 AAAAmine");
        assertThat(Path.of(inspect("SSHKeyPath"))).hasFileName("id_rsa").hasContent("private");
        assertThat(inspect("InstanceId")).startsWith("i-");
        assertThat(inspect("PrivateIPAddress")).isEqualTo(ADDRESSES.privateAddress());

        assertThat(cli.run("stop", "web").err()).contains("does not support stop");
        cli.runSuccessfully("restart", "web");
        assertThat(reboots).hasValue(1);
    }
}

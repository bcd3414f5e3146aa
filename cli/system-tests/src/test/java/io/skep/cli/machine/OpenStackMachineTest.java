package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.openstack.FakeOpenStack;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("tools")
class OpenStackMachineTest extends CloudMachineContract<FakeOpenStack> {

    @Override
    String driverName() {
        return "openstack";
    }

    @Override
    FakeOpenStack startCloud() throws IOException {
        FakeOpenStack mock = new FakeOpenStack();
        useDriver(mock.driver());
        mock.environment().forEach(cli::withEnv);
        return mock;
    }

    @Override
    List<String> createFlags() {
        return List.of("--openstack-flavor-name=small", "--openstack-image-id=i2", "--openstack-floatingip-pool=world");
    }

    @Override
    String unavailableFlag() {
        return "--openstack-flavor-name=smal";
    }

    @Override
    String addDockerMachine() {
        switchToAnotherProject();
        return """
                "IPAddress": "%s", "AuthUrl": "%s", "ActiveTimeout": 200, "Insecure": false, "CaCert": "", "DomainID": "",
                "DomainName": "people", "Username": "ada", "Password": "s3cret-word", "TenantName": "bees", "TenantId": "p1",
                "Region": "north", "AvailabilityZone": "", "EndpointType": "publicURL", "MachineId": "%s",
                "FlavorName": "small", "FlavorId": "3", "ImageName": "", "ImageId": "i1", "KeyPairName": "web-5f2c",
                "NetworkName": "", "NetworkId": "", "UserData": null, "PrivateKeyFile": "", "SecurityGroups": null,
                "FloatingIpPool": "world", "ComputeNetwork": false, "FloatingIpPoolId": "outer", "IpVersion": 4,
                "ConfigDrive": false, "ExistingKey": false
                """.formatted(
                ADDRESS,
                Objects.requireNonNull(cloud.environment().get("OS_AUTH_URL")).replace("/v3", "/v2.0"),
                cloud.addExternalMachine("web", "web-5f2c", ADDRESSES));
    }

    @Test
    void removes_the_key_pair_that_docker_machine_registered_but_not_the_users_own() throws IOException {
        writeConfig(addDockerMachine());
        cli.runSuccessfully("rm", "-y", "web");
        assertThat(cloud.objects()).isZero();

        writeConfig(addDockerMachine().replace("\"ExistingKey\": false", "\"ExistingKey\": true"));
        cli.runSuccessfully("rm", "-y", "web");
        assertThat(cloud.objects()).isOne();
    }

    @Test
    void keeps_the_credentials_of_its_creation() {
        createSuccessfully();
        switchToAnotherProject();
        cli.runSuccessfully("rm", "-y", "web");
        assertThat(cloud.objects()).isZero();
    }

    private void switchToAnotherProject() {
        cli.withEnv("OS_PROJECT_ID", "p2")
                .withEnv("OS_APPLICATION_CREDENTIAL_ID", "app2")
                .withEnv("OS_REGION_NAME", "west");
    }
}

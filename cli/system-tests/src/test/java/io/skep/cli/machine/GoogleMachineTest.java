package io.skep.cli.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.Driver;
import io.skep.drivers.contract.MockCloud;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lab") // needs the installed driver
class GoogleMachineTest extends CloudMachineContract<MockCloud> {

    @Override
    String driverName() {
        return "google";
    }

    @Override
    MockCloud startCloud() {
        MockCloud mock = SdkMocks.start("google", "FakeCompute");
        useDriver((Driver) Objects.requireNonNull(SdkMocks.call(mock, "driver")));
        mock.environment().forEach(cli::withEnv);
        return mock;
    }

    @Override
    void booted(String name, String firstBoot) {
        String hostKey = firstBoot.replaceFirst("(?s).*\nhost_key_line='(ssh-ed25519 [^']+)'.*", "$1");
        SdkMocks.call(cloud, "setGuestAttribute", name, "host-key", hostKey);
    }

    @Override
    List<String> createFlags() {
        return List.of("--google-project=acme", "--google-machine-type=e2-small");
    }

    @Override
    String unavailableFlag() {
        return "--google-zone=europe-west1-x";
    }

    @Override
    String addDockerMachine() {
        SdkMocks.call(cloud, "addForeignMachine", "europe-west1-b", "web", ADDRESS);
        return """
                "IPAddress": "", "Zone": "europe-west1-b", "MachineType": "n1-standard-1",
                "MachineImage": "ubuntu-os-cloud/global/images/ubuntu-1604-xenial-v20170721", "DiskType": "pd-standard",
                "Address": "", "Network": "default", "Subnetwork": "", "Preemptible": false, "UseInternalIP": false,
                "UseInternalIPOnly": false, "ServiceAccount": "default",
                "Scopes": "https://www.googleapis.com/auth/devstorage.read_only", "DiskSize": 10, "Project": "acme",
                "Tags": "", "UseExisting": false, "OpenPorts": null
                """;
    }

    @Test
    void only_forgets_an_instance_that_docker_machine_adopted() throws IOException {
        String fields = addDockerMachine()
                .replace("\"UseExisting\": false", "\"UseExisting\": true")
                .replace("\"UseInternalIP\": false", "\"UseInternalIP\": true");
        writeConfig(fields);
        assertThat(cli.runSuccessfully("rm", "-y", "web")).contains("The instance stays");

        writeConfig(fields);
        assertThat(cli.runSuccessfully("ip", "web")).isEqualTo("10.132.0.99\n");
    }
}

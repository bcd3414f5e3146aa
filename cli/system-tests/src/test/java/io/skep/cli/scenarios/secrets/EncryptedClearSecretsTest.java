package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class EncryptedClearSecretsTest extends FleetFixture {
    @Test
    void an_encrypted_state_gets_no_warning() throws IOException {
        write("passphrase", "not-a-secret-passphrase");
        writeTopology("""
                skep {
                  state {
                    encryption { passphrase_file = "passphrase" }
                  }
                }
                variable "name" { sensitive = true }
                host "m" {
                  name = var.name
                  driver "simulated" {}
                }
                """);

        assertThat(output(0, "apply", "-auto-approve", "-strict", "-var=name=tiger-lily"))
                .doesNotContain("sensitive-value-in-clear");
        assertThat(output(0, "status", "-var=name=tiger-lily")).doesNotContain("sensitive-value-in-clear");
    }
}

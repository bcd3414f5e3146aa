package io.skep.drivers.registry;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.backends.s3.S3Connector;
import io.skep.plans.failure.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledServicesTest {

    @Test
    void reports_an_incomplete_installation(@TempDir Path drivers) throws IOException {
        BundledServices services = new BundledServices(Optional.of(drivers));

        assertThatThrownBy(() -> services.load("aws", S3Connector.class))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll(drivers.resolve("aws").toString(), "Reinstall skep");
        Files.createDirectory(drivers.resolve("aws"));
        assertThatThrownBy(() -> services.load("aws", S3Connector.class))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("Reinstall skep");
    }

    @Test
    void tells_a_program_that_embeds_skep_to_name_an_installation() {
        assertThatThrownBy(() -> new BundledServices(Optional.empty()).load("aws", S3Connector.class))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("skep.installation");
    }
}

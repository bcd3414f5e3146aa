package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the README of the example {@code local-providers}, with the real providers. */
@Tag("tools")
class ProviderExampleTest {
    @Test
    void the_example_needs_no_cloud(@TempDir Path directory) {
        ProviderProject project = new ProviderProject(directory, Components.real());
        project.environment.put("SKEP_STATE_PASSPHRASE", "a passphrase of your own");
        project.run(0, "init", "-example", "local-providers");
        project.environment.remove("SKEP_PLUGIN_DIR");
        assertThat(project.run(1, "validate"))
                .contains("is not installed", "Next step: skep")
                .endsWith(" init ");
        project.environment.put("SKEP_PLUGIN_DIR", ProviderProject.MIRROR.toString());
        project.run(0, "init");
        project.run(0, "validate");

        String printed = project.apply();
        String token = project.run(0, "output", "-raw", "api_token").strip();
        assertThat(token).hasSize(32);
        assertThat(printed).contains("11 added").doesNotContain(token, "PRIVATE KEY");
        // The state also has each host's engine and node.
        assertThat(project.run(0, "state", "list").split("\\s+")).hasSize(15);
        assertThat(directory.resolve("web.crt")).content().startsWith("-----BEGIN CERTIFICATE-----");

        String plan = directory.resolve("next.plan").toString();
        project.run(0, "plan", "-replace=random_password.api", "-out=" + plan);
        project.environment.remove("SKEP_PLUGIN_DIR");
        assertThat(project.run(5, "apply", plan))
                .contains("cannot be read", "is not installed")
                .doesNotContain("changed after");
        project.environment.put("SKEP_PLUGIN_DIR", ProviderProject.MIRROR.toString());
        assertThat(project.run(0, "apply", plan)).contains("Update service web");
        assertThat(project.run(0, "plan", "-replace=host.node[\"bravo\"]"))
                .contains("tls_self_signed_cert.web must be replaced");
        project.run(0, "destroy", "-auto-approve");
        assertThat(directory.resolve("web.crt")).doesNotExist();
    }
}

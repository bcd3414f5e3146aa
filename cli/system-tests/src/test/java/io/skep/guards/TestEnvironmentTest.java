package io.skep.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.testing.LocalNetworkOnly;
import java.io.IOException;
import java.net.ProxySelector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests and their child processes cannot reach a cloud as the developer. {@code .ci/run} exports decoy credentials, so that this can fail. */
class TestEnvironmentTest {

    private static final String CLOUD =
            "(AWS|AZURE|CLOUDSDK|CLOUDSTACK|DIGITALOCEAN|GCE|GCLOUD|GOOGLE|HCLOUD|LINODE|OS)_.*";

    /** These name files that tools would otherwise look for in the home directory. */
    private static final List<String> REDIRECTED =
            List.of("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE", "CLOUDSDK_CONFIG");

    @Tag("tools")
    @Test
    void a_child_process_inherits_no_credentials_and_queries_no_metadata_service()
            throws IOException, InterruptedException {
        Process env = new ProcessBuilder("env", "-0").start();
        Map<String, String> inherited = List.of(
                        env.inputReader().readAllAsString().split("\0"))
                .stream()
                .map(variable -> variable.split("=", 2))
                .collect(Collectors.toMap(variable -> variable[0], variable -> variable[1]));
        assertThat(env.waitFor()).isZero();

        assertThat(inherited.keySet())
                .filteredOn(name -> name.matches(CLOUD) && !REDIRECTED.contains(name))
                .filteredOn(name -> !name.contains("_CA_"))
                .as("cloud variables; run the tests with ./dev, which removes them")
                .containsExactly("AWS_EC2_METADATA_DISABLED");
        assertThat(inherited.get("AWS_EC2_METADATA_DISABLED")).isEqualTo("true");
        assertThat(inherited.get("NO_GCE_CHECK")).isEqualTo("true");
        assertThat(REDIRECTED)
                .allSatisfy(name -> assertThat(Path.of(inherited.get(name))).doesNotExist());
    }

    @Test
    void no_name_is_looked_up_in_dns_and_a_child_process_gets_a_proxy_that_cannot_answer() {
        assertThat(System.getProperty("jdk.net.hosts.file")).isEqualTo("/etc/hosts");
        assertThat(System.getenv())
                .containsEntry("SKEP_JAVA_OPTS", "-Djdk.net.hosts.file=/etc/hosts")
                .containsEntry("https_proxy", "http://127.0.0.1:0")
                .containsEntry("HTTPS_PROXY", "http://127.0.0.1:0");
        assertThat(ProxySelector.getDefault()).isInstanceOf(LocalNetworkOnly.class);
    }
}

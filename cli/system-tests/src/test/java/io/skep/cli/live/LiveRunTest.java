package io.skep.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.digitalocean.DigitalOceanDriver;
import io.skep.drivers.digitalocean.FakeDigitalOcean;
import io.skep.plans.remote.RemoteException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the program behind {@code ./dev live} against a mock of DigitalOcean. */
@Tag("long")
class LiveRunTest {

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private FakeDigitalOcean cloud;

    @BeforeEach
    void start() throws IOException {
        cloud = new FakeDigitalOcean();
        Files.writeString(directory.resolve("main.hcl"), """
                host "alpha" {
                  driver "digitalocean" {
                    region   = "fra1"
                    ssh_from = ["198.51.100.7/32"]
                  }
                }
                """);
    }

    @AfterEach
    void stop() {
        cloud.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "y\n", "no\n"})
    void creates_nothing_without_approval(String answer) throws Exception {
        assertThat(run(answer, (_, _) -> {})).isFalse();

        assertThat(out.toString())
                .contains("will be billed to", "Nothing was created")
                .doesNotContain("ok:");
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void runs_the_contract_and_leaves_the_account_empty() throws Exception {
        List<Integer> objectsAtLogin = new ArrayList<>();

        assertThat(run("yes\n", (_, _) -> objectsAtLogin.add(cloud.objects())))
                .as(out.toString())
                .isTrue();

        assertThat(objectsAtLogin).hasSize(2).doesNotContain(0);
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void cleans_up_after_a_failure() throws Exception {
        assertThat(run("yes\n", (_, _) -> {
                    throw new RemoteException("permission denied", false);
                }))
                .isFalse();

        assertThat(out.toString()).contains("FAILED: permission denied", "Nothing is left");
        assertThat(cloud.objects()).isZero();
    }

    @Test
    void cleans_up_after_an_interrupt() throws Exception {
        assertThat(run("yes\n", (_, _) -> {
                    throw new InterruptedException();
                }))
                .isFalse();

        assertThat(out.toString()).contains("Interrupted", "Nothing is left");
        assertThat(cloud.objects()).isZero();
    }

    private boolean run(String answer, LiveContract.Login login) throws Exception {
        return new LiveRun(
                        new DigitalOceanDriver().withEnvironment(cloud.environment()),
                        directory,
                        Files.createDirectories(directory.resolve("work")),
                        Map.of(),
                        new BufferedReader(new StringReader(answer)),
                        new PrintWriter(out, true))
                .run(login, () -> {});
    }
}

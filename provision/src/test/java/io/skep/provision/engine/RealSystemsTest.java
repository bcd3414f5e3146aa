package io.skep.provision.engine;

import static io.skep.provision.engine.EngineChanges.configuring;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.LocalCommands;
import io.skep.provision.ssh.SshConnections;
import io.skep.provision.ssh.TestConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the same engine block on real hosts with several operating systems. {@link
 * io.skep.provision.engine.daemon.RealEngineTest} covers the default system.
 */
@Tag("slow")
@Tag("systems")
class RealSystemsTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final EngineType TYPE = new EngineType();

    /** Builds an image from the host's {@code echo} and runs a container that prints a message. */
    private static final String RUN_CONTAINER =
            "tar -chf - /bin/echo $(ldd /bin/echo | grep -o '/[^ ]*') 2> /dev/null |"
                    + " docker import - greeting:1 > /dev/null && docker run --rm greeting:1 /bin/echo it runs";

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0} with {2}")
    @CsvSource({
        "bullseye, lab-image.sh, systemd, 20.10.5",
        "trixie, lab-image.sh, systemd, 26.1.5",
        "sid, scripted-image.sh, sysvinit, 2"
    })
    void installs_reconfigures_and_unconfigures_an_engine(String suite, String buildScript, String init, String version)
            throws Exception {
        Entries spec = spec("small");
        try (LabHost host = LabHost.start(image(suite, buildScript), "real", directory);
                SshConnections connections = TestConnections.open(Optional.empty())) {
            Path key = host.newAuthorizedKey("key", "-t", "ed25519");
            Connection connection =
                    connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30), _ -> {});
            FakeHostContext context = new FakeHostContext(directory).withHost("real", connection);
            assertThat(HostFacts.of(connection).init()).isEqualTo(init);

            run(context, TYPE.createSteps(new Change.Create(ENGINE, spec, false), new FakePlanContext()));

            assertThat(host.exec(RUN_CONTAINER)).isEqualTo("it runs");
            assertThat(host.exec("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                    .contains("CANARY=it's \"quoted\"");
            Observed.Present observed = (Observed.Present)
                    TYPE.read(context, new RefreshTarget(ENGINE, Optional.of(spec), Optional.of(spec), Entries.NONE));
            assertThat(observed.values()).isEqualTo(spec);
            assertThat(Values.textOf(observed.outputs(), "version").orElseThrow())
                    .startsWith(version);

            String pid = host.exec("pidof dockerd");
            run(context, List.of(configuring(ENGINE, spec("large"), spec)));
            assertThat(host.exec("docker info -f '{{json .Labels}}'")).isEqualTo("[\"size=large\"]");
            assertThat(host.exec("pidof dockerd")).isEqualTo(pid);

            run(context, List.of(new UnconfigureEngine(ENGINE, spec("large"))));
            assertThat(host.exec("docker info -f '{{json .Labels}}'")).isEqualTo("[]");
            assertThat(host.exec("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                    .doesNotContain("CANARY");
            assertThat(host.exec("grep -rl skep /etc/default /etc/docker /etc/systemd/system || true"))
                    .isEmpty();
        }
    }

    private static Entries spec(String size) {
        return Specs.of(Entries.of(Map.of(
                "labels", Values.textEntries(Map.of("size", size)),
                "environment", Values.textEntries(Map.of("CANARY", "it's \"quoted\"")))));
    }

    /**
     * Returns the image's name, which is the last line that the build script prints. Builds the image unless {@code
     * ./dev} did so before the tests.
     */
    private static String image(String suite, String buildScript) {
        String output = LocalCommands.run("bash", System.getProperty("skep.home") + "/bin/" + buildScript, suite);
        return output.lines().reduce("", (_, line) -> line);
    }

    private static void run(FakeHostContext context, List<Step> steps) throws Exception {
        context.nextStep();
        for (Step step : steps) {
            step.run(context);
        }
    }
}

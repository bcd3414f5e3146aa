package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.core.model.Step;
import io.skep.plans.remote.Connection;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.UnconfigureEngine;
import io.skep.provision.facts.HostFacts;
import io.skep.provision.fake.FakeHostContext;
import io.skep.provision.lab.LabHost;
import io.skep.provision.lab.Local;
import io.skep.provision.ssh.SshConnections;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The same engine block on real hosts of several systems; the usual one has {@link io.skep.provision.engine.daemon.RealEngineTest}. */
@Tag("slow")
@Tag("systems")
class RealSystemsTest {

    private static final Address ENGINE = Address.of("engine", "real");
    private static final EngineType TYPE = new EngineType();

    /** Makes an image of the host's own program for people who greet, and has a container of it greet. */
    private static final String GREETING = "tar -chf - /bin/echo $(ldd /bin/echo | grep -o '/[^ ]*') 2> /dev/null |"
            + " docker import - greeting:1 > /dev/null && docker run --rm greeting:1 /bin/echo it runs";

    @TempDir
    Path folder;

    @ParameterizedTest(name = "{0} with {2}")
    @CsvSource({
        "bullseye, lab-image.sh, systemd, 20.10.5",
        "trixie, lab-image.sh, systemd, 26.1.5",
        "sid, scripted-image.sh, sysvinit, 2"
    })
    void an_engine_is_installed_changed_and_let_go(String suite, String recipe, String init, String version)
            throws Exception {
        Entries spec = spec("small");
        try (LabHost host = LabHost.start(image(suite, recipe), "real", folder);
                SshConnections connections = new SshConnections(Optional.empty())) {
            Path key = host.allowedKey("key", "-t", "ed25519");
            Connection connection = connections.connect("real", host.endpoint("admin", key), Duration.ofSeconds(30));
            FakeHostContext world = new FakeHostContext(folder).host("real", connection);
            assertThat(HostFacts.of(connection).init()).isEqualTo(init);

            run(world, TYPE.steps(new Change.Create(ENGINE, spec, false), new NothingElse()));

            assertThat(host.inside(GREETING)).isEqualTo("it runs");
            assertThat(host.inside("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                    .contains("CANARY=it's \"quoted\"");
            Observed.Present seen = (Observed.Present)
                    TYPE.look(world, new RefreshTarget(ENGINE, Optional.of(spec), Optional.of(spec), Entries.NONE));
            assertThat(seen.values()).isEqualTo(spec);
            assertThat(Values.textOf(seen.outputs(), "version").orElseThrow()).startsWith(version);

            String process = host.inside("pidof dockerd");
            run(world, List.of(new ConfigureEngine(ENGINE, spec("large"), spec)));
            assertThat(host.inside("docker info -f '{{json .Labels}}'")).isEqualTo("[\"size=large\"]");
            assertThat(host.inside("pidof dockerd")).isEqualTo(process);

            run(world, List.of(new UnconfigureEngine(ENGINE, spec("large"))));
            assertThat(host.inside("docker info -f '{{json .Labels}}'")).isEqualTo("[]");
            assertThat(host.inside("tr '\\0' '\\n' < /proc/$(pidof dockerd)/environ"))
                    .doesNotContain("CANARY");
            assertThat(host.inside("grep -rl skep /etc/default /etc/docker /etc/systemd/system || true"))
                    .isEmpty();
        }
    }

    private static Entries spec(String size) {
        return Specs.of(Entries.of(Map.of(
                "labels", Values.textEntries(Map.of("size", size)),
                "environment", Values.textEntries(Map.of("CANARY", "it's \"quoted\"")))));
    }

    /** Made by {@code ./dev} before the tests, else here and now; its name is the last that the recipe prints. */
    private static String image(String suite, String recipe) {
        String printed = Local.run("bash", System.getProperty("skep.home") + "/bin/" + recipe, suite);
        return printed.lines().reduce("", (_, line) -> line);
    }

    private static void run(FakeHostContext world, List<Step> steps) throws Exception {
        world.nextAct();
        for (Step step : steps) {
            step.run(world);
        }
    }
}

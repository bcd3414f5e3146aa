package io.skep.provision.engine.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.EngineStatusReader;
import io.skep.provision.engine.daemon.PresentImages;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.debian.DebianPackages;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.step.PreloadImages;
import io.skep.provision.facts.HostFacts;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedEngineTest {

    private static final HostFacts DEBIAN = HostFacts.parse("system=debian\ninit=systemd\npackages=apt-get\n");

    private final TreeMap<String, String> files = new TreeMap<>();
    private final SimulatedEngine engine = new SimulatedEngine(files, DEBIAN, () -> "inactive");

    private CommandResult answer(Command command) {
        return engine.answer(command).orElseThrow();
    }

    private EngineStatus status() {
        return EngineStatusReader.parse(answer(EngineStatusReader.COMMAND).out());
    }

    private CommandResult install(String version) {
        DebianPackages packages = new DebianPackages();
        String offer = answer(packages.offer()).out();
        return answer(packages.install(
                packages.versions(offer).stream()
                        .filter(each -> packages.fits(version, each))
                        .findFirst(),
                offer));
    }

    @Test
    void a_version_that_is_offered_can_be_installed_and_then_runs() {
        assertThat(status().installed()).isFalse();

        install("28.5");

        assertThat(status().answers().map(EngineStatus.Running::version)).contains("28.5.2+dfsg1");
        assertThat(status().works()).isTrue();
    }

    @Test
    void an_engine_that_runs_goes_on_as_it_was_until_it_is_restarted() {
        install("28.5");
        install("29.0");

        assertThat(status().outdated()).isTrue();
        answer(EngineService.RESTART);
        assertThat(status().outdated()).isFalse();
    }

    @Test
    void it_does_not_start_with_a_file_that_is_no_JSON_until_the_old_one_is_back() {
        install("28.5");
        answer(EngineFiles.KEEP);
        files.put(EngineFiles.DAEMON, "{");

        assertThat(answer(EngineService.RESTART).ok()).isFalse();
        assertThat(status().pending()).isTrue();

        answer(EngineFiles.RESTORE);
        assertThat(answer(EngineService.RESTART).ok()).isTrue();
        assertThat(files).isEmpty();
        assertThat(status().pending()).isFalse();
    }

    @Test
    void a_loaded_archive_leaves_its_images_and_not_its_file() {
        engine.answer(new DebianPackages().install(Optional.empty(), ""));
        install("28.5");
        files.put("/var/lib/skep/archives/x.tar", "sha256:1 web:1");

        assertThat(answer(PreloadImages.loading("/var/lib/skep/archives/x.tar")).ok())
                .isTrue();

        assertThat(PresentImages.parse(answer(PresentImages.COMMAND).out(), false)
                        .tags())
                .containsEntry("web:1", "sha256:1");
        assertThat(files).isEmpty();
    }

    @Test
    void who_was_let_in_may_use_it_until_the_name_is_taken_out() {
        answer(DockerGroup.adding("ann", DEBIAN));
        answer(DockerGroup.adding("bob", DEBIAN));
        answer(DockerGroup.removing("ann", DEBIAN));

        assertThat(answer(DockerGroup.READING).out()).isEqualTo("docker:x:999:bob\n");
        assertThat(answer(DockerGroup.knowing("ann")).ok()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"distribution", "docker", "archive", "script"})
    void an_engine_of_any_source_can_be_installed_and_is_known_by_it(String source) {
        Entries archive =
                Values.textEntries(Map.of("url", "https://example.org/docker.tgz", "sha256", "ab".repeat(32)));
        Entries spec = Entries.of(Map.of(
                "source", Values.text(source), "archive", archive, "script", archive, "version", Values.text("28.5")));
        EngineInstaller installer = EngineSources.find(DEBIAN, spec).orElseThrow();
        assertThat(answer(installer.current()).ok()).isFalse();
        assertThat(answer(installer.prepare(DEBIAN, false)).ok()).isTrue();

        String offer = answer(installer.offer()).out();
        Optional<String> version = installer.versions(offer).stream()
                .filter(each -> installer.fits("28.5", each))
                .findFirst();
        answer(installer.install(version, offer));

        assertThat(status().answers().map(EngineStatus.Running::version)).contains("28.5.2+dfsg1");
        assertThat(answer(installer.came()).ok()).isTrue();
        assertThat(answer(installer.current()).ok()).isTrue();
        assertThat(EngineSource.values())
                .filteredOn(other -> !other.word().equals(source))
                .flatExtracting(other ->
                        EngineSources.find(DEBIAN, spec.with("source", Values.text(other.word()))).stream()
                                .toList())
                .noneMatch(other -> answer(other.came()).ok());
    }
}

package io.skep.provision.engine.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.security.DockerGroup;
import io.skep.provision.engine.images.PresentImages;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.debian.DebianPackages;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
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

    private CommandResult run(Command command) {
        return engine.respond(command).orElseThrow();
    }

    private EngineStatus status() {
        return EngineStatus.parse(run(EngineStatus.COMMAND).stdout());
    }

    private CommandResult install(String version) {
        DebianPackages packages = new DebianPackages();
        String listing = run(packages.listVersions()).stdout();
        return run(packages.install(
                packages.parseVersions(listing).stream()
                        .filter(available -> packages.satisfies(version, available))
                        .findFirst(),
                listing));
    }

    @Test
    void installs_and_starts_an_available_version() {
        assertThat(status().installed()).isFalse();

        install("28.5");

        assertThat(status().daemon().map(EngineStatus.Running::version)).contains("28.5.2+dfsg1");
        assertThat(status().isOperational()).isTrue();
    }

    @Test
    void an_upgraded_engine_runs_the_old_version_until_it_is_restarted() {
        install("28.5");
        install("29.0");

        assertThat(status().needsRestart()).isTrue();
        run(EngineService.RESTART);
        assertThat(status().needsRestart()).isFalse();
    }

    @Test
    void does_not_start_with_invalid_json_until_the_backup_is_restored() {
        install("28.5");
        run(EngineFiles.BACK_UP);
        files.put(EngineFiles.DAEMON_JSON, "{");

        assertThat(run(EngineService.RESTART).isSuccess()).isFalse();
        assertThat(status().changePending()).isTrue();

        run(EngineFiles.RESTORE);
        assertThat(run(EngineService.RESTART).isSuccess()).isTrue();
        assertThat(files).isEmpty();
        assertThat(status().changePending()).isFalse();
    }

    @Test
    void loading_an_archive_adds_its_images_and_deletes_the_file() {
        engine.respond(new DebianPackages().install(Optional.empty(), ""));
        install("28.5");
        files.put("/var/lib/skep/archives/x.tar", "sha256:1 web:1");

        assertThat(run(PreloadImages.loadCommand("/var/lib/skep/archives/x.tar"))
                        .isSuccess())
                .isTrue();

        assertThat(PresentImages.parse(run(PresentImages.COMMAND).stdout(), false)
                        .tags())
                .containsEntry("web:1", "sha256:1");
        assertThat(files).isEmpty();
    }

    @Test
    void adds_and_removes_docker_group_members() {
        run(DockerGroup.addCommand("ann", DEBIAN));
        run(DockerGroup.addCommand("bob", DEBIAN));
        run(DockerGroup.removeCommand("ann", DEBIAN));

        assertThat(run(DockerGroup.READ_MEMBERS).stdout()).isEqualTo("docker:x:999:bob\n");
        assertThat(run(DockerGroup.lookupCommand("ann")).isSuccess()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"distribution", "docker", "archive", "script"})
    void installs_an_engine_from_each_source_and_detects_its_origin(String source) {
        Entries archive =
                Values.textEntries(Map.of("url", "https://example.org/docker.tgz", "sha256", "ab".repeat(32)));
        Entries spec = Entries.of(Map.of(
                "source", Values.text(source), "archive", archive, "script", archive, "version", Values.text("28.5")));
        EngineInstaller installer =
                EngineSources.find(DEBIAN, EngineSpec.of(spec)).orElseThrow();
        assertThat(run(installer instanceof EngineInstaller.FromFile file
                                ? file.checkUpToDate()
                                : installer.checkOrigin())
                        .isSuccess())
                .isFalse();
        assertThat(run(installer.prepare(DEBIAN, false)).isSuccess()).isTrue();

        String listing = run(installer.listVersions()).stdout();
        Optional<String> version = installer.parseVersions(listing).stream()
                .filter(available -> installer.satisfies("28.5", available))
                .findFirst();
        run(installer.install(version, listing));

        assertThat(status().daemon().map(EngineStatus.Running::version)).contains("28.5.2+dfsg1");
        assertThat(run(installer.checkOrigin()).isSuccess()).isTrue();
        assertThat(run(installer instanceof EngineInstaller.FromFile file
                                ? file.checkUpToDate()
                                : installer.checkOrigin())
                        .isSuccess())
                .isTrue();
        assertThat(EngineSource.values())
                .filteredOn(other -> !other.keyword().equals(source))
                .flatExtracting(other -> EngineSources.find(DEBIAN, EngineSpec.of(spec), other).stream()
                        .toList())
                .noneMatch(other -> run(other.checkOrigin()).isSuccess());
    }
}

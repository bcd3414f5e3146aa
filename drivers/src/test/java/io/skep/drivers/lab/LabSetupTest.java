package io.skep.drivers.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.DriverUnavailableException;
import io.skep.drivers.LocalSetup;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab asks to install or start only what is missing on this machine. */
class LabSetupTest {

    private static final DockerCli NO_ENGINE = _ -> {
        throw new DriverUnavailableException("no engine");
    };

    @TempDir
    private Path programs;

    private final FakeDocker engine = new FakeDocker();

    @Test
    void a_bare_machine_needs_the_engine_and_then_the_image_builder() throws Exception {
        assertThat(requiredSetup(NO_ENGINE, true, Map.of()))
                .containsExactly(LabSetup.INSTALL_ENGINE, LabSetup.INSTALL_IMAGE_BUILDER);
    }

    @Test
    void an_engine_that_is_installed_is_only_started() throws Exception {
        install("docker", "dockerd", "mmdebstrap");

        assertThat(requiredSetup(NO_ENGINE, true, Map.of())).containsExactly(LabSetup.START_ENGINE);
    }

    @Test
    void the_image_builder_is_needed_only_to_build_a_missing_image_from_packages() throws Exception {
        assertThat(requiredSetup(engine, true, Map.of())).isEmpty();

        engine.images.clear();

        assertThat(requiredSetup(engine, true, Map.of())).containsExactly(LabSetup.INSTALL_IMAGE_BUILDER);
        assertThat(requiredSetup(engine, true, Map.of("from", "image"))).isEmpty();
    }

    @Test
    void offers_no_setup_when_it_could_not_help() throws Exception {
        DockerCli unreachable = _ -> {
            throw new RemoteException("connection refused", false);
        };

        assertThat(requiredSetup(NO_ENGINE, false, Map.of())).isEmpty();
        assertThat(requiredSetup(unreachable, true, Map.of())).isEmpty();
    }

    private List<LocalSetup> requiredSetup(DockerCli docker, boolean root, Map<String, String> settings)
            throws InterruptedException {
        return new LabDriver(
                        docker,
                        _ -> (_, _) -> {},
                        new LocalMachine(root, List.of(programs), Optional.empty(), Optional.empty()))
                .localSetup(Values.textEntries(settings));
    }

    private void install(String... names) throws IOException {
        for (String name : names) {
            Files.createFile(
                    programs.resolve(name),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }
}

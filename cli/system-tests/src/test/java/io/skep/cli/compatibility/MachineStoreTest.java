package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A released machine store still works, although it was written in another directory. */
class MachineStoreTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void ls_and_env_reach_the_engines_with_the_stored_certificates(Release release) throws Exception {
        Project project = project(release);
        try (TlsEngineServer engine = new TlsEngineServer(project.file("engine"))) {
            redirect(project, engine.port());

            String format = "{{.Name}} {{.DriverName}} {{.State}} {{.URL}} {{.DockerVersion}}";
            // The timeout only matters on an overloaded machine.
            assertThat(project.run("machine", "ls", "--timeout=120", "--format", format)
                            .lines())
                    .containsExactly(
                            "external none Running " + engine.url() + " v" + TlsEngineServer.VERSION,
                            "web generic Running " + engine.url() + " v" + TlsEngineServer.VERSION);
            assertThat(project.run("machine", "env", "--shell=bash", "web").lines())
                    .startsWith(
                            "export DOCKER_TLS_VERIFY=\"1\"",
                            "export DOCKER_HOST=\"" + engine.url() + "\"",
                            "export DOCKER_CERT_PATH=\"" + project.file("store/machines/web") + "\"",
                            "export DOCKER_MACHINE_NAME=\"web\"");
        }
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void inspect_shows_the_whole_configuration(Release release) throws Exception {
        Project project = project(release);
        String stored = Files.readString(project.file("store/machines/web/config.json"));
        String oldStore =
                JsonMapper.shared().readTree(stored).at("/Driver/StorePath").asString();

        JsonNode machine = project.json("machine", "inspect", "web");

        assertThat(machine.at("/Driver/SSHUser").asString()).isEqualTo("deploy");
        assertThat(machine.at("/HostOptions/EngineOptions/Labels/0").asString()).isEqualTo("tier=web");
        String relocated = stored.replace(oldStore, project.file("store").toString());
        assertThat(machine).isEqualTo(JsonMapper.shared().readTree(relocated));
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void the_state_of_a_provisioned_machine_opens(Release release) throws Exception {
        Project machine = new Project(project(release).file("store/machines/web/skep"));

        assertThat(machine.run("state", "list").lines())
                .containsExactlyInAnyOrder("engine.machine", "host.machine", "tls.authority");
    }

    private Project project(Release release) throws Exception {
        Project project = release.fixture("machine", target);
        project.setEnv("MACHINE_STORAGE_PATH", project.file("store").toString());
        return project;
    }

    /** Replaces the port that the mock engine had when the store was written. */
    private static void redirect(Project project, int port) throws Exception {
        for (String machine : new String[] {"external", "web"}) {
            String file = "store/machines/" + machine + "/config.json";
            String config = Files.readString(project.file(file));
            project.write(file, config.replaceAll("(?<=Port\": |127\\.0\\.0\\.1:)\\d{4,5}", String.valueOf(port)));
        }
    }
}

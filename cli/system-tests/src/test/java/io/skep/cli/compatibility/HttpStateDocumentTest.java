package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state that a released skep stored on an HTTP server can still be read and updated. */
@Tag("long")
class HttpStateDocumentTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void the_document_is_read_and_updated(Release release) throws Exception {
        Project project = release.fixture("http", target);
        try (HttpStateServer server = new HttpStateServer(Files.readAllBytes(project.file("state.document")))) {
            project.setEnv("SKEP_VAR_address", server.address());

            assertThat(project.run("state", "list").lines())
                    .containsExactlyInAnyOrder(
                            "engine.manager", "host.manager", "node.manager", "service.web", "swarm.cluster");
            assertThat(project.run("output", "-raw", "replicas").strip()).isEqualTo("2");
            project.assertEmptyPlan();

            project.run("apply", "-auto-approve", "-var=replicas=3");

            assertThat(project.run("output", "-raw", "replicas").strip()).isEqualTo("3");
        }
    }

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_3)
    void the_owner_keeps_another_workspace_out(Release release) throws Exception {
        Project project = release.fixture("http", target);
        // The server has the same document at every workspace's address.
        try (HttpStateServer server = new HttpStateServer(Files.readAllBytes(project.file("state.document")))) {
            project.setEnv("SKEP_VAR_address", server.address());
            project.setEnv("SKEP_WORKSPACE", "eu");

            assertThat(project.expectExit(1, "state", "list").err().replaceAll("[\\s│]+", " "))
                    .contains("belongs to workspace \"default\" of the project \"http\"");
        }
    }
}

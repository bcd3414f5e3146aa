package io.skep.cli.compatibility;

import static io.skep.cli.compatibility.RollbackFixtures.FIRST_IMAGE;
import static io.skep.cli.compatibility.RollbackFixtures.SECOND_IMAGE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The release that a swarm keeps, and the hold of a rollback in the state, are still usable. */
class StoredRollbackTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_7)
    void a_kept_release_is_restored(Release release) throws Exception {
        Project project = release.fixture("released-twice", target);
        project.assertEmptyPlan();

        project.run("rollback", "-auto-approve", "shop");

        assertThat(runningImage(project)).startsWith(FIRST_IMAGE);
    }

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_7)
    void a_hold_lasts_until_it_is_lifted(Release release) throws Exception {
        Project project = release.fixture("rolled-back", target);

        project.run("apply", "-auto-approve");
        assertThat(runningImage(project)).startsWith(FIRST_IMAGE);

        project.run("rollback", "-auto-approve", "-lift", "shop");
        project.run("apply", "-auto-approve");
        assertThat(runningImage(project)).startsWith(SECOND_IMAGE);
    }

    private static String runningImage(Project project) {
        return project.json("status", "-json").at("/swarm/services/0/image").asString();
    }
}

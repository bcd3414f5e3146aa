package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** A lock that a released skep holds on another machine still excludes this build. */
class HeldLockTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void lock_show_reports_the_holder(Release release) throws Exception {
        JsonNode lock = release.fixture("locked", target).json("lock", "show", "-json");

        assertThat(lock.path("held").asBoolean()).isTrue();
        assertThat(lock.path("operation").asString()).isEqualTo("apply");
        assertThat(lock.path("user").asString()).isEqualTo("ann");
        assertThat(lock.path("machine").asString()).isEqualTo("laptop");
        assertThat(lock.path("pid").asInt()).isEqualTo(4711);
        assertThat(lock.path("since").asString()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(lock.path("heard").asString()).isEqualTo("2026-01-01T00:00:00Z");
        assertThat(lock.path("health").asString()).isEqualTo("at_work");
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void the_lock_holds_until_its_lease_expires(Release release) throws Exception {
        Project project = release.fixture("locked", target);

        project.advanceClock(Duration.ofSeconds(59));
        project.expectExit(4, "apply", "-auto-approve");

        project.advanceClock(Duration.ofSeconds(2));
        project.assertEmptyPlan();
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void force_unlock_releases_the_lock(Release release) throws Exception {
        Project project = release.fixture("locked", target);
        String id = project.json("lock", "show", "-json").path("id").asString();

        project.run("force-unlock", "-force", id);

        project.assertEmptyPlan();
    }
}

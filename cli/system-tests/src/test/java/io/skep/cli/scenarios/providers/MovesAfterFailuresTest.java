package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An address whose create failed can be the target of a move, unless the create left an object. */
class MovesAfterFailuresTest {
    private static final String OBJECT = "resource \"fake_object\" \"%s\" { name = \"%s\" }\n";
    private static final String OLD = OBJECT.formatted("old", "kept");
    private static final String RENAMED = OBJECT.formatted("new", "kept");
    private static final String MOVED = "moved {\nfrom = fake_object.old\nto = fake_object.new\n}\n";

    private final FakeCloudProvider cloud = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    @BeforeEach
    void createOldObject(@TempDir Path directory) throws IOException {
        project = new ProviderProject(directory, Components.real().with(cloud));
        project.write(OLD).apply();
        project.write(OLD + OBJECT.formatted("new", "other"));
    }

    private void failToApply() {
        project.run(6, "apply", "-auto-approve");
    }

    @Test
    void a_moved_block_takes_the_address() throws IOException {
        cloud.reject("other");
        failToApply();

        assertThat(project.write(RENAMED + MOVED).apply()).contains("0 added, 0 changed, 0 destroyed");

        project.assertNoChanges();
    }

    @Test
    void state_mv_takes_the_address() throws IOException {
        cloud.reject("other");
        failToApply();

        project.write(RENAMED).run(0, "state", "mv", "fake_object.old", "fake_object.new");

        project.assertNoChanges();
    }

    @Test
    void a_tainted_object_keeps_its_address() throws IOException {
        cloud.failHalfway("other");
        failToApply();

        assertThat(project.write(RENAMED + MOVED).run(1, "plan")).contains("Move destination already exists");
        assertThat(project.run(1, "state", "mv", "fake_object.old", "fake_object.new"))
                .contains("already in the state");
    }
}

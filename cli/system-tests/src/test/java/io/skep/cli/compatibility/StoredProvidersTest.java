package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.text.value.Values;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Providers' objects, the saved plans that change them, and the provider lock file are still usable. */
@Tag("long")
class StoredProvidersTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_3)
    void a_saved_plan_changes_the_stored_objects(Release release) throws Exception {
        Project project = release.fixture("provider", target);
        FakeCloudProvider provider = ProviderFixture.connect(project, target);
        provider.objects().put("id1", Values.textEntries(Map.of("id", "id1", "name", "old")));
        provider.objects().put("id2", Values.textEntries(Map.of("id", "id2", "name", "www", "value", "one")));

        project.run("apply", "next.plan");

        assertThat(provider.changes()).containsExactlyInAnyOrder("destroy old", "update www");
        assertThat(project.run("state", "show", "data.fake_object.found")).contains("\"two\"");
        project.assertEmptyPlan();
    }

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_3)
    void the_lock_file_pins_the_version_and_the_package(Release release) throws Exception {
        Project project = release.fixture("provider", target);
        ProviderFixture.connect(project, target);
        String lock = Files.readString(project.file(".terraform.lock.hcl"));

        ProviderFixture.publish(project, "2.0.0", "newer");
        project.run("init");
        assertThat(project.file(".terraform.lock.hcl")).hasContent(lock);

        ProviderFixture.publish(project, "1.0.0", "changed");
        assertThat(project.expectExit(1, "init").err()).contains("checksum");
    }
}

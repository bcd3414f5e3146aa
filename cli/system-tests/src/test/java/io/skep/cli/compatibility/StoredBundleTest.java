package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Released bundles still install their engine and load their images. */
class StoredBundleTest {
    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void a_bundle_with_a_static_archive_installs(Release release) throws Exception {
        assertInstalls(release, "archive.skepbundle", "docker-28.5.2.tgz");
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void a_bundle_with_packages_installs(Release release) throws Exception {
        assertInstalls(release, "packages.skepbundle", "docker.io 20.10.24+dfsg1-1");
    }

    private void assertInstalls(Release release, String bundle, String engine) throws Exception {
        Project project = release.fixture("bundle", target);
        project.setEnv("SKEP_VAR_bundle", bundle);

        assertThat(project.run("apply", "-auto-approve")).contains(engine, bundle + "!/shop:1");

        assertThat(Files.readString(project.file(".skep/simulated/world")))
                .as("images on the simulated host")
                .contains("shop:1");
        project.assertEmptyPlan();
    }
}

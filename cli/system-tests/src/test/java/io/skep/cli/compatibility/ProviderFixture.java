package io.skep.cli.compatibility;

import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes the fixture {@code provider} for {@link RecordRelease}: a lock file, a state with the objects {@code old} and
 * {@code www} of a provider in memory, and a saved plan that destroys the first, updates the second and reads it.
 */
final class ProviderFixture {
    private static final String APPLIED = """
            resource "fake_object" "old" { name = "old" }
            resource "fake_object" "www" {
              name       = "www"
              value      = "one"
              depends_on = [fake_object.old]
            }
            """;

    private static final String PLANNED = """
            resource "fake_object" "www" {
              name  = "www"
              value = "two"
            }
            data "fake_object" "found" {
              name       = "www"
              depends_on = [fake_object.www]
            }
            """;

    private ProviderFixture() {}

    static void write(Path directory, Path scratch) throws IOException {
        Project project = new Project(directory);
        connect(project, scratch);
        publish(project, "1.0.0", "placeholder");
        project.write("main.hcl", APPLIED);
        project.run("init");
        project.run("apply", "-auto-approve");
        project.write("main.hcl", PLANNED);
        project.run("plan", "-out=next.plan");
    }

    /** Gives the project its mirror, a cache of its own, and a provider without objects. */
    static FakeCloudProvider connect(Project project, Path scratch) {
        FakeCloudProvider provider = new FakeCloudProvider(Fate.NONE);
        project.useProviders(provider);
        project.setEnv("SKEP_PLUGIN_DIR", "mirror");
        project.setEnv("XDG_CACHE_HOME", scratch.resolve("cache").toString());
        return provider;
    }

    /** Puts a package into the mirror. It is the same on every platform, so that one checksum fits all. */
    static void publish(Project project, String version, String content) throws IOException {
        for (String platform : List.of("linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64")) {
            String file = "mirror/registry.opentofu.org/hashicorp/fake/%s/%s/terraform-provider-fake_v%1$s"
                    .formatted(version, platform);
            project.write(file, content);
            project.file(file).toFile().setExecutable(true);
        }
    }
}

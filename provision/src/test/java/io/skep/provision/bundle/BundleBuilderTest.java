package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.provision.bundle.BundleBuilder.EngineSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleBuilderTest {

    @TempDir
    Path directory;

    private final FakePrograms fakePrograms = new FakePrograms();

    @Test
    void bundles_an_engine_and_images_and_pulls_missing_images() throws Exception {
        FakePrograms.writeEngineArchive(directory.resolve("docker-28.5.2.tgz"));
        fakePrograms.withoutImage("web:2");

        BundleManifest manifest =
                build(new EngineSelection.Archive(directory.resolve("docker-28.5.2.tgz")), "redis:7", "web:2");

        assertThat(manifest.architecture()).isEqualTo(Architecture.AMD64);
        assertThat(manifest.parts())
                .extracting(BundlePart::name)
                .containsExactly("docker-28.5.2.tgz", "redis:7", "web:2");
        assertThat(manifest.images().getFirst().images().getFirst().tags()).containsExactly("redis:7");
        assertThat(fakePrograms.commandLines().stream()
                        .map(line -> line.replaceFirst("--output \\S+", "--output FILE")))
                .containsExactly(
                        "docker image inspect --format {{.Os}}/{{.Architecture}} redis:7",
                        "docker save --output FILE redis:7",
                        "docker image inspect --format {{.Os}}/{{.Architecture}} web:2",
                        "docker pull --platform linux/amd64 web:2",
                        "docker image inspect --format {{.Os}}/{{.Architecture}} web:2",
                        "docker save --output FILE web:2");
        assertThat(fakePrograms.progressMessages())
                .containsExactly(
                        "packing docker-28.5.2.tgz, 1 MB",
                        "saving redis:7",
                        "packing redis:7, 1 MB",
                        "pulling web:2",
                        "saving web:2",
                        "packing web:2, 1 MB");
        assertThat(listFiles()).containsExactly("docker-28.5.2.tgz", "site.skepbundle");
    }

    @Test
    void produces_the_same_bytes_for_the_same_parts() throws Exception {
        build(new EngineSelection.DownloadedPackages(), "redis:7");
        byte[] first = Files.readAllBytes(directory.resolve("site.skepbundle"));

        build(new EngineSelection.DownloadedPackages(), "redis:7");

        assertThat(Files.readAllBytes(directory.resolve("site.skepbundle"))).isEqualTo(first);
    }

    @Test
    void downloads_all_dependencies_even_if_they_are_installed_locally() throws Exception {
        BundleManifest manifest = build(new EngineSelection.DownloadedPackages());

        assertThat(manifest.engine()).hasValueSatisfying(part -> {
            assertThat(part.kind()).isEqualTo(BundlePart.PartKind.PACKAGES);
            assertThat(part.name()).isEqualTo("docker.io 20.10.24+dfsg1-1");
        });
        assertThat(fakePrograms.commandLines())
                .last()
                .asString()
                .startsWith("apt-get -q -y -o Dir::State::status=/dev/null -o Dir::Cache::archives=" + directory)
                .endsWith("install --download-only docker.io apparmor iptables ca-certificates");
        assertThat(listFiles()).containsExactly("site.skepbundle");
    }

    @Test
    void discards_the_leftovers_of_a_killed_run() throws Exception {
        Path leftovers = Files.createDirectory(directory.resolve("site.skepbundle.parts"));
        Files.writeString(leftovers.resolve("docker.io_19.03.0-1_amd64.deb"), "of a killed run");
        Files.writeString(directory.resolve("site.skepbundle.part"), "half a bundle");

        BundleManifest manifest = build(new EngineSelection.DownloadedPackages());

        assertThat(manifest.engine().map(BundlePart::name)).hasValue("docker.io 20.10.24+dfsg1-1");
        assertThat(listFiles()).containsExactly("site.skepbundle");
    }

    @Tag("tools")
    @Test
    void reports_a_full_disk_and_deletes_the_partial_bundle() throws Exception {
        Path packages = Files.createDirectory(directory.resolve("packages"));
        Files.write(packages.resolve("docker.io_1_amd64.deb"), new byte[200_000]);
        Files.createSymbolicLink(directory.resolve("site.skepbundle.part"), Path.of("/dev/full"));

        assertThatThrownBy(() -> build(new EngineSelection.Packages(packages)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No space left on device");

        assertThat(listFiles()).containsExactly("packages");
    }

    @Test
    void rejects_an_image_for_another_architecture_and_keeps_the_existing_bundle() throws Exception {
        Files.writeString(directory.resolve("site.skepbundle"), "before");
        FakePrograms.writeEngineArchive(directory.resolve("docker.tgz"), 183);

        assertThatThrownBy(() -> build(new EngineSelection.Archive(directory.resolve("docker.tgz")), "redis:7"))
                .isInstanceOf(UserError.class)
                .hasMessage("The local image redis:7 is for linux/amd64, but the bundle is for linux/arm64."
                        + " Pull the right image first: docker pull --platform linux/arm64 redis:7");

        assertThat(directory.resolve("site.skepbundle")).hasContent("before");
        assertThat(listFiles()).containsExactly("docker.tgz", "site.skepbundle");
    }

    @Test
    void rejects_an_invalid_engine_archive_or_package_directory() throws Exception {
        Files.writeString(directory.resolve("docker.tgz"), "no archive");

        assertThatThrownBy(() -> build(new EngineSelection.Archive(directory.resolve("docker.tgz"))))
                .hasMessageEndingWith("site.skepbundle: " + directory.resolve("docker.tgz") + " is not a gzip archive");
        assertThatThrownBy(() -> build(new EngineSelection.Packages(directory)))
                .hasMessageEndingWith(directory + " contains no docker.io_*.deb or docker-ce_*.deb package");
        assertThatThrownBy(() -> build(new EngineSelection.Packages(directory.resolve("none"))))
                .hasMessageEndingWith("directory " + directory.resolve("none") + " does not exist");
        FakePrograms.writePackages(directory);
        Files.writeString(directory.resolve("docker-ce_5%3a28.5.2-1_amd64.deb"), "another engine");
        assertThatThrownBy(() -> build(new EngineSelection.Packages(directory)))
                .hasMessageContaining(
                        "more than one engine package: docker-ce_5%3a28.5.2-1_amd64.deb and docker.io_20.10.24+dfsg1-1_amd64.deb;");
    }

    @Test
    void rejects_a_truncated_engine_archive() throws Exception {
        Path archive = directory.resolve("docker.tgz");
        FakePrograms.writeEngineArchive(archive);
        byte[] content = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(content, content.length / 2));

        assertThatThrownBy(() -> build(new EngineSelection.Archive(archive)))
                .hasMessageEndingWith(archive + " is truncated; download it again");
    }

    private BundleManifest build(EngineSelection engine, String... images) throws InterruptedException {
        return new BundleBuilder(
                        directory.resolve("site.skepbundle"), engine, new TreeSet<>(List.of(images)), Optional.empty())
                .build(fakePrograms.programs());
    }

    private List<String> listFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }
}

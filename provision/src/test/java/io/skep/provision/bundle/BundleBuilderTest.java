package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.provision.bundle.BundleBuilder.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleBuilderTest {

    @TempDir
    Path folder;

    private final PlayedPrograms played = new PlayedPrograms();

    @Test
    void bundles_an_engine_and_images_and_pulls_missing_images() throws Exception {
        PlayedPrograms.engine(folder.resolve("docker-28.5.2.tgz"));
        played.lacks("web:2");

        BundleManifest made = make(new Engine.Archive(folder.resolve("docker-28.5.2.tgz")), "redis:7", "web:2");

        assertThat(made.architecture()).isEqualTo(Architecture.AMD64);
        assertThat(made.parts()).extracting(BundlePart::name).containsExactly("docker-28.5.2.tgz", "redis:7", "web:2");
        assertThat(made.images().getFirst().images().getFirst().tags()).containsExactly("redis:7");
        assertThat(played.lines().stream().map(line -> line.replaceFirst("--output \\S+", "--output FILE")))
                .containsExactly(
                        "docker image inspect --format {{.Os}}/{{.Architecture}} redis:7",
                        "docker save --output FILE redis:7",
                        "docker image inspect --format {{.Os}}/{{.Architecture}} web:2",
                        "docker pull --platform linux/amd64 web:2",
                        "docker image inspect --format {{.Os}}/{{.Architecture}} web:2",
                        "docker save --output FILE web:2");
        assertThat(played.said())
                .containsExactly(
                        "packing docker-28.5.2.tgz, 1 MB",
                        "saving redis:7",
                        "packing redis:7, 1 MB",
                        "pulling web:2",
                        "saving web:2",
                        "packing web:2, 1 MB");
        assertThat(files()).containsExactly("docker-28.5.2.tgz", "site.skepbundle");
    }

    @Test
    void produces_the_same_bytes_for_the_same_parts() throws Exception {
        make(new Engine.Fetched(), "redis:7");
        byte[] first = Files.readAllBytes(folder.resolve("site.skepbundle"));

        make(new Engine.Fetched(), "redis:7");

        assertThat(Files.readAllBytes(folder.resolve("site.skepbundle"))).isEqualTo(first);
    }

    @Test
    void downloads_all_dependencies_even_if_they_are_installed_locally() throws Exception {
        BundleManifest made = make(new Engine.Fetched());

        assertThat(made.engine()).hasValueSatisfying(part -> {
            assertThat(part.kind()).isEqualTo(BundlePart.Kind.PACKAGES);
            assertThat(part.name()).isEqualTo("docker.io 20.10.24+dfsg1-1");
        });
        assertThat(played.lines())
                .last()
                .asString()
                .startsWith("apt-get -q -y -o Dir::State::status=/dev/null -o Dir::Cache::archives=" + folder)
                .endsWith("install --download-only docker.io iptables ca-certificates");
        assertThat(files()).containsExactly("site.skepbundle");
    }

    @Test
    void discards_the_leftovers_of_a_killed_run() throws Exception {
        Path left = Files.createDirectory(folder.resolve("site.skepbundle.parts"));
        Files.writeString(left.resolve("docker.io_19.03.0-1_amd64.deb"), "of a killed run");
        Files.writeString(folder.resolve("site.skepbundle.part"), "half a bundle");

        BundleManifest made = make(new Engine.Fetched());

        assertThat(made.engine().map(BundlePart::name)).hasValue("docker.io 20.10.24+dfsg1-1");
        assertThat(files()).containsExactly("site.skepbundle");
    }

    @Test
    void reports_a_full_disk_and_deletes_the_partial_bundle() throws Exception {
        Path packages = Files.createDirectory(folder.resolve("packages"));
        Files.write(packages.resolve("docker.io_1_amd64.deb"), new byte[200_000]);
        Files.createSymbolicLink(folder.resolve("site.skepbundle.part"), Path.of("/dev/full"));

        assertThatThrownBy(() -> make(new Engine.Packages(packages)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No space left on device");

        assertThat(files()).containsExactly("packages");
    }

    @Test
    void rejects_an_image_for_another_architecture_and_keeps_the_existing_bundle() throws Exception {
        Files.writeString(folder.resolve("site.skepbundle"), "before");
        PlayedPrograms.engine(folder.resolve("docker.tgz"), 183);

        assertThatThrownBy(() -> make(new Engine.Archive(folder.resolve("docker.tgz")), "redis:7"))
                .isInstanceOf(UserError.class)
                .hasMessage("The local image redis:7 is for linux/amd64, but the bundle is for linux/arm64." + " Pull the right image first: docker pull --platform linux/arm64 redis:7");

        assertThat(folder.resolve("site.skepbundle")).hasContent("before");
        assertThat(files()).containsExactly("docker.tgz", "site.skepbundle");
    }

    @Test
    void rejects_an_invalid_engine_archive_or_package_directory() throws Exception {
        Files.writeString(folder.resolve("docker.tgz"), "no archive");

        assertThatThrownBy(() -> make(new Engine.Archive(folder.resolve("docker.tgz"))))
                .hasMessageEndingWith(
                        "site.skepbundle: " + folder.resolve("docker.tgz") + " is not a gzip archive");
        assertThatThrownBy(() -> make(new Engine.Packages(folder)))
                .hasMessageEndingWith(folder + " contains no docker.io_*.deb or docker-ce_*.deb package");
        assertThatThrownBy(() -> make(new Engine.Packages(folder.resolve("none"))))
                .hasMessageEndingWith("directory " + folder.resolve("none") + " does not exist");
        PlayedPrograms.packages(folder);
        Files.writeString(folder.resolve("docker-ce_5%3a28.5.2-1_amd64.deb"), "another engine");
        assertThatThrownBy(() -> make(new Engine.Packages(folder)))
                .hasMessageContaining(
                        "more than one engine package: docker-ce_5%3a28.5.2-1_amd64.deb and docker.io_20.10.24+dfsg1-1_amd64.deb;");
    }

    @Test
    void rejects_a_truncated_engine_archive() throws Exception {
        Path archive = folder.resolve("docker.tgz");
        PlayedPrograms.engine(archive);
        byte[] whole = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(whole, whole.length / 2));

        assertThatThrownBy(() -> make(new Engine.Archive(archive)))
                .hasMessageEndingWith(archive + " is truncated; download it again");
    }

    private BundleManifest make(Engine engine, String... images) throws InterruptedException {
        return new BundleBuilder(folder.resolve("site.skepbundle"), engine, new TreeSet<>(List.of(images)))
                .make(played.programs());
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }
}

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
    void an_engine_and_images_are_packed_and_what_is_missing_is_pulled() throws Exception {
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
    void the_same_parts_give_the_same_bytes() throws Exception {
        make(new Engine.Fetched(), "redis:7");
        byte[] first = Files.readAllBytes(folder.resolve("site.skepbundle"));

        make(new Engine.Fetched(), "redis:7");

        assertThat(Files.readAllBytes(folder.resolve("site.skepbundle"))).isEqualTo(first);
    }

    @Test
    void packages_are_fetched_with_all_they_need_whatever_is_installed_here() throws Exception {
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
    void what_a_killed_run_left_neither_goes_in_nor_stays() throws Exception {
        Path left = Files.createDirectory(folder.resolve("site.skepbundle.parts"));
        Files.writeString(left.resolve("docker.io_19.03.0-1_amd64.deb"), "of a killed run");
        Files.writeString(folder.resolve("site.skepbundle.part"), "half a bundle");

        BundleManifest made = make(new Engine.Fetched());

        assertThat(made.engine().map(BundlePart::name)).hasValue("docker.io 20.10.24+dfsg1-1");
        assertThat(files()).containsExactly("site.skepbundle");
    }

    @Test
    void a_full_disk_is_told_and_given_its_room_back() throws Exception {
        Path packages = Files.createDirectory(folder.resolve("packages"));
        Files.write(packages.resolve("docker.io_1_amd64.deb"), new byte[200_000]);
        Files.createSymbolicLink(folder.resolve("site.skepbundle.part"), Path.of("/dev/full"));

        assertThatThrownBy(() -> make(new Engine.Packages(packages)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("No space left on device");

        assertThat(files()).containsExactly("packages");
    }

    @Test
    void an_image_for_another_processor_is_refused_and_the_bundle_from_before_stays() throws Exception {
        Files.writeString(folder.resolve("site.skepbundle"), "before");
        PlayedPrograms.engine(folder.resolve("docker.tgz"), 183);

        assertThatThrownBy(() -> make(new Engine.Archive(folder.resolve("docker.tgz")), "redis:7"))
                .isInstanceOf(UserError.class)
                .hasMessage("The image redis:7 that docker has is for linux/amd64, and the bundle is for linux/arm64."
                        + " Get that one first: docker pull --platform linux/arm64 redis:7");

        assertThat(folder.resolve("site.skepbundle")).hasContent("before");
        assertThat(files()).containsExactly("docker.tgz", "site.skepbundle");
    }

    @Test
    void what_is_no_engine_is_told_with_its_name() throws Exception {
        Files.writeString(folder.resolve("docker.tgz"), "no archive");

        assertThatThrownBy(() -> make(new Engine.Archive(folder.resolve("docker.tgz"))))
                .hasMessageEndingWith(
                        "was not made: " + folder.resolve("docker.tgz") + " is no archive that gzip has packed");
        assertThatThrownBy(() -> make(new Engine.Packages(folder)))
                .hasMessageEndingWith(folder + " has no package docker.io_..._....deb or docker-ce_..._....deb in it");
        assertThatThrownBy(() -> make(new Engine.Packages(folder.resolve("none"))))
                .hasMessageEndingWith("there is no folder " + folder.resolve("none"));
        PlayedPrograms.packages(folder);
        Files.writeString(folder.resolve("docker-ce_5%3a28.5.2-1_amd64.deb"), "another engine");
        assertThatThrownBy(() -> make(new Engine.Packages(folder)))
                .hasMessageContaining(
                        "more than one engine in it, docker-ce_5%3a28.5.2-1_amd64.deb and docker.io_20.10.24+dfsg1-1_amd64.deb;");
    }

    @Test
    void an_engine_that_was_not_fetched_whole_is_refused_where_it_can_be_fetched_again() throws Exception {
        Path archive = folder.resolve("docker.tgz");
        PlayedPrograms.engine(archive);
        byte[] whole = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(whole, whole.length / 2));

        assertThatThrownBy(() -> make(new Engine.Archive(archive)))
                .hasMessageEndingWith(archive + " ends too early: fetch it again");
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

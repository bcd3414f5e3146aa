package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.provision.archive.ImageArchive;
import io.skep.provision.bundle.BundleBuilder.Engine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleTest {

    @TempDir
    Path folder;

    private Path file = Path.of("");

    @BeforeEach
    void a_bundle_of_an_engine_and_an_image() throws Exception {
        file = folder.resolve("site.skepbundle");
        PlayedPrograms.engine(folder.resolve("docker.tgz"));
        new BundleBuilder(file, new Engine.Archive(folder.resolve("docker.tgz")), new TreeSet<>(List.of("redis:7")))
                .make(new PlayedPrograms().programs());
    }

    @Test
    void a_part_is_read_where_it_is_and_its_images_are_known_without_reading_it() throws Exception {
        try (LocalFile image = LocalFile.open(folder, "site.skepbundle!/redis:7")) {
            image.check();

            assertThat(image.images()).isEqualTo(ImageArchive.of(image.path()));
            assertThat(image.name()).isEqualTo("redis:7");
        }
        try (LocalFile engine = LocalFile.open(folder, "site.skepbundle!/docker.tgz")) {
            assertThat(Files.readAllBytes(engine.path())).isEqualTo(Files.readAllBytes(folder.resolve("docker.tgz")));
        }
    }

    @Test
    void one_changed_byte_is_found_and_the_part_is_named() throws Exception {
        byte[] bytes = Files.readAllBytes(file);
        int engine = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("archive/1-docker.tgz") + 60;
        bytes[engine] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(this::check)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(file + " is damaged: docker.tgz in it ");
    }

    @Test
    void one_that_was_cut_off_is_refused_at_once() throws Exception {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 100));

        assertThatThrownBy(this::check).hasMessage(file + " is no bundle, or its end is missing: copy it again");
    }

    @Test
    void what_is_missing_or_another_kind_of_file_is_told() throws Exception {
        Files.delete(file);
        assertThatThrownBy(this::check).hasMessage("there is no file " + file);
        assertThat(LocalFile.exists(folder, "site.skepbundle!/redis:7")).isFalse();

        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("readme"));
        }
        assertThatThrownBy(this::check).hasMessage(file + " is no bundle: it has no manifest.json");
    }

    @Test
    void nothing_but_a_sum_passes_for_one() {
        String manifest = """
                {"format":1,"architecture":"amd64","parts":[
                 {"kind":"archive","name":"docker.tgz","path":"a","size":1,"sha256":"$(reboot)"}]}
                """;

        assertThatThrownBy(() -> BundleManifest.read(manifest.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class)
                .hasMessage("its manifest.json has \"$(reboot)\" where a SHA-256 belongs");
    }

    private void check() throws IOException {
        try (Bundle bundle = Bundle.open(file)) {
            bundle.check();
        }
    }
}

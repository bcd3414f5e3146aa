package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.image.ImageArchive;
import io.skep.provision.bundle.BundleBuilder.EngineSelection;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleTest {

    @TempDir
    Path directory;

    private Path file = Path.of("");

    @BeforeEach
    void createBundle() throws Exception {
        file = directory.resolve("site.skepbundle");
        FakePrograms.writeEngineArchive(directory.resolve("docker.tgz"));
        new BundleBuilder(
                        file,
                        new EngineSelection.Archive(directory.resolve("docker.tgz")),
                        new TreeSet<>(List.of("redis:7")),
                        Optional.empty())
                .build(new FakePrograms().programs());
    }

    @Test
    void reads_a_part_in_place_and_lists_its_images_from_the_manifest() throws Exception {
        try (LocalFile image = LocalFile.open(directory, "site.skepbundle!/redis:7")) {
            image.verify();

            assertThat(image.images()).isEqualTo(ImageArchive.read(image.path()));
            assertThat(image.name()).isEqualTo("redis:7");
        }
        try (LocalFile engine = LocalFile.open(directory, "site.skepbundle!/docker.tgz")) {
            assertThat(Files.readAllBytes(engine.path()))
                    .isEqualTo(Files.readAllBytes(directory.resolve("docker.tgz")));
        }
    }

    @Test
    void detects_a_changed_byte_and_names_the_part() throws Exception {
        byte[] bytes = Files.readAllBytes(file);
        int engine = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("archive/1-docker.tgz") + 60;
        bytes[engine] ^= 1;
        Files.write(file, bytes);

        assertThatThrownBy(this::verifyBundle)
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(file + " is corrupt: part docker.tgz ");
    }

    @Test
    void rejects_a_truncated_bundle() throws Exception {
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 100));

        assertThatThrownBy(this::verifyBundle).hasMessage(file + " is not a bundle, or it is truncated; copy it again");
    }

    @Test
    void rejects_a_missing_file_and_a_zip_without_a_manifest() throws Exception {
        Files.delete(file);
        assertThatThrownBy(this::verifyBundle).hasMessage(file + " does not exist");
        assertThat(LocalFile.exists(directory, "site.skepbundle!/redis:7")).isFalse();

        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("readme"));
        }
        assertThatThrownBy(this::verifyBundle).hasMessage(file + " is not a bundle: it has no manifest.json");
    }

    @Test
    void rejects_an_invalid_checksum_in_the_manifest() {
        String manifest = """
                {"format":1,"architecture":"amd64","parts":[
                 {"kind":"archive","name":"docker.tgz","path":"a","size":1,"sha256":"$(reboot)"}]}
                """;

        assertThatThrownBy(() -> BundleManifest.parse(manifest.getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(IOException.class)
                .hasMessage("its manifest.json contains the invalid SHA-256 \"$(reboot)\"");
    }

    private void verifyBundle() throws IOException {
        try (Bundle bundle = Bundle.open(file)) {
            bundle.verify();
        }
    }
}

package io.skep.plans.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageArchiveTest {

    private static final String LEGACY_MANIFEST =
            "[{\"Config\":\"ab12.json\",\"RepoTags\":[\"web:1\",\"web:latest\"],\"Layers\":[\"layer.tar\"]}]";
    private static final String OCI_MANIFEST =
            "[{\"Config\":\"blobs/sha256/cd34\",\"RepoTags\":null},{\"Config\":\"blobs/sha256/ef56\",\"RepoTags\":[\"db:2\"]}]";

    @TempDir
    private Path directory;

    @Test
    void reads_images_from_a_legacy_archive() throws IOException {
        Path file = directory.resolve("older.tar");
        writeArchive(Files.newOutputStream(file), "./manifest.json", LEGACY_MANIFEST);

        assertThat(ImageArchive.read(file).images())
                .containsExactly(new ImageArchive.Image(List.of("web:1", "web:latest"), "sha256:ab12"));
    }

    @Test
    void reads_image_ids_from_blob_paths_in_a_compressed_archive() throws IOException {
        Path file = directory.resolve("newer.tar.gz");
        writeArchive(new GZIPOutputStream(Files.newOutputStream(file)), "manifest.json", OCI_MANIFEST);

        assertThat(ImageArchive.read(file).images())
                .containsExactly(
                        new ImageArchive.Image(List.of(), "sha256:cd34"),
                        new ImageArchive.Image(List.of("db:2"), "sha256:ef56"));
    }

    @Test
    void rejects_a_tar_without_a_manifest() throws IOException {
        Path file = directory.resolve("other.tar");
        writeArchive(Files.newOutputStream(file), "README", "hello");

        assertThatThrownBy(() -> ImageArchive.read(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("other.tar is not an image archive")
                .hasMessageContaining("manifest.json");
    }

    @Test
    void rejects_a_file_that_is_not_a_tar() throws IOException {
        Path file = Files.writeString(directory.resolve("notes.txt"), "not a tar at all ".repeat(100));

        assertThatThrownBy(() -> ImageArchive.read(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("notes.txt is not an image archive");
    }

    @Test
    void a_copy_with_another_tag_keeps_the_files_that_follow_the_manifest() throws IOException {
        Path file = directory.resolve("saved.tar");
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(file))) {
            for (String name : List.of("manifest.json", "oci-layout", "blobs/sha256/cd34")) {
                byte[] content = (name.equals("manifest.json")
                                ? "[{\"Config\":\"blobs/sha256/cd34\"}]"
                                : "{\"rootfs\":{}}")
                        .getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        Path copy = directory.resolve("copy.tar");

        ImageArchive.copyWithTag(file, copy, "web:1");

        assertThat(ImageArchive.read(copy).images())
                .containsExactly(new ImageArchive.Image(List.of("web:1"), "sha256:cd34"));
        assertThat(ImageArchive.readContents(copy)).containsOnlyKeys("sha256:cd34");
    }

    private static void writeArchive(OutputStream out, String name, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
            TarArchiveEntry filler = new TarArchiveEntry("layer.tar");
            filler.setSize(3);
            tar.putArchiveEntry(filler);
            tar.write(new byte[] {1, 2, 3});
            tar.closeArchiveEntry();
            TarArchiveEntry entry = new TarArchiveEntry(name);
            entry.setSize(content.length);
            tar.putArchiveEntry(entry);
            tar.write(content);
            tar.closeArchiveEntry();
        }
    }
}

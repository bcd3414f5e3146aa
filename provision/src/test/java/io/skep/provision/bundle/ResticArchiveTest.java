package io.skep.provision.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResticArchiveTest {

    private static final byte[] AMD64 = elf(62);
    private static final byte[] TEXT = "complete -F _restic restic".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    @Test
    void the_binary_is_found_in_every_form() throws IOException {
        byte[] tar = tar("./usr/bin/restic", AMD64);
        for (byte[] archive :
                List.of(AMD64, bzip2(AMD64), gzip(AMD64), tar, gzip(tar), bzip2(tar("restic_0.18.1_linux", AMD64)))) {
            assertThat(unpack(archive)).isEqualTo(AMD64);
        }
    }

    @Test
    void anything_else_is_refused() throws IOException {
        for (byte[] archive : List.of(new byte[0], TEXT, bzip2(TEXT), tar("rest-server", AMD64))) {
            assertThatThrownBy(() -> unpack(archive)).hasMessageContaining("neither a Linux binary nor a tar archive");
        }
        assertThatThrownBy(() -> unpack(Arrays.copyOf(bzip2(AMD64), 30))).isInstanceOf(IOException.class);
    }

    @Test
    void a_file_or_a_part_of_a_bundle_is_used_only_with_its_checksum() throws Exception {
        Path file = Files.write(directory.resolve("restic.bz2"), bzip2(AMD64));
        String sha256 = FileDigest.of(file).sha256();
        assertThat(bundle(file).engine().map(BundlePart::name)).contains("docker.tgz");

        for (String name : List.of("restic.bz2", "site.skepbundle")) {
            try (LocalFile local = ResticArchive.open(directory, name, sha256)) {
                assertThat(unpack(Files.readAllBytes(local.path()))).isEqualTo(AMD64);
            }
            assertThatThrownBy(() -> ResticArchive.open(directory, name, "0".repeat(64)))
                    .hasMessageContaining("SHA-256");
        }
        assertThatThrownBy(() -> bundle(Files.write(file, elf(183))))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("not for the bundle's architecture, amd64");
    }

    private BundleManifest bundle(Path restic) throws Exception {
        Path engine = Files.write(directory.resolve("docker.tgz"), gzip(tar("docker/dockerd", AMD64)));
        return new BundleBuilder(
                        directory.resolve("site.skepbundle"),
                        new BundleBuilder.EngineSelection.Archive(engine),
                        new TreeSet<>(),
                        Optional.of(restic))
                .build(LocalPrograms.system(_ -> {}));
    }

    private static byte[] unpack(byte[] archive) throws IOException {
        return ResticArchive.binary(new ByteArrayInputStream(archive)).readAllBytes();
    }

    private static byte[] elf(int machine) {
        byte[] binary = Arrays.copyOf("\177ELF".getBytes(StandardCharsets.UTF_8), 20_000);
        binary[18] = (byte) machine;
        return binary;
    }

    /** A file of the same name comes first, as in a package. */
    private static byte[] tar(String name, byte[] binary) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            for (String path : List.of("completions/restic", name)) {
                byte[] content = path.equals(name) ? binary : TEXT;
                TarArchiveEntry entry = new TarArchiveEntry(path);
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] bzip2(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new BZip2CompressorOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }
}

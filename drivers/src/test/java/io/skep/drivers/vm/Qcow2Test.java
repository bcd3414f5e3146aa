package io.skep.drivers.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that images created by {@code qemu-img convert} from a 300 KB disk convert back to that disk. */
class Qcow2Test {

    private static final String DISK_SHA256 = "de3e0971ae99fad65b19d320bc31124c6bd5a73e0f51beb0cb2acf108718dd03";

    @TempDir
    private Path directory;

    private Path image(String name) throws IOException {
        Path image = directory.resolve(name);
        try (InputStream compressed = Objects.requireNonNull(Qcow2Test.class.getResourceAsStream(name + ".gz"))) {
            Files.write(image, new GZIPInputStream(compressed).readAllBytes());
        }
        return image;
    }

    @ParameterizedTest
    @ValueSource(strings = {"packed.qcow2", "plain.qcow2"})
    void converts_an_image_back_to_the_original_disk(String name) throws IOException {
        Path raw = directory.resolve("disk.raw");

        Qcow2.convertToRaw(image(name), raw);

        assertThat(Qcow2.isQcow2(image(name))).isTrue();
        assertThat(Qcow2.isQcow2(raw)).isFalse();
        assertThat(new Checksum(DISK_SHA256).matches(raw)).isTrue();
    }

    @Test
    void rejects_an_image_that_has_a_backing_file_or_is_truncated() throws IOException {
        byte[] image = Files.readAllBytes(image("plain.qcow2"));
        Files.write(directory.resolve("cut"), Arrays.copyOf(image, image.length / 2));
        image[15] = 1;
        Files.write(directory.resolve("resting"), image);

        assertThatThrownBy(() -> Qcow2.convertToRaw(directory.resolve("cut"), directory.resolve("raw")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("truncated");
        assertThatThrownBy(() -> Qcow2.convertToRaw(directory.resolve("resting"), directory.resolve("raw")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("qemu-img convert");
    }
}

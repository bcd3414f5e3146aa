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

/** Images that {@code qemu-img convert} made of one disk of 300 KB are that disk again. */
class Qcow2Test {

    private static final String DISK = "de3e0971ae99fad65b19d320bc31124c6bd5a73e0f51beb0cb2acf108718dd03";

    @TempDir
    private Path folder;

    private Path image(String name) throws IOException {
        Path image = folder.resolve(name);
        try (InputStream packed = Objects.requireNonNull(Qcow2Test.class.getResourceAsStream(name + ".gz"))) {
            Files.write(image, new GZIPInputStream(packed).readAllBytes());
        }
        return image;
    }

    @ParameterizedTest
    @ValueSource(strings = {"packed.qcow2", "plain.qcow2"})
    void an_image_becomes_the_disk_it_was_made_of(String name) throws IOException {
        Path raw = folder.resolve("disk.raw");

        Qcow2.unpack(image(name), raw);

        assertThat(Qcow2.isOne(image(name))).isTrue();
        assertThat(Qcow2.isOne(raw)).isFalse();
        assertThat(new Checksum(DISK).matches(raw)).isTrue();
    }

    @Test
    void an_image_that_rests_on_another_or_is_cut_off_is_refused() throws IOException {
        byte[] image = Files.readAllBytes(image("plain.qcow2"));
        Files.write(folder.resolve("cut"), Arrays.copyOf(image, image.length / 2));
        image[15] = 1;
        Files.write(folder.resolve("resting"), image);

        assertThatThrownBy(() -> Qcow2.unpack(folder.resolve("cut"), folder.resolve("raw")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cut off");
        assertThatThrownBy(() -> Qcow2.unpack(folder.resolve("resting"), folder.resolve("raw")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("qemu-img convert");
    }
}

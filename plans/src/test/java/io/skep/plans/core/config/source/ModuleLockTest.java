package io.skep.plans.core.config.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.config.source.ModuleLock.Pin;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleLockTest {

    private static final String COMMIT = "0123456789abcdef0123456789abcdef01234567";
    private static final String FORMAT_1 = """
            # Written by `skep init`. Commit this file. To move the pins, run `skep init -upgrade`.
            format = 1

            git "https://example.com/a.git?ref=v1" {
              commit = "0123456789abcdef0123456789abcdef01234567"
            }
            """;
    private static final ModuleLock LOCK =
            new ModuleLock(new TreeMap<>(Map.of("https://example.com/a.git?ref=v1", Pin.ofCommit(COMMIT))));

    @TempDir
    private Path directory;

    private ModuleLock read(String text, String charset) throws IOException {
        Files.writeString(directory.resolve("skep.lock"), text, Charset.forName(charset));
        return ModuleLock.read(new ReferencedFiles(directory, Map.of(), new ArrayList<>()));
    }

    @Test
    void writes_format_2_and_reads_back_any_name() throws IOException {
        ModuleLock odd = new ModuleLock(new TreeMap<>(Map.of("file:///a \"${b}\\ü", Pin.ofCommit(COMMIT))));

        assertThat(LOCK.text()).isEqualTo(FORMAT_1.replace("format = 1", "format = 2"));
        assertThat(read(odd.text(), "UTF-8")).isEqualTo(odd);
    }

    @Test
    void a_registry_pin_needs_format_2() throws IOException {
        String format2 = FORMAT_1.replace("format = 1", "format = 2") + """

                registry "team/shop/docker ~> 1.0" {
                  version   = "1.2.0"
                  checksum  = "%s"
                  directory = "shop"
                }
                """.formatted("ab".repeat(32));
        TreeMap<String, Pin> pins = new TreeMap<>(LOCK.pins());
        pins.put("team/shop/docker ~> 1.0", new Pin("ab".repeat(32), "1.2.0", "shop"));

        assertThat(new ModuleLock(pins).text()).isEqualTo(format2);
        assertThat(read(format2, "UTF-8").pins()).isEqualTo(pins);
        assertRejected(format2.replace("1.2.0", "../1"), "line 8 is not a registry block");
        assertRejected(format2.replace("abab", "../."), "line 8 is not a registry block");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void reads_a_file_that_was_saved_on_windows(String charset) throws IOException {
        assertThat(read("\uFEFF" + FORMAT_1.strip().replace("\n", " \r\n"), charset))
                .isEqualTo(LOCK);
    }

    @Test
    void a_carriage_return_ends_a_comment() throws IOException {
        assertThat(read(FORMAT_1.replace('\n', '\r'), "UTF-8")).isEqualTo(LOCK);
    }

    @Test
    void a_merge_may_repeat_a_pin_but_not_contradict_it() throws IOException {
        String pin = FORMAT_1.substring(FORMAT_1.indexOf("git \""));

        assertThat(read(FORMAT_1 + pin.replace("abcdef", "ABCDEF"), "UTF-8")).isEqualTo(LOCK);
        assertRejected(FORMAT_1 + pin.replace("0123", "4444"), "line 7 pins a source again");
        assertRejected("<<<<<<< HEAD\n" + FORMAT_1 + "=======\n>>>>>>> other\n", "merge conflict");
    }

    @Test
    void says_what_is_wrong_with_a_file() {
        assertRejected(FORMAT_1.replace("format = 1", "format = 3"), "Upgrade skep");
        assertRejected(FORMAT_1.replace("format = 1", ""), "no format number");
        assertRejected(FORMAT_1.replace(COMMIT, "../state"), "line 4 is not a git block with a full commit ID");
        assertRejected(FORMAT_1.substring(0, FORMAT_1.length() - 10), "skep.lock:4:1: Unclosed block");
    }

    private void assertRejected(String text, String reason) {
        assertThatThrownBy(() -> read(text, "UTF-8")).hasMessageContaining(reason);
    }
}

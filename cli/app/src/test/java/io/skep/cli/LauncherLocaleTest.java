package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the launcher with a stand-in for Java that prints its locale. */
class LauncherLocaleTest {
    @TempDir
    private Path installation;

    @ParameterizedTest
    @CsvSource({"TZ, UTC, C.UTF-8", "LANG, POSIX, C.UTF-8", "LC_ALL, C, C.UTF-8", "LANG, de_DE.UTF-8, de_DE.UTF-8"})
    void java_gets_a_utf_8_locale_unless_the_user_chose_one(String variable, String value, String expected)
            throws Exception {
        Files.createFile(Files.createDirectory(installation.resolve("lib")).resolve("classpath"));
        Path java = Files.createDirectories(installation.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho \"${LC_ALL:-${LC_CTYPE:-$LANG}}\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        ProcessBuilder launcher = new ProcessBuilder("sh", "../packaging/src/launcher/launch.sh");
        launcher.environment().clear();
        launcher.environment().putAll(Map.of("skep_installation", installation.toString(), variable, value));

        assertThat(launcher.redirectErrorStream(true).start().getInputStream()).hasContent(expected);
    }
}

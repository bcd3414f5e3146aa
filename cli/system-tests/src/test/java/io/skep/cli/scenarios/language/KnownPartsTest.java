package io.skep.cli.scenarios.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps {@code SpecReader.readKnownParts}, which passes over unknown values, to the records that a plan only checks and describes. */
class KnownPartsTest {

    @Test
    void only_the_settings_of_drivers_and_hosts_are_read_without_their_unknown_parts() throws IOException {
        Path home = Path.of(System.getProperty("skep.home"));
        List<String> readers = new ArrayList<>();
        for (String module : List.of("cli", "plans", "provision", "swarm")) {
            try (Stream<Path> files = Files.walk(home.resolve(module))) {
                for (Path file : files.filter(path -> path.toString().matches(".*/src/main/java/.*\\.java"))
                        .toList()) {
                    if (Files.readString(file).contains("readKnownParts")) {
                        readers.add(file.getFileName().toString());
                    }
                }
            }
        }

        assertThat(readers).containsExactlyInAnyOrder("SpecReader.java", "SettingKind.java", "LegacySpec.java");
    }
}

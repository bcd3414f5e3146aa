package io.skep.plans.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.StateSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateSettingsReaderTest {
    @TempDir
    Path directory;

    private StateSettings readSettings(String workspace, String hcl) throws IOException {
        Files.writeString(directory.resolve("main.hcl"), hcl);
        return new StateSettingsReader(List.of(), Map.of("SKEP_WORKSPACE", workspace)).read(directory, List.of());
    }

    @Test
    void settings_include_the_workspace() throws IOException {
        String hcl = """
                skep {
                  name = "shop"
                  state {
                    postgres {
                      url = "postgresql://db/skep"
                      key = "hive"
                    }
                  }
                }
                """;

        assertThat(readSettings("default", hcl))
                .extracting("topology", "workspace")
                .containsExactly("shop", "default");
        assertThat(readSettings("staging", hcl))
                .extracting("topology", "workspace")
                .containsExactly("shop-staging", "staging");
    }

    @Test
    void truncates_a_long_name_to_keep_workspace_names_distinct() throws IOException {
        String longest = "a".repeat(63);
        String hcl = "skep {\n  name = \"" + longest + "\"\n  state {}\n}\n";

        assertThat(readSettings("default", hcl).topology()).isEqualTo(longest);
        assertThat(readSettings("staging", hcl).topology()).isEqualTo("a".repeat(55) + "-staging");
    }
}

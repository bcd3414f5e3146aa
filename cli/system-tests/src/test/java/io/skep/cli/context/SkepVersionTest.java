package io.skep.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class SkepVersionTest {
    @Test
    void the_version_matches_the_pom() throws IOException {
        String pom = Files.readString(Path.of(System.getProperty("skep.home"), "pom.xml"));
        assertThat(pom.substring(0, pom.indexOf("<packaging>")))
                .contains("<version>" + SkepVersion.NUMBER + "</version>");
    }

    @Test
    void version_json_prints_a_json_document() {
        java.io.StringWriter out = new java.io.StringWriter();
        java.io.PrintWriter writer = new java.io.PrintWriter(out);

        assertThat(Main.run(java.util.List.of("version", "-json"), writer, writer))
                .isZero();
        assertThat(out.toString()).startsWith("{\"skep_version\":\"" + SkepVersion.NUMBER + "\"");
    }
}

package io.skep.provision.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.daemon.Hardening;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The table in docs/audit.md says of every item what the code says. {@code -Dskep.docs=write} writes it anew. */
class AuditGuideTest {

    private static final String HEAD = """
            ## Every item

            Made from the code by a test (`AuditGuideTest`, `-Dskep.docs=write`). Numbers are those of the benchmark's version %s, words are our own.

            | item | wanted | |
            |---|---|---|
            """.formatted(CisBenchmark.VERSION);

    @Test
    void the_guide_says_what_the_code_says() throws IOException {
        Path guide = Path.of("").toAbsolutePath().resolveSibling("docs").resolve("audit.md");
        String text = Files.readString(guide);
        String prose = text.substring(0, text.indexOf("## Every item"));
        if ("write".equals(System.getProperty("skep.docs"))) {
            Files.writeString(guide, prose + told());
        }
        assertThat(Files.readString(guide))
                .as("docs/audit.md; write it anew with -Dskep.docs=write")
                .isEqualTo(prose + told());
    }

    private static String told() {
        StringBuilder text = new StringBuilder(HEAD);
        for (CisControl item : CisBenchmark.ITEMS) {
            text.append("| ").append(item.number()).append(" | ").append(item.title());
            text.append(" | ").append(how(item)).append(" |\n");
        }
        return text.toString();
    }

    private static String how(CisControl item) {
        if (Hardening.SETTINGS.entries().containsKey(item.setting())) {
            return "set by `hardening`";
        }
        AuditFacts manager = Recorded.sight(
                "info {'swarm':'active','manager':true,'security':['name=rootless']}; managers 10.0.0.5:2377");
        return item.judge().apply(manager).verdict() == ControlStatus.BY_HAND ? "by hand" : "";
    }
}

package io.skep.provision.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.Specs;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownBadVersionsTest {

    @Test
    void every_entry_has_a_date_a_source_and_a_description() {
        assertThat(KnownBadVersion.all()).isNotEmpty().allSatisfy(bad -> {
            assertThat(bad.version()).matches("\\d+(\\.\\d+)*");
            assertThat(bad.date()).matches("20\\d\\d-\\d\\d-\\d\\d");
            assertThat(bad.source()).startsWith("https://");
            assertThat(bad.description()).isNotBlank();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"28.2", "28.2.2", "28.2.2+dfsg1-1", "5:28.2.1-1~debian.12~bookworm", "~> 28.2.1"})
    void finds_a_bad_version_in_any_notation(String version) {
        assertThat(KnownBadVersion.find(version))
                .hasValueSatisfying(bad -> assertThat(bad.version()).isEqualTo("28.2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"28", "28.20", "28.3.0", "20.10.24", "~> 28.2", ""})
    void does_not_flag_other_versions(String version) {
        assertThat(KnownBadVersion.find(version)).isEmpty();
    }

    @Test
    void warning_names_the_block_its_location_and_the_source() {
        Entries body = Entries.of(Map.of("version", Values.text("28.2.2")));

        assertThat(Specs.warnings(body)).singleElement().satisfies(warning -> {
            assertThat(warning.severity()).isEqualTo(Severity.WARNING);
            assertThat(warning.detail())
                    .contains(
                            "host.real",
                            "28.2",
                            "since 2025-06-11",
                            "overlay",
                            "https://github.com/moby/moby/pull/50169");
            assertThat(warning.subject()).isPresent();
        });
    }
}

package io.skep.provision.engine.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.Specs;
import io.skep.provision.engine.spec.VersionNote.Topic;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VersionNoteTest {

    @Test
    void every_entry_has_a_date_a_source_and_a_description() {
        assertThat(VersionNote.all()).extracting(VersionNote::topic).containsAll(List.of(Topic.values()));
        assertThat(VersionNote.all()).allSatisfy(note -> {
            assertThat(note.versions()).allMatch(range -> range.matches("\\d+(\\.\\d+)*(-[\\d.]*)?"));
            assertThat(note.date()).matches("20\\d\\d-\\d\\d-\\d\\d");
            assertThat(note.source()).matches("https://\\S+|seen on \\d.*");
            assertThat(note.effect()).isNotBlank();
            assertThat(note.remedy()).endsWith(".");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "25.0.12, false", "25.0.13, true", "25.0.15, false", "28.2.1, false", "28.2, true", "28.5, false",
                "29.0.0, true",
        "~> 29.0.1, true", "5:29.1-1, true", "29.2.0, true", "29.2.1, false", "29.2, false", "29, false", "'', false"
    })
    void a_constraint_stands_for_its_newest_version(String version, boolean covered) {
        assertThat(Topic.ENCRYPTION.covers(version)).isEqualTo(covered);
    }

    @Test
    void an_open_range_has_only_the_problems_that_no_version_has_fixed() {
        assertThat(Topic.SOCKET_CLIENTS.covers(">= 28")).isTrue();
        assertThat(Topic.ENCRYPTION.covers(">= 28")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"28.2", "28.2.2", "28.2.2+dfsg1-1", "5:28.2.1-1~debian.12~bookworm", "~> 28.2.1"})
    void finds_a_bad_version_in_any_notation(String version) {
        assertThat(VersionNote.all())
                .filteredOn(note -> note.topic() == Topic.BROKEN && note.covers(version))
                .extracting(VersionNote::describeVersions)
                .containsExactly("28.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"28", "28.20", "28.3.0", "20.10.24", "~> 28.2", ""})
    void does_not_flag_other_versions(String version) {
        assertThat(Topic.BROKEN.covers(version)).isFalse();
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

    @Test
    void a_fault_of_25_ends_with_the_release_that_has_its_fix() {
        assertThat(VersionNote.Topic.BROKEN.covers("25.0.3")).isTrue();
        assertThat(VersionNote.Topic.BROKEN.covers("25.0.4")).isFalse();
        assertThat(VersionNote.Topic.ROUTING_MESH.covers("25.0.14")).isTrue();
        assertThat(VersionNote.Topic.ROUTING_MESH.covers("25.0.15")).isFalse();
    }
}

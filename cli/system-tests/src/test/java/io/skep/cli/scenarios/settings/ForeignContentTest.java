package io.skep.cli.scenarios.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that what a host's files hold, and skep did not write, is neither shown nor stored. */
class ForeignContentTest {
    private static final String ENGINE = "engine { version = \"27.5\" }";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file \"a\" { path = \"/etc/agent\"  content = \"word=ours\" }",
                "file \"a\" { path = \"/etc/agent\"  content_base64 = base64encode(\"word=ours\") }",
                "line \"a\" { path = \"/etc/agent\"  match = \"^word=\"  content = \"word=ours\" }",
                "line \"a\" { path = \"/etc/agent\"  match = \"^word=\"  absent = true }"
            })
    void a_takeover_and_later_drift_hide_the_content(String block) throws IOException {
        Fleet fleet = new Fleet(directory, "# here");
        write(fleet, "/etc/agent", "word=canary\n");
        fleet.edit("# here", block);
        assertHidden(fleet);

        write(fleet, "/etc/agent", "word=canary\n");
        assertHidden(fleet);
    }

    @Test
    void a_file_that_moves_hides_what_it_overwrites_and_shows_its_own_content() throws IOException {
        Fleet fleet = new Fleet(directory, "file \"a\" { path = \"/etc/first\"  content = \"one\" }");
        fleet.edit("one", "two");
        assertThat(fleet.runSuccessfully("plan")).contains("\"one\" -> \"two\"");

        write(fleet, "/etc/agent", "word=canary\n");
        fleet.edit("/etc/first", "/etc/agent");
        assertHidden(fleet);
    }

    @Test
    void the_values_of_daemon_json_are_hidden_and_its_keys_are_named() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        write(fleet, "/etc/docker/daemon.json", """
                {"proxies": {"http-proxy": "http://ann:canary@proxy"}, "registry-mirrors": ["https://mirror/canary"]}""");
        fleet.edit(ENGINE, """
                engine {
                  version          = "27.5"
                  registry_mirrors = ["https://ours"]
                  options          = { proxies = { http-proxy = "http://ours" } }
                }""");

        assertThat(fleet.runSuccessfully("plan")).contains("http-proxy", "http://ours");
        assertHidden(fleet);
    }

    @Test
    void an_ignored_value_of_daemon_json_survives_a_saved_plan() throws IOException {
        Fleet fleet = engineWithEditedLabel();
        fleet.edit("labels = {", "log_driver = \"local\"\nlabels = {");
        fleet.edit("engine {", "lifecycle { ignore_changes = [engine.labels] }\nengine {");

        fleet.runSuccessfully("plan", "-out=saved");
        fleet.runSuccessfully("apply", "saved");

        assertThat(fleet.world.file("m", "/etc/docker/daemon.json").orElseThrow())
                .contains("rack=edited", "local");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void commands_work_with_a_hidden_value_that_a_refresh_has_stored() throws IOException {
        Fleet fleet = engineWithEditedLabel();
        fleet.runSuccessfully("apply", "-refresh-only", "-auto-approve");

        fleet.runSuccessfully("restart", "w-0", "-auto-approve");
        fleet.runSuccessfully("plan", "-destroy", "-out=saved");
        fleet.runSuccessfully("apply", "saved");
    }

    @Test
    void sensitive_settings_and_a_value_that_the_host_has_already_converge() throws IOException {
        Files.writeString(directory.resolve("word"), "not-a-secret");
        Fleet fleet = engineWithEditedLabel();
        fleet.edit("rack = \"one\" }", """
                rack = "edited" }
                registry_mirrors = ["https://plain", "https://${sensitive(file("word"))}"]
                options = jsondecode(format("{\\"proxies\\": {\\"no-proxy\\": %q}}", sensitive(file("word"))))""");
        fleet.runSuccessfully("apply", "-auto-approve");
        assertThat(fleet.runSuccessfully("plan", "-detailed-exitcode")).doesNotContain("outside of skep", "Warning");

        fleet.edit("edited", "two");
        fleet.runSuccessfully("plan", "-out=saved");
        fleet.runSuccessfully("apply", "saved");
    }

    private Fleet engineWithEditedLabel() throws IOException {
        Fleet fleet = new Fleet(directory, "");
        fleet.edit(ENGINE, "engine {\nversion = \"27.5\"\nlabels = { rack = \"one\" }\n}");
        fleet.runSuccessfully("apply", "-auto-approve");
        write(fleet, "/etc/docker/daemon.json", "{\"labels\": [\"rack=edited\"]}");
        return fleet;
    }

    private void assertHidden(Fleet fleet) throws IOException {
        String output = fleet.runSuccessfully("apply", "-refresh-only", "-auto-approve")
                + fleet.runSuccessfully("show", "-json")
                + fleet.runSuccessfully("plan", "-out=saved")
                + fleet.runSuccessfully("show", "-markdown", "saved")
                + fleet.runSuccessfully("show", "-json", "saved")
                + fleet.runSuccessfully("apply", "saved")
                + fleet.runSuccessfully("plan", "-detailed-exitcode");

        assertThat(output).contains("(sensitive value)").doesNotContain("canary", "d29yZD1jYW5hcnk", "Warning");
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(file)
                            .content(StandardCharsets.ISO_8859_1)
                            .doesNotContain("canary", "d29yZD1jYW5hcnk"));
        }
    }

    private static void write(Fleet fleet, String path, String content) {
        Stream.of("m", "w-0", "w-1").forEach(host -> fleet.world.write(host, path, content));
    }
}

package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.document.KeptRelease;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what plans and states hold of the files that Compose services mount. */
@Tag("long")
class MountedFilesTest extends FleetFixture {
    private static final String PASSWORD = "plum-4711-tiger";
    private static final String SETTINGS = "password = " + PASSWORD + "\n"
            + IntStream.rangeClosed(1, 40)
                    .mapToObj("option_%d = on\n"::formatted)
                    .collect(Collectors.joining());
    private static final String EDITED = SETTINGS.replace("option_20 = on", "option_20 = off\nextra = 1");
    private static final String HIDDEN = "public_files = []";
    private static final String PUBLIC = "public_files = [\"./conf\"]";

    @BeforeEach
    void writeProject() throws IOException {
        writeTopology("""
                skep { name = "shop" }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                stack "shop" {
                  compose = "compose.yaml"
                  public_files = []
                }
                """);
        write("compose.yaml", """
                services:
                  web: { image: "web:1", configs: [app] }
                configs:
                  app: { file: conf/app.conf }
                """);
        write("conf/app.conf", SETTINGS);
    }

    private void apply() {
        succeed("apply", "-auto-approve");
    }

    /** Leaves the state as earlier releases did, which stored every mounted file as if it were public. */
    private void applyInClear() throws IOException {
        edit(HIDDEN, PUBLIC);
        apply();
        assertThat(succeed("state", "pull")).contains(PASSWORD);
        edit(PUBLIC, HIDDEN);
    }

    /** Saves a plan, and returns its views for people. */
    private List<String> planViews() {
        return List.of(
                unwrappedOutput(0, "plan", "-out=next.plan"),
                unwrappedOutput(0, "show", "next.plan"),
                unwrappedOutput(0, "show", "-markdown", "next.plan"),
                unwrappedOutput(0, "show", "-html", "next.plan"));
    }

    private List<String> deployedFiles() {
        return swarm().objects("configs").stream()
                .filter(config -> !config.at("/Spec/Labels").has(KeptRelease.LABEL))
                .map(config -> new String(
                        Base64.getDecoder().decode(config.at("/Spec/Data").asString()), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void every_view_counts_the_lines_of_an_edit_and_shows_none() throws IOException {
        apply();
        write("conf/app.conf", EDITED);

        assertThat(planViews())
                .allSatisfy(view -> assertThat(view)
                        .contains("conf/app.conf changed: 2 lines added, 1 removed")
                        .doesNotContain(PASSWORD, "option_"));
        assertThat(succeed("show", "-json", "next.plan"))
                .contains("\"file_edit\":{\"path\":\"conf/app.conf\",\"lines_added\":2,\"lines_removed\":1}")
                .doesNotContain(PASSWORD);
    }

    @Test
    void a_plan_without_a_refresh_says_only_that_the_file_changed() throws IOException {
        apply();
        write("conf/app.conf", EDITED);

        assertThat(unwrappedOutput(0, "plan", "-refresh=false"))
                .contains("(conf/app.conf changed)")
                .doesNotContain(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_encrypted_plan_deploys_the_file_as_it_was_planned(boolean isDeleted) throws IOException {
        write("passphrase", "not-a-secret-passphrase");
        edit("name = \"shop\" }", "\nname = \"shop\"\nstate {\nencryption { passphrase_file = \"passphrase\" }\n}\n}");
        apply();
        write("conf/app.conf", EDITED);
        succeed("plan", "-out=next.plan");
        write("conf/app.conf", "a later edit\n");
        if (isDeleted) {
            Files.delete(directory.resolve("conf/app.conf"));
        }

        succeed("apply", "next.plan");

        assertThat(deployedFiles()).contains(EDITED);
        assertThat(succeed("state", "pull")).doesNotContain(PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFFe\u0301\r\n", "\0"})
    void a_plan_without_a_key_lacks_the_file_and_reads_it_again(String prefix) throws IOException {
        String content = prefix + EDITED;
        write("conf/app.conf", content);
        succeed("plan", "-out=next.plan");
        assertThat(Files.readString(directory.resolve("next.plan")))
                .doesNotContain(PASSWORD, Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8)));

        Files.delete(directory.resolve("conf/app.conf"));
        succeed("show", "next.plan");
        assertThat(unwrappedOutput(1, "apply", "next.plan")).contains("Cannot read conf/app.conf");
        write("conf/app.conf", "a later edit\n");
        assertThat(unwrappedOutput(5, "apply", "next.plan")).contains("conf/app.conf changed after the plan");
        write("conf/app.conf", content);
        succeed("apply", "next.plan");

        assertThat(deployedFiles()).containsExactly(content);
    }

    @Test
    void an_edit_of_a_public_file_shows_the_changed_lines_with_context() throws IOException {
        edit(HIDDEN, PUBLIC);
        apply();
        write("conf/app.conf", EDITED);

        assertThat(planViews())
                .allSatisfy(view -> assertThat(view)
                        .contains(
                                "17 unchanged lines hidden",
                                "option_17 = on",
                                "option_20 = on",
                                "option_20 = off",
                                "option_23 = on")
                        .doesNotContain("option_16", "option_24", "public_files"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "con", "conf/app", "other"})
    void an_entry_that_is_neither_the_file_nor_its_directory_publishes_nothing(String entry) throws IOException {
        edit(HIDDEN, "public_files = [\"" + entry + "\"]");
        apply();

        assertThat(succeed("state", "pull")).doesNotContain(PASSWORD);
    }

    @Test
    void the_password_that_leaves_a_file_as_it_becomes_public_stays_hidden() throws IOException {
        apply();
        edit(HIDDEN, PUBLIC);
        write("conf/app.conf", SETTINGS.replace(PASSWORD, "/run/secrets/db"));

        assertThat(planViews())
                .allSatisfy(view -> assertThat(view)
                        .contains("/run/secrets/db", "option_3 = on")
                        .doesNotContain(PASSWORD, "option_4"));
        assertThat(succeed("show", "-json", "next.plan")).doesNotContain(PASSWORD);
        succeed("apply", "next.plan");
        assertNoChanges();
    }

    @Test
    void once_a_file_is_applied_as_public_its_old_lines_are_shown() throws IOException {
        apply();
        edit(HIDDEN, PUBLIC);
        apply();
        write("conf/app.conf", EDITED);

        assertThat(unwrappedOutput(0, "plan")).contains("- option_20 = on + option_20 = off");
    }

    @Test
    void the_first_apply_takes_a_file_out_of_the_state_and_changes_nothing_else() throws IOException {
        applyInClear();
        String before = swarm().objects("configs") + " " + swarm().objects("services");

        assertThat(planViews()).allSatisfy(view -> assertThat(view).doesNotContain(PASSWORD));
        assertThat(succeed("show", "-json", "next.plan")).doesNotContain(PASSWORD);
        assertThat(unwrappedOutput(0, "apply", "next.plan")).contains("change any password");

        assertThat(swarm().objects("configs") + " " + swarm().objects("services"))
                .isEqualTo(before);
        assertThat(succeed("state", "pull")).doesNotContain(PASSWORD);
        assertNoChanges();
    }

    @ParameterizedTest
    @ValueSource(strings = {"edited", "binary", "removed"})
    void a_file_that_the_state_holds_in_clear_stays_hidden_when_it_changes(String change) throws IOException {
        applyInClear();
        switch (change) {
            case "edited" -> write("conf/app.conf", EDITED);
            case "binary" -> Files.write(directory.resolve("conf/app.conf"), new byte[] {-1, 0});
            default -> write("compose.yaml", "services: { web: { image: 'web:1' } }\n");
        }

        assertThat(planViews()).allSatisfy(view -> assertThat(view).doesNotContain(PASSWORD));
        assertThat(succeed("show", "-json", "next.plan")).doesNotContain(PASSWORD);
        assertThat(output(0, "apply", "next.plan")).doesNotContain(PASSWORD);
        assertThat(succeed("state", "pull")).doesNotContain(PASSWORD);
        assertNoChanges();
    }

    @Test
    void the_old_config_of_a_failed_release_does_not_keep_the_file_in_the_state() throws IOException {
        applyInClear();
        write("conf/app.conf", EDITED);
        write(
                "compose.yaml",
                Files.readString(directory.resolve("compose.yaml"))
                                .replace("configs: [app]", "configs: [app], secrets: [gone]")
                        + "secrets: { gone: { external: true } }\n");

        assertThat(skep.run("apply", "-auto-approve", "-accept=external-object-missing")
                        .exit())
                .isNotZero();

        assertThat(deployedFiles()).containsExactlyInAnyOrder(SETTINGS, EDITED);
        assertThat(succeed("state", "pull")).doesNotContain(PASSWORD);
    }

    @Test
    void a_destroy_does_not_show_a_file_that_the_state_holds_in_clear() throws IOException {
        applyInClear();

        succeed("plan", "-destroy", "-out=next.plan");

        assertThat(succeed("show", "-json", "next.plan")).doesNotContain(PASSWORD);
        succeed("apply", "next.plan");
    }

    @Test
    void an_edit_that_is_not_applied_yet_stops_no_other_command() throws IOException {
        apply();
        write("conf/app.conf", EDITED);

        succeed("restart", "m", "-force", "-auto-approve");
        succeed("apply", "-auto-approve", "-target=host.m");
        succeed("apply", "-auto-approve", "-refresh-only");

        assertThat(deployedFiles()).containsExactly(SETTINGS);
    }

    @Test
    void a_rehearsal_does_not_replace_the_file_with_a_placeholder() throws IOException {
        apply();
        write("conf/app.conf", EDITED);

        assertThat(unwrappedOutput(0, "rehearse"))
                .contains("config.shop_app")
                .doesNotContain(PASSWORD, "are placeholders");
    }

    @Test
    void a_line_of_the_file_does_not_hide_the_same_text_in_a_plan() throws IOException {
        write("conf/app.conf", "hosts\nregistry.example.com/shop/web:1\n");
        write(
                "compose.yaml",
                Files.readString(directory.resolve("compose.yaml"))
                        .replace("web:1", "registry.example.com/shop/web:1"));

        assertThat(succeed("plan")).contains("registry.example.com/shop/web:1");
    }
}

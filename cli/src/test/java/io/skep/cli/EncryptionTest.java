package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the encryption of states and saved plans from the command line. */
class EncryptionTest {
    private static final String ONE = "skep { name = \"shop\" }\nthing \"a\" { color = \"canary\" }\n";
    private static final String KEY = "SKEP_STATE_PASSPHRASE";

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", ONE);
    }

    /** Returns the concatenated content of all files in {@code .skep}. */
    private String kept() {
        try (Stream<Path> files = Files.walk(here.file(".skep"))) {
            StringBuilder all = new StringBuilder();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, StandardCharsets.UTF_8));
            }
            return all.toString();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void succeeded(Left left) {
        assertThat(left.err()).isEmpty();
        assertThat(left.exit()).isZero();
    }

    @Test
    void a_passphrase_in_the_environment_encrypts_state_journal_and_plan() throws Exception {
        here.environment(KEY, "correct horse battery");

        succeeded(here.type("plan", "-out=saved.plan"));
        succeeded(here.type("apply", "saved.plan"));

        assertThat(kept()).contains("argon2id").doesNotContain("canary").doesNotContain("horse");
        assertThat(Files.readString(here.file("saved.plan")))
                .contains("argon2id")
                .doesNotContain("canary");
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(here.type("show").out()).contains("canary");
        assertThat(here.type("show", "saved.plan").out()).contains("canary");
        assertThat(here.type("state", "pull").out()).contains("canary", "format_version");
    }

    @Test
    void plan_fails_with_a_missing_or_wrong_key() {
        here.environment(KEY, "correct horse battery");
        succeeded(here.type("apply", "-auto-approve"));

        here.environment(KEY, "");
        Left without = here.type("plan");
        here.environment(KEY, "wrong horse battery");
        Left wrong = here.type("plan");

        assertThat(without.exit()).isEqualTo(1);
        assertThat(without.err()).contains("is encrypted").contains(KEY);
        assertThat(wrong.exit()).isEqualTo(1);
        assertThat(wrong.err()).contains("No configured key decrypts").doesNotContain("horse");
    }

    @Test
    void a_plaintext_state_is_refused_until_rekey_encrypts_all_generations() {
        succeeded(here.type("apply", "-auto-approve"));
        assertThat(kept()).contains("canary");
        here.environment(KEY, "correct horse battery");

        Left refused = here.type("plan");
        Left rekeyed = here.type("state", "rekey");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("is not encrypted").contains("skep state rekey");
        succeeded(rekeyed);
        assertThat(rekeyed.out()).contains("are now encrypted").contains("serial is 2");
        assertThat(kept()).doesNotContain("canary");
        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(here.type("state", "generations").out()).contains("complete");
    }

    @Test
    void a_key_is_rotated_with_the_old_key_as_fallback() {
        String block = """
                skep {
                  name = "shop"
                  state {
                    encryption {
                      passphrase = var.%s
                      enforced   = true
                      %s
                    }
                  }
                }
                variable "old" {
                  type      = string
                  sensitive = true
                  default   = null
                }
                variable "new" {
                  type      = string
                  sensitive = true
                  default   = null
                }
                thing "a" { color = "canary" }
                """;
        here.environment("SKEP_VAR_old", "correct horse battery");
        here.write("main.hcl", block.formatted("old", ""));
        succeeded(here.type("apply", "-auto-approve"));
        here.environment("SKEP_VAR_new", "a much better passphrase");

        here.write("main.hcl", block.formatted("new", ""));
        assertThat(here.type("plan").err()).contains("fallback");
        here.write("main.hcl", block.formatted("new", "fallback { passphrase = var.old }"));
        succeeded(here.type("state", "rekey"));
        here.write("main.hcl", block.formatted("new", ""));

        assertThat(here.type("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void refuses_a_saved_plan_that_is_unencrypted_or_uses_another_key() {
        succeeded(here.type("plan", "-out=clear.plan"));
        here.environment(KEY, "correct horse battery");

        assertThat(here.type("apply", "clear.plan").err())
                .contains("clear.plan is not encrypted")
                .contains("Run `skep plan` again");
        here.environment(KEY, "");
        succeeded(here.type("apply", "clear.plan"));
        here.environment(KEY, "correct horse battery");
        succeeded(here.type("state", "rekey"));
        here.write("main.hcl", ONE.replace("canary", "other"));

        succeeded(here.type("plan", "-out=saved.plan"));
        here.environment(KEY, "wrong horse battery");
        assertThat(here.type("apply", "saved.plan").err()).contains("No configured key decrypts");
        assertThat(here.type("show").err()).contains("No configured key decrypts");
    }

    @Test
    void reports_errors_in_the_state_block() {
        for (List<String> each : List.of(
                List.of("encryption { passphrase = \"in the file for all\" }", "must not be written in a topology file"),
                List.of("encryption { passphrase = local.x }", "local"),
                List.of("encryption { passphrases = \"x\" }", "Did you mean \"passphrase\"?"),
                List.of("encryption { program = [] }", "list of non-sensitive strings"),
                List.of("encryption {\n enforced = true\n }", "no key is configured"),
                List.of("postgres {}", "missing required attributes: url"),
                List.of("postgres { url = \"postgres://bee:CANARY@db/skep\" }", "must not contain a user or password"),
                List.of("postgress { url = \"postgres://db/skep\" }", "Did you mean \"postgres\"?"),
                List.of("s3 {\n bucket = \"b\"\n regions = \"x\"\n }", "Did you mean \"region\"?"),
                List.of("http { address = \"file:///etc\" }", "must be a URL"))) {
            here.write("main.hcl", "locals { x = 1 }\nskep {\n state {\n" + each.get(0) + "\n }\n}\nthing \"a\" {}\n");

            Left left = here.type("plan");

            assertThat(left.exit()).as(each.get(0)).isEqualTo(1);
            assertThat(left.err()).as(each.get(0)).contains(each.get(1)).doesNotContain("CANARY");
        }
    }

    @Test
    void an_unmigrated_state_is_not_treated_as_empty() {
        succeeded(here.type("apply", "-auto-approve"));
        here.write(
                "main.hcl",
                ONE.replace("{ name", "{\n state {\n http { address = \"http://127.0.0.1:9/shop\" }\n }\n name"));

        assertThat(here.type("plan").exit()).isEqualTo(1);
        assertThat(here.fleet.objects()).hasSize(1);
    }
}

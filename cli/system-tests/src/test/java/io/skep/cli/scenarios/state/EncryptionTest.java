package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.cli.scenarios.harness.FakeFleetFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the encryption of states and saved plans from the command line. */
@Tag("long")
class EncryptionTest extends FakeFleetFixture {
    private static final String TOPOLOGY = "skep { name = \"shop\" }\nthing \"a\" { color = \"canary\" }\n";
    private static final String PASSPHRASE_VARIABLE = "SKEP_STATE_PASSPHRASE";

    EncryptionTest() {
        super(TOPOLOGY);
    }

    /** Returns the concatenated content of all files in {@code .skep}. */
    private String readStoredFiles() {
        try (Stream<Path> files = Files.walk(cli.file(".skep"))) {
            StringBuilder content = new StringBuilder();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                content.append(Files.readString(file, StandardCharsets.UTF_8));
            }
            return content.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertSucceeded(Result result) {
        assertThat(result.err()).isEmpty();
        assertThat(result.exit()).isZero();
    }

    @Test
    void a_passphrase_in_the_environment_encrypts_state_journal_and_plan() throws Exception {
        cli.setEnvironment(PASSPHRASE_VARIABLE, "correct horse battery");

        assertSucceeded(cli.run("plan", "-out=saved.plan"));
        assertSucceeded(cli.run("apply", "saved.plan"));

        assertThat(readStoredFiles())
                .contains("argon2id")
                .doesNotContain("canary")
                .doesNotContain("horse");
        assertThat(Files.readString(cli.file("saved.plan")))
                .contains("argon2id")
                .doesNotContain("canary");
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(cli.run("show").out()).contains("canary");
        assertThat(cli.run("show", "saved.plan").out()).contains("canary");
        assertThat(cli.run("state", "pull").out()).contains("canary", "format_version");
    }

    @Test
    void plan_fails_with_a_missing_or_wrong_key() {
        cli.setEnvironment(PASSPHRASE_VARIABLE, "correct horse battery");
        assertSucceeded(cli.run("apply", "-auto-approve"));

        cli.setEnvironment(PASSPHRASE_VARIABLE, "");
        Result withoutKey = cli.run("plan");
        cli.setEnvironment(PASSPHRASE_VARIABLE, "wrong horse battery");
        Result withWrongKey = cli.run("plan");

        assertThat(withoutKey.exit()).isEqualTo(1);
        assertThat(withoutKey.err()).contains("is encrypted").contains(PASSPHRASE_VARIABLE);
        assertThat(withWrongKey.exit()).isEqualTo(1);
        assertThat(withWrongKey.err()).contains("No configured key decrypts").doesNotContain("horse");
    }

    @Test
    void a_plaintext_state_is_refused_until_rekey_encrypts_all_generations() {
        assertSucceeded(cli.run("apply", "-auto-approve"));
        assertThat(readStoredFiles()).contains("canary");
        cli.setEnvironment(PASSPHRASE_VARIABLE, "correct horse battery");

        Result refused = cli.run("plan");
        Result rekeyed = cli.run("state", "rekey");

        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err()).contains("is not encrypted").contains("skep state rekey");
        assertSucceeded(rekeyed);
        assertThat(rekeyed.out()).contains("are now encrypted").contains("serial is 2");
        assertThat(readStoredFiles()).doesNotContain("canary");
        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
        assertThat(cli.run("state", "generations").out()).contains("complete");
    }

    @Test
    void a_key_is_rotated_with_the_old_key_as_fallback() {
        String template = """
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
        cli.setEnvironment("SKEP_VAR_old", "correct horse battery");
        cli.write("main.hcl", template.formatted("old", ""));
        assertSucceeded(cli.run("apply", "-auto-approve"));
        cli.setEnvironment("SKEP_VAR_new", "a much better passphrase");

        cli.write("main.hcl", template.formatted("new", ""));
        assertThat(cli.run("plan").err()).contains("fallback");
        cli.write("main.hcl", template.formatted("new", "fallback { passphrase = var.old }"));
        assertSucceeded(cli.run("state", "rekey"));
        cli.write("main.hcl", template.formatted("new", ""));

        assertThat(cli.run("plan", "-detailed-exitcode").exit()).isZero();
    }

    @Test
    void refuses_a_saved_plan_that_is_unencrypted_or_uses_another_key() {
        assertSucceeded(cli.run("plan", "-out=clear.plan"));
        cli.setEnvironment(PASSPHRASE_VARIABLE, "correct horse battery");

        assertThat(cli.run("apply", "clear.plan").err())
                .contains("clear.plan is not encrypted")
                .contains("Run `skep plan` again");
        cli.setEnvironment(PASSPHRASE_VARIABLE, "");
        assertSucceeded(cli.run("apply", "clear.plan"));
        cli.setEnvironment(PASSPHRASE_VARIABLE, "correct horse battery");
        assertSucceeded(cli.run("state", "rekey"));
        cli.write("main.hcl", TOPOLOGY.replace("canary", "other"));

        assertSucceeded(cli.run("plan", "-out=saved.plan"));
        cli.setEnvironment(PASSPHRASE_VARIABLE, "wrong horse battery");
        assertThat(cli.run("apply", "saved.plan").err()).contains("No configured key decrypts");
        assertThat(cli.run("show").err()).contains("No configured key decrypts");
    }

    @Test
    void reports_errors_in_the_state_block() {
        for (List<String> testCase : List.of(
                List.of(
                        "encryption { passphrase = \"in the file for all\" }",
                        "must not be written in a topology file"),
                List.of("encryption { passphrase = local.x }", "local"),
                List.of("encryption { passphrases = \"x\" }", "Did you mean \"passphrase\"?"),
                List.of("encryption { program = [] }", "list of non-sensitive strings"),
                List.of("encryption {\n enforced = true\n }", "no key is configured"),
                List.of("encryption { enforced = \"true\" }", "no key is configured"),
                List.of("postgres {}", "missing required attributes: url"),
                List.of("postgres { url = \"postgres://bee:CANARY@db/skep\" }", "must not contain a user or password"),
                List.of("postgress { url = \"postgres://db/skep\" }", "Did you mean \"postgres\"?"),
                List.of("s3 {\n bucket = \"b\"\n regions = \"x\"\n }", "Did you mean \"region\"?"),
                List.of("http { address = \"file:///etc\" }", "must be a URL"))) {
            cli.write(
                    "main.hcl", "locals { x = 1 }\nskep {\n state {\n" + testCase.get(0) + "\n }\n}\nthing \"a\" {}\n");

            Result result = cli.expect(1, "plan");
            assertThat(result.err())
                    .as(testCase.get(0))
                    .contains(testCase.get(1))
                    .doesNotContain("CANARY");
        }
    }

    @Test
    void an_unmigrated_state_is_not_treated_as_empty() {
        assertSucceeded(cli.run("apply", "-auto-approve"));
        cli.write(
                "main.hcl",
                TOPOLOGY.replace("{ name", "{\n state {\n http { address = \"http://127.0.0.1:9/shop\" }\n }\n name"));

        assertThat(cli.run("plan").exit()).isEqualTo(1);
        assertThat(cli.fleet.objects()).hasSize(1);
    }

    @Test
    void enforced_must_be_a_bool() {
        cli.write("main.hcl", "skep {\n state {\n encryption { enforced = \"yes\" }\n }\n}\nthing \"a\" {}\n");

        Result result = cli.expect(1, "plan");
        assertThat(result.out() + result.err()).contains("\"enforced\" must be true or false.");
    }
}

package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.cli.acceptance.harness.SecretScanner;
import io.skep.cli.acceptance.harness.Shell;
import io.skep.cli.acceptance.harness.Skep;
import io.skep.cli.manual.ManualPage;
import io.skep.cli.manual.ManualPage.PageBlock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's section on SOPS with the real sops and age, and reads the values in tasks on a real host. */
@Tag("slow")
@Tag("services")
class SopsSecretsTest {
    private static final String DB_PASSWORD = "correct-horse-battery";
    private static final String NEW_DB_PASSWORD = "purple-monkey-dishwasher";
    private static final String SMTP_PASSWORD = "0815.4711";
    private static final SecretScanner SECRETS =
            new SecretScanner(List.of(DB_PASSWORD, NEW_DB_PASSWORD, SMTP_PASSWORD));

    private static final String TOPOLOGY = """
            skep { name = "sops" }
            archive "web" {
              file  = "images/web.tar"
              build = ["sh", "../images/make-image.sh", "images/web.tar", "localhost:0/web:1", "busybox-static"]
            }
            host "alpha" {
              driver "lab" { with_engine = true }
              engine { preload = [archive.web.file] }
              swarm { role = "manager" }
            }
            service "web" {
              image             = "localhost:0/web:1"
              args              = ["sleep", "9999"]
              stop_grace_period = "1s"
              secret { source = secret.db }
            }
            """;
    private static final String COMPOSE = """
            services:
              mailer:
                image: localhost:0/web:1
                command: [sleep, "9999"]
                environment: [SMTP_PASSWORD]
                deploy: { endpoint_mode: dnsrr }
            """;

    @TempDir
    private Path root;

    private Example example;
    private Shell shell;

    /** What the user's editor saves. */
    private Path typedText;

    @BeforeEach
    void create() throws Exception {
        example = Example.fromText(TOPOLOGY, "sops", root);
        Files.writeString(example.directory().resolve("compose.yaml"), COMPOSE);
        typedText = root.resolve("typed.yaml");
        Path sops = Path.of(System.getProperty("skep.home"), "target/sops/bin");
        shell = new Shell(example.directory(), Map.of())
                .with("PATH", sops + ":" + Skep.LAUNCHER.getParent() + ":" + System.getenv("PATH"))
                .with("HOME", root)
                .with("XDG_CONFIG_HOME", root.resolve(".config"))
                .with("SOPS_EDITOR", "cp " + typedText);
    }

    @AfterEach
    void remove() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    void the_values_reach_the_tasks_and_no_file_or_output() throws Exception {
        List<PageBlock> steps =
                ManualPage.read("docs/guides/secrets-and-configs.md").blocksOf(getClass());
        assertThat(steps).extracting(PageBlock::language).containsExactly("sh", "yaml", "hcl", "sh");
        String createFile = steps.get(0).body();
        String values = steps.get(1).body();
        String declarations = steps.get(2).body();
        String changeValue = steps.get(3).body();

        Files.writeString(typedText, values);
        run(createFile);
        example.append(declarations);
        run("skep plan -out=first.plan; skep apply first.plan");
        assertThat(inTask("web", "cat /run/secrets/db")).containsExactly(DB_PASSWORD);
        assertThat(inTask("shop_mailer", "env")).contains("SMTP_PASSWORD=" + SMTP_PASSWORD);
        List<String> mailer = inTask("shop_mailer", "hostname");

        Files.writeString(typedText, values.replace(DB_PASSWORD, NEW_DB_PASSWORD));
        run(changeValue.replace("skep apply", "skep apply -auto-approve"));
        assertThat(inTask("web", "cat /run/secrets/db")).containsExactly(NEW_DB_PASSWORD);
        assertThat(inTask("shop_mailer", "hostname")).isEqualTo(mailer);

        assertPipelineNeedsOnlyTheKey();
        assertThat(SECRETS.scanFiles(example.directory())).isEmpty();
    }

    private void assertPipelineNeedsOnlyTheKey() throws Exception {
        Path keyFile = root.resolve(".config/sops/age/keys.txt");
        String key = Files.readString(keyFile);
        Files.delete(keyFile);

        Result withoutKey = shell.run("skep plan");
        assertThat(withoutKey.exitCode()).isEqualTo(1);
        assertThat(withoutKey.text()).contains("Program failed", "SOPS_AGE_KEY");
        assertThat(shell.succeed("skep status")).contains("shop_mailer");

        shell.with("SOPS_AGE_KEY", key).succeed("skep plan -detailed-exitcode");
    }

    private void run(String commands) throws InterruptedException {
        assertThat(shell.succeed(commands)).doesNotContain(SECRETS.secrets()).doesNotContain("Warning:");
    }

    private List<String> inTask(String service, String command) throws InterruptedException {
        return example.lab().exec("alpha", "sh", "-c", "docker exec $(docker ps -qf name=" + service + ") " + command);
    }
}

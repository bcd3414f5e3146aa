package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.Skep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a stack's migration job on Debian's newest engine. */
@Tag("slow")
@Tag("services")
class MigrationJobTest {

    private static final String TOPOLOGY = """
            skep { name = "migration" }
            archive "tool" {
              file  = "images/tool.tar"
              build = ["sh", "../images/make-image.sh", "images/tool.tar", "tool:1", "busybox-static"]
            }
            host "boss" {
              driver "lab" { with_engine = true }
              engine {
                preload = [archive.tool.file]
                %s
              }
              swarm { role = "manager" }
            }
            stack "shop" {
              compose     = "compose.yaml"
              environment = { RELEASE = "1" }
            }
            """.formatted(Lab.CONTAINERD_STORE);

    /** The release changes only a label of the job, so the tasks of all its runs have the same spec. */
    private static final String COMPOSE = """
            services:
              migrate:
                image: tool:1
                command: [test, "!", -e, /srv/database-down]
                volumes: ["/srv:/srv"]
                deploy:
                  mode: replicated-job
                  labels: { release: "${RELEASE}" }
                  restart_policy: { condition: on-failure, max_attempts: 1, delay: 1s }
              web:
                image: tool:1
                command: [sleep, "3000"]
                environment: { RELEASE: "${RELEASE}" }
                stop_grace_period: 1s
                deploy: { endpoint_mode: dnsrr }
                depends_on:
                  migrate: { condition: service_completed_successfully }
            """;

    @Test
    void a_failed_job_holds_the_release_back_until_it_has_run_again(@TempDir Path root)
            throws IOException, InterruptedException {
        Example example = Example.fromText(TOPOLOGY, "migration", root);
        Files.writeString(example.directory().resolve("compose.yaml"), COMPOSE);
        Skep skep = example.skep();
        Lab lab = example.lab();
        try {
            skep.succeed("apply", "-auto-approve");
            lab.exec("boss", "touch", "/srv/database-down");
            example.edit("RELEASE = \"1\"", "RELEASE = \"2\"");

            assertThat(skep.run("apply", "-auto-approve").text()).contains("allows no further attempt");
            assertThat(web(lab, "{{.Spec.TaskTemplate.ContainerSpec.Env}}")).containsExactly("[RELEASE=1]");

            lab.exec("boss", "rm", "/srv/database-down");
            assertThat(skep.succeed("apply", "-auto-approve")).contains("last_run");
            assertThat(web(lab, "{{.Spec.TaskTemplate.ContainerSpec.Env}}")).containsExactly("[RELEASE=2]");

            List<String> before = web(lab, "{{.ID}} {{.Version.Index}}");
            skep.succeed("apply", "-auto-approve", "-replace=service.shop_migrate");
            assertThat(web(lab, "{{.ID}} {{.Version.Index}}")).isEqualTo(before);
            skep.succeed("plan", "-detailed-exitcode");
        } finally {
            lab.removeAll();
        }
    }

    private static List<String> web(Lab lab, String format) throws InterruptedException {
        return lab.exec("boss", "docker", "service", "inspect", "--format", format, "shop_web");
    }
}

package io.skep.cli.scenarios.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a stack takes from {@code .env}, an env file or the shell. Each value to hide has "lily" in it, and a harmless name. */
@Tag("long")
class OutsideValuesTest extends FleetFixture {
    private static final String EVERY_PLACE = """
            services:
              web:
                image: web:${TAG}
                ports: ["${PORT}:80"]
                deploy: { replicas: "${COUNT}", labels: ["note=${COLOR}"] }
                entrypoint: [run, "--color=${COLOR}"]
                command: serve ${FLAGS} --url "db://u:${COLOR}@db"
                user: ${COLOR}
                working_dir: /${COLOR}
                environment: ["URL=db://u:${COLOR}@db", "${PAIR}", SHELLED, LINES, "TAG=${TAG}", "NESTED=${NONE:-${JOINED}}"]
                env_file: [web.env, { path: raw.env, format: raw }]
                label_file: web.labels
                labels: { color: "${COLOR}" }
                healthcheck: { test: "check ${SHELLED}" }
                logging: { driver: splunk, options: { splunk-url: "${COLOR}" } }
                extra_hosts: { db: "${ADDRESS}" }
                volumes: [share:/share]
                configs: [inline, named]
            volumes:
              share: { driver_opts: { type: cifs, device: //nas/a, o: "password=${COLOR}" } }
            configs:
              inline: { content: "color = ${COLOR}" }
              named: { environment: SHELLED }
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "adapt { version = 2 }"})
    void every_value_reaches_its_container_through_a_saved_plan_and_is_nowhere_else(String settings)
            throws IOException {
        write("compose.yaml", EVERY_PLACE);
        write("web.env", "OWN=own-lily\nBOTH=${OWN}+${COLOR}\nOWN=later-lily\nNEEDS=${TAG:?}\n");
        write("raw.env", "RAW='raw-$lily'\n");
        write("web.labels", "filed=filed-lily\n");
        skep = skep.with(Map.of("SHELLED", "shell-lily"));
        writeStack(settings);

        for (String color : new String[] {"tiger-lily", "water-lily"}) {
            write(".env", """
                    TAG=1.22.333
                    PORT=8080
                    COUNT=1
                    COLOR=%s
                    JOINED=${SHELLED}/${COLOR}
                    FLAGS=-a 'two lily' -b
                    PAIR=KEY=pair-lily
                    LINES="one-lily
                    two-lily"
                    ADDRESS=[fd00::1117]
                    """.formatted(color));
            String shown = output(0, "plan", "-full", "-out=next.plan")
                    + output(0, "show", "-json", "next.plan")
                    + output(0, "show", "-markdown", "next.plan")
                    + output(0, "apply", "next.plan")
                    + output(0, "history")
                    + output(0, "show");

            assertThat(shown + stored()).doesNotContain("lily", "::1117").contains("web:1.22.333", "8080");
            assertThat(container().path("Env").valueStream().map(JsonNode::asString))
                    .contains("URL=db://u:" + color + "@db", "KEY=pair-lily", "LINES=one-lily\ntwo-lily")
                    .contains("NESTED=shell-lily/" + color, "BOTH=own-lily+" + color, "OWN=later-lily")
                    .contains("RAW='raw-$lily'", "SHELLED=shell-lily");
            assertThat(container().path("Args").valueStream().map(JsonNode::asString))
                    .containsExactly("serve", "-a", "two lily", "-b", "--url", "db://u:" + color + "@db");
            assertThat(container().path("Hosts").toString()).contains("fd00::1117 db");
            assertNoChanges();
        }
    }

    @Test
    void a_plan_names_the_variable_that_changes_and_shows_a_public_one() throws IOException {
        write(".env", "A=a-lily\nB=b-lily\nLEVEL=info\nURL=db://${A}\n");
        deploy("public_variables = [\"LEVEL\", \"URL\"]", "environment: [A, B, LEVEL, URL]");
        write(".env", "A=a-lily\nB=new-lily\nLEVEL=debug\nURL=db://${A}\n");

        assertThat(unwrappedOutput(0, "plan") + stored())
                .contains("\"B\"", "\"info\" -> \"debug\"")
                .doesNotContain("lily");
    }

    @ParameterizedTest
    @ValueSource(strings = {"environment: { A: typed }, command: [serve]", "user: www", ""})
    void a_deployed_value_is_not_shown_when_it_goes(String keys) throws IOException {
        write(".env", "A=tiger-lily\n");
        deploy("", "environment: [A], command: [serve, $A]");
        write(".env", "");
        editService(keys);
        if (keys.isEmpty()) {
            write("compose.yaml", "services: {}");
        }

        assertThat(output(0, "plan", "-full", "-out=next.plan") + output(0, "show", "-json", "next.plan") + stored())
                .doesNotContain("lily");
    }

    @Test
    void nor_is_one_that_a_rollback_has_brought_back() throws IOException {
        write(".env", "A=tiger-lily\n");
        deploy("", "environment: [A], command: [serve, $A]");
        write(".env", "");
        editService("command: [serve]");
        succeed("apply", "-auto-approve");

        String shown = output(0, "rollback", "-auto-approve", "stack.shop");
        write("compose.yaml", "services: { web: { image: 'web:2' } }");
        shown += output(0, "plan", "-full", "-out=next.plan") + output(0, "show", "-json", "next.plan");

        assertThat(shown + stored()).doesNotContain("lily");
    }

    @Test
    void a_log_keeps_its_plain_words_and_the_names_that_plans_show() throws IOException {
        write(
                ".env",
                "A=tiger-lily\nMODE=production\nON=true\nNAME=shop_web\nURL=db://u:water-lily@db\nPIN=swordfish\n");
        deploy("sensitive = [\"PIN\"]", "env_file: .env, command: ['--mode=$MODE']");
        String task = swarm().objects("tasks").getFirst().path("ID").asString();
        swarm().prints(task, 1, "shop_web --mode=production true a=tiger-lily b=water-lily c=swordfish\n");

        assertThat(output(0, "logs", "shop_web"))
                .contains(
                        "shop_web --mode=production true a=(sensitive value) b=(sensitive value) c=(sensitive value)");
        assertThat(output(0, "show")).doesNotContain("production");
    }

    @Test
    void a_saved_plan_is_refused_if_its_env_file_has_changed_or_is_gone() throws IOException {
        write(".env", "A=tiger-lily\n");
        writeStack("");
        editService("environment: [A]");
        succeed("plan", "-out=next.plan");

        write(".env", "A=water-lily\n");
        assertThat(skep.run("apply", "next.plan").err()).contains("The plan is stale");
        Files.delete(directory.resolve(".env"));
        assertThat(skep.run("apply", "next.plan").err()).contains("stores no value of .env");
        assertThat(world.swarms()).isEmpty();
    }

    @Test
    void a_rehearsal_runs_with_the_values_themselves() throws IOException {
        write(".env", "A=tiger-lily\nDNS=10.0.0.53\n");
        deploy("", "environment: [A], dns: [$DNS]");
        write(".env", "A=water-lily\nDNS=10.0.0.53\n");

        assertThat(output(0, "rehearse")).contains("shop_web").doesNotContain("placeholders", "lily");
    }

    private JsonNode container() {
        return swarm().objects("services").getFirst().at("/Spec/TaskTemplate/ContainerSpec");
    }

    /** Returns the text of skep's own files and of the saved plan. */
    private String stored() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                if (name.startsWith(".skep") || name.endsWith(".plan")) {
                    text.append(Files.readString(file));
                }
            }
        }
        return text.toString();
    }

    private void deploy(String settings, String keys) throws IOException {
        writeStack(settings);
        editService(keys);
        succeed("apply", "-auto-approve");
    }

    private void writeStack(String settings) throws IOException {
        writeTopology("""
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                stack "shop" {
                  compose = "compose.yaml"
                  %s
                }
                """.formatted(settings));
    }

    private void editService(String keys) throws IOException {
        write("compose.yaml", "services: { web: { image: 'web:1', " + keys + " } }");
    }
}

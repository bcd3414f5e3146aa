package io.skep.swarm.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.stack.Stacked;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings about differences from {@code docker stack deploy}, the messages for mistakes, and the limits. */
class DockerDifferencesTest {

    private static String diagnostics(Stacked stack) {
        stack.resources();
        return String.join("\n", stack.said());
    }

    private static Stacked merged(String earlier, String later) {
        Stacked stack =
                Stacked.of("services: {web: {image: nginx, " + earlier + "}}\nsecrets: {key: {external: true}}");
        stack.beside.with("later.yaml", "services: {web: {" + later + "}}").with("a.env", "A=file");
        return stack.put("compose", Values.texts(List.of("compose.yaml", "later.yaml")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "environment: {UMASK: 0027} | reads it as the number 23",
                "labels: {version: 1.10} | reads it as the number 1.1",
                "environment: {DAY: 2001-12-14} | rewrites it as a timestamp",
                "hostname: $SET-1 | expands nothing inside a default",
                "command: \"paint #fff\" | drops the rest of the line",
                "environment: [SET=] | replaces an empty value",
                "user: $IN_DOT_ENV | does not read .env",
                "user: 1000 | \"services.web.user\" must be a string, not a number. Put the value in quotes.",
                "command: {a: b} | \"services.web.command\" must be empty or a string or a list, not a mapping.",
                "environment: {A: [1]} | \"services.web.environment.A\" must be a string or",
                "volumes: [{target: /a}] | is missing the key \"type\"",
                "volumes: [\"/a:\"] | needs a target",
                "ports: [\"80-82:80-81\"] | must have the same length",
                "ports: [\"80:80\", \"80:81\"] | published twice",
                "ports: [\"8080:80:80\"] | is not an IP address",
                "ports: [1-60000, 1-60000/udp] | at most 100,000 ports",
                "env_file: \"a\\0\" | NUL"
            })
    void one_diagnostic_names_the_cause_and_its_line(String setting, String message) {
        Stacked stack = Stacked.service(setting);
        stack.beside.set("SET", "shell").with(".env", "IN_DOT_ENV=app");
        stack.resources();

        assertThat(stack.said())
                .singleElement()
                .asString()
                .startsWith("compose.yaml:4:")
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "read_only: true | read_only: false | false, zero or empty",
                "environment: {A: 1} | environment: [A=] | skep clears A",
                "healthcheck: {test: a} | healthcheck: {test: b} | appends",
                "secrets: [key] | secrets: [{source: key, target: other}] | keeps only the last",
                "ports: [\"53:53\"] | ports: [\"53:53/udp\"] | one protocol",
                "environment: {A: 1} | env_file: a.env | prefers the later Compose file"
            })
    void a_merge_that_docker_does_differently_gets_a_warning(String earlier, String later, String message) {
        assertThat(diagnostics(merged(earlier, later))).contains(DeployDifferences.SUMMARY, message);
    }

    @Test
    void an_ordinary_merge_gets_no_warning() {
        Stacked stack = merged(
                "environment: {A: 1, B: 1.5}, ports: ['8000-8001:80-81'], deploy: {replicas: 2}",
                "environment: [A=2], ports: ['8001:90'], deploy: {replicas: 0}, user: '${UNSET:-app}'");

        assertThat(stack.web("port")).contains("target = 80", "target = 90").doesNotContain("target = 81");
        assertThat(stack.said()).isEmpty();
    }

    @Test
    void services_are_those_that_docker_deploys() {
        assertThat(Stacked.service("volumes: ['C:\\data:C:\\data:ro']").web("mount"))
                .isEqualTo("[{ read_only = true, source = \"C:\\\\data\", target = \"C:\\\\data\", type = \"bind\" }]");
        assertThat(Stacked.service("deploy: {mode: replicated-job, replicas: 010}")
                        .web("max_concurrent"))
                .isEqualTo("8");
        assertThat(Stacked.service("extra_hosts: ['v6=[::1]']").web("hosts")).isEqualTo("[\"v6:::1\"]");
        assertThat(Stacked.of("services: {web: {image: a, networks: [host]}}\nnetworks: {host: {external: true}}")
                        .web("network"))
                .contains("aliases = []");
    }

    @Test
    void env_files_see_earlier_ones_and_a_name_alone_unsets() {
        Stacked stack = Stacked.service("env_file: [a.env, b.env]\nenvironment: [A]");
        stack.beside.with("a.env", "A=db").with("b.env", "URL=pg://${A}");

        assertThat(stack.web("env")).isEqualTo("{ URL = \"pg://db\" }");
    }

    @Test
    void an_env_file_does_not_copy_a_sensitive_variable_into_text() {
        Value secret = new Value.Secret(Values.text("hunter2"), new Value.Source("var.password", Entries.NONE));
        Stacked stack = Stacked.service("env_file: a.env").put("environment", Entries.NONE.with("PASS", secret));

        stack.beside.with("a.env", "PASS");
        assertThat(stack.web("env")).contains("PASS").doesNotContain("hunter2");
        stack.beside.with("a.env", "URL=pg://app:${PASS}@db");
        assertThat(diagnostics(stack)).contains("Sensitive variable in a text").doesNotContain("hunter2");
    }

    @Test
    void a_file_without_services_is_refused_unless_it_says_so() {
        assertThat(diagnostics(Stacked.of("version: '3.8'"))).contains("Empty Compose file");
        assertThat(diagnostics(Stacked.of("services: {}"))).isEmpty();
    }

    @Test
    void tabs_separate_tokens_and_stay_in_values() {
        Stacked block = Stacked.service("user:\t&a\t|-\t# comment\n  \ta\tb\nhostname:\tc\td\t");
        assertThat(block.web("user") + block.web("hostname")).isEqualTo("\"\\ta\\tb\"\"c\\td\"");
        assertThat(Stacked.of("{\n\t\"services\": {\n\t\t\"web\": {\"image\": \"a\"}\n\t}\n}")
                        .web("image"))
                .isEqualTo("\"a\"");
        assertThat(diagnostics(Stacked.of("services:\n\tweb: {image: a}"))).contains("Invalid YAML");
    }

    @Test
    void counts_are_limited() {
        assertThat(diagnostics(Stacked.of("x-a: [" + "a,".repeat(250_000) + "]")))
                .contains("at most 250,000 values");
        assertThat(diagnostics(Stacked.of("x-a:\t" + "[".repeat(3_000_000)))).contains("100 levels");
        String chain = IntStream.range(0, 102)
                .mapToObj(index -> "  s%d: {extends: s%d}\n".formatted(index, index + 1))
                .collect(Collectors.joining());
        assertThat(diagnostics(Stacked.of("services:\n" + chain + "  s102: {image: a}")))
                .contains("at most 100 services");
        Stacked includes = Stacked.of("include: [0.yaml]");
        for (int index = 0; index < 40; index++) {
            includes.beside.with(index + ".yaml", "include: [%1$d.yaml, %1$d.yaml]".formatted(index + 1));
        }
        includes.beside.with("40.yaml", "services: {}");
        assertThat(diagnostics(includes)).contains("at most 1,000 Compose files");
        Stacked copies = Stacked.service("env_file: a.env");
        copies.beside.with("a.env", "A=" + "x".repeat(1 << 19) + "\n" + "B=$A\n".repeat(100));
        assertThat(diagnostics(copies)).contains("at most 32 MiB");
    }
}

package io.skep.cli.scenarios.stacks;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.swarm.warning.StackWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stack that is applied without the env files or the shell variables with which it was deployed. */
@Tag("long")
class LostValuesTest extends FleetFixture {
    private static final int REFUSED = 8;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "environment: { URL: 'http://${HOST}/' }",
                "environment: ['URL=${HOST:-localhost}']",
                "environment: [HOST]",
                "command: [serve, '${HOST}']",
                "env_file: [web.env]",
                "env_file: [{ path: .env, required: false }]"
            })
    void a_clone_without_the_env_file_is_refused(String keys) throws IOException {
        write("web.env", "URL=${HOST:-localhost}\n");
        write(".env", "HOST=db.internal\n");
        deploy("", keys);
        Files.delete(directory.resolve(".env"));

        String refusal = unwrappedOutput(REFUSED, "apply", "-auto-approve");

        ExpectedWarnings.assertRaised(StackWarnings.DEPLOYED_VALUE_LOST, refusal);
        assertThat(refusal).contains("Copy .env");
        succeed("apply", "-auto-approve", "-accept=deployed-value-lost");
        editService(keys + ", user: www");
        apply();
    }

    @Test
    void so_is_an_adapted_stack_without_its_shell_variable() throws IOException {
        skep = skep.with(Map.of("MODE", "production"));
        deploy("adapt { version = 2 }", "environment: { MODE: '${MODE:-test}' }");
        skep = skep.with(Map.of());

        assertThat(unwrappedOutput(REFUSED, "plan")).contains("deployed value of MODE");
    }

    @Test
    void a_value_that_the_state_has_no_note_of_is_kept_too() throws IOException {
        deploy("", "environment: { URL: 'http://db.internal/' }");

        editService("environment: { URL: 'http://${HOST}/' }");

        assertThat(unwrappedOutput(REFUSED, "plan")).contains("deployed value of URL");
    }

    @Test
    void variables_that_never_had_a_value_refuse_no_release() throws IOException {
        deploy("", "environment: { A: '${OPTION}', B: '${LEVEL:-info}', C: gone }");

        editService("environment: { A: '${OPTION}', B: '${LEVEL:-warn}' }");

        assertThat(apply()).doesNotContain("outside_values");
    }

    @Test
    void a_variable_can_be_removed_cleared_or_left_to_its_default() throws IOException {
        write(".env", "A=1\nB=2\nC=3\n");
        deploy("", "environment: { A: '${A}', B: '${B}', C: '${C:-4}' }");

        write(".env", "B=\n");
        editService("environment: { B: '${B}', C: '${C:-4}' }");

        apply();
    }

    @Test
    void a_file_that_only_repeats_the_defaults_is_not_needed() throws IOException {
        write(".env", "LEVEL=info\n");
        deploy("", "environment: { LEVEL: '${LEVEL:-info}' }");
        Files.delete(directory.resolve(".env"));

        assertNoChanges();
        editService("environment: { LEVEL: '${LEVEL:-info}' }, user: www");
        apply();
    }

    private void deploy(String settings, String keys) throws IOException {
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
        editService(keys);
        assertThat(apply()).doesNotContain("outside_values");
    }

    private String apply() {
        return unwrappedOutput(0, "apply", "-auto-approve");
    }

    private void editService(String keys) throws IOException {
        write("compose.yaml", "services: { web: { image: 'web:1', " + keys + " } }");
    }
}

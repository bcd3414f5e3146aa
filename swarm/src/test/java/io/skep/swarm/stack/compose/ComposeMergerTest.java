package io.skep.swarm.stack.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourceFile;
import io.skep.swarm.stack.compose.yaml.ComposeYamlReader;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Items;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.stack.compose.yaml.YamlNode.Scalar;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the rules of https://github.com/compose-spec/compose-spec/blob/main/13-merge.md. */
class ComposeMergerTest {

    private static Mapping parseWebService(String text) {
        String yaml = "services:\n  web:\n    " + text.strip().replace("\n", "\n    ") + "\n";
        return ComposeYamlReader.read(new SourceFile("a.yaml", yaml), new Diagnostics())
                .orElseThrow();
    }

    private static String merged(String earlier, String later) {
        return render(
                ComposeMerger.resolveTags(ComposeMerger.merge(parseWebService(earlier), parseWebService(later), ""))
                        .mapping("services")
                        .mapping("web"));
    }

    private static String render(YamlNode value) {
        return switch (value) {
            case Mapping mapping ->
                mapping.entries().entrySet().stream()
                        .map(each ->
                                each.getKey() + ": " + render(each.getValue().value()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case Items list ->
                list.items().stream().map(ComposeMergerTest::render).collect(Collectors.joining(", ", "[", "]"));
            case Scalar scalar -> scalar.text();
        };
    }

    @Test
    void mappings_are_merged_key_by_key_and_scalars_replaced() {
        assertThat(merged("image: a\ndeploy: { replicas: 1, mode: global }", "image: b\ndeploy: { replicas: 2 }"))
                .isEqualTo("{image: b, deploy: {replicas: 2, mode: global}}");
    }

    @Test
    void concatenates_lists() {
        assertThat(merged("dns: [1.1.1.1]\nenv_file: a.env", "dns: [8.8.8.8, 1.1.1.1]\nenv_file: [b.env]"))
                .isEqualTo("{dns: [1.1.1.1, 8.8.8.8], env_file: [a.env, b.env]}");
    }

    @Test
    void replaces_commands_and_healthcheck_tests() {
        assertThat(merged(
                        "command: [a, b]\nentrypoint: [c]\nhealthcheck: { test: [CMD, a], retries: 1 }",
                        "command: [x]\nentrypoint: y\nhealthcheck: { test: [CMD, b] }"))
                .isEqualTo("{command: [x], entrypoint: y, healthcheck: {test: [CMD, b], retries: 1}}");
    }

    @Test
    void merges_name_value_lists_as_mappings() {
        assertThat(merged("environment: [A=1, B]\nlabels: { a: 1 }", "environment: { B: 2, C: 3 }\nlabels: [a=2]"))
                .isEqualTo("{environment: {A: 1, B: 2, C: 3}, labels: {a: 2}}");
    }

    @Test
    void short_and_long_forms_of_a_key_are_merged() {
        assertThat(merged("depends_on: [db]", "depends_on: { job: { condition: service_healthy } }"))
                .isEqualTo("{depends_on: {db: {condition: service_started}, job: {condition: service_healthy}}}");
        assertThat(merged("models: [a]", "models: { b: { model_var: B } }"))
                .isEqualTo("{models: {a: {}, b: {model_var: B}}}");
        assertThat(merged("gpus: all", "gpus: [{ count: 1 }]")).isEqualTo("{gpus: [{count: 1}]}");
        assertThat(merged(
                        "build: { ssh: [a=b], additional_contexts: [c=d], extra_hosts: [e=f] }",
                        "build: { ssh: { g: h }, additional_contexts: { i: j }, extra_hosts: { k: l } }"))
                .isEqualTo("{build: {ssh: {a: b, g: h}, additional_contexts: {c: d, i: j}, extra_hosts: [e:f, k:l]}}");
    }

    @Test
    void networks_are_merged_by_their_names() {
        assertThat(merged("networks: [a, b]", "networks: { b: { aliases: [x] }, c: }"))
                .isEqualTo("{networks: {a: , b: {aliases: [x]}, c: }}");
    }

    @Test
    void keeps_the_later_mount_port_or_file_with_the_same_target() {
        assertThat(merged("volumes: [\"a:/x\", \"b:/y\"]", "volumes: [\"c:/x:ro\", \"d:/z\"]"))
                .isEqualTo("{volumes: [c:/x:ro, b:/y, d:/z]}");
        assertThat(merged("ports: [\"80:80\"]", "ports: [\"80:80\", \"81:81\"]"))
                .isEqualTo("{ports: [80:80, 81:81]}");
        assertThat(merged("secrets: [a, { source: b, target: t }]", "secrets: [{ source: c, target: t }]"))
                .isEqualTo("{secrets: [a, {source: c, target: t}]}");
    }

    @Test
    void drops_logging_options_when_the_driver_changes() {
        assertThat(merged("logging: { driver: a, options: { x: 1 } }", "logging: { driver: b, options: { y: 2 } }"))
                .isEqualTo("{logging: {driver: b, options: {y: 2}}}");
        assertThat(merged("logging: { driver: a, options: { x: 1 } }", "logging: { options: { y: 2 } }"))
                .isEqualTo("{logging: {driver: a, options: {x: 1, y: 2}}}");
    }

    @Test
    void reset_removes_a_value_and_override_replaces_it() {
        assertThat(merged(
                        "ports: [\"80:80\"]\nenvironment: { A: 1, B: 2 }\nbuild: .",
                        "ports: !override [\"81:81\"]\nenvironment: { A: !reset null }\nbuild: !reset {}"))
                .isEqualTo("{ports: [81:81], environment: {B: 2}}");
    }
}

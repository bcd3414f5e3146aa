package io.skep.swarm.stack.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.stack.StackFixture;
import io.skep.swarm.stack.compose.ComposeSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that no key in the Compose schema is silently dropped. */
class ServiceKeysTest {

    /** Examples of nested keys. Each key under test is in angle brackets, in a context where it has an effect. */
    private static final String NESTED_KEY_EXAMPLES = """
            service.deploy | deploy: { <mode: global,> }
            service.deploy | deploy: { <endpoint_mode: dnsrr,> <replicas: 3,> <labels: { a: b },> }
            service.deploy.placement | deploy: { placement: { <constraints: [node.role == manager],> <max_replicas_per_node: 2,> } }
            service.deploy.placement.preferences | deploy: { placement: { preferences: [{ <spread: node.labels.zone,> }] } }
            service.deploy.resources.limits | deploy: { resources: { limits: { <cpus: 0.5,> <memory: 64M,> <pids: 9,> } } }
            service.deploy.resources.reservations | deploy: { resources: { reservations: { <cpus: 0.5,> <memory: 64M,> <devices: [{ capabilities: [gpu] }],> } } }
            service.deploy.resources.reservations.generic_resources.discrete_resource_spec | deploy: { resources: { reservations: { generic_resources: [{ discrete_resource_spec: { <kind: gpu,> <value: 2,> } }] } } }
            service.deploy.restart_policy | deploy: { restart_policy: { <condition: none,> <delay: 7s,> <max_attempts: 2,> <window: 7s,> } }
            service.deploy.update_config | deploy: { update_config: { <parallelism: 2,> <delay: 7s,> <failure_action: rollback,> <monitor: 7s,> <max_failure_ratio: 0.1,> <order: start-first,> } }
            service.deploy.rollback_config | deploy: { rollback_config: { <parallelism: 2,> <delay: 7s,> <failure_action: continue,> <monitor: 7s,> <max_failure_ratio: 0.1,> <order: start-first,> } }
            service.configs | configs: [{ <source: one,> <target: /a,> <uid: '1',> <gid: '2',> <mode: 0400,> }]
            service.secrets | secrets: [{ <source: one,> <target: a,> <uid: '1',> <gid: '2',> <mode: 0400,> }]
            service.credential_spec | credential_spec: { <config: one,> <file: a.json,> <registry: a,> }
            service.depends_on | depends_on: { db: { condition: service_healthy, <required: false,> <restart: true,> } }
            service.depends_on | depends_on: { web: { <condition: service_completed_successfully,> } }
            service.env_file | env_file: [{ <path: a.env,> <format: raw,> }]
            service.env_file | env_file: [{ path: none.env, <required: false,> }]
            service.healthcheck | healthcheck: { <test: curl x,> <interval: 7s,> <timeout: 7s,> <retries: 2,> <start_period: 7s,> <start_interval: 7s,> }
            service.healthcheck | healthcheck: { test: curl x, <disable: true,> }
            service.logging | logging: { <driver: syslog,> <options: { tag: a },> }
            service.networks | networks: { front: { <aliases: [www],> <driver_opts: { a: b },> <gw_priority: 1,> <interface_name: eth7,> <priority: 2,> } }
            service.networks | networks: { front: { <ipv4_address: 10.0.0.5,> <ipv6_address: 'fd00::5',> <link_local_ips: [169.254.8.8],> <mac_address: '02:42:ac:11:65:43',> } }
            service.ports | ports: [{ <target: 80,> <published: 8080,> <mode: host,> <protocol: udp,> <name: web,> <host_ip: 127.0.0.1,> <app_protocol: http,> }]
            service.ulimits | ulimits: { nofile: { <soft: 1,> <hard: 2,> } }
            service.volumes | volumes: [{ <type: bind,> <source: /a,> <target: /b,> <read_only: true,> <consistency: cached,> <image: { subpath: c },> }]
            service.volumes.bind | volumes: [{ type: bind, source: /a, target: /b, bind: { <propagation: rslave,> <create_host_path: true,> <recursive: disabled,> <selinux: z,> } }]
            service.volumes.volume | volumes: [{ type: volume, source: data, target: /b, volume: { <labels: { a: b },> <nocopy: true,> <subpath: c,> } }]
            service.volumes.tmpfs | volumes: [{ type: tmpfs, target: /b, tmpfs: { <size: 1k,> <mode: 0o1777,> } }]
            network | <attachable: true,> <driver_opts: { a: b },> <enable_ipv4: false,> <internal: true,> <labels: { a: b },> <name: other,>
            network | <driver: macvlan,>
            network | <enable_ipv6: true,> ipam: { config: [{ subnet: 'fd00::/64' }] }
            network.external | external: { <name: other,> }
            network.ipam | ipam: { <driver: own,> <options: { a: b },> }
            network.ipam.config | ipam: { config: [{ <subnet: 10.7.0.0/24,> <gateway: 10.7.0.5,> <ip_range: 10.7.0.128/25,> <aux_addresses: { a: 10.7.0.9 },> }] }
            volume | <driver: nfs,> <driver_opts: { a: b },> <labels: { a: b },> <name: other,>
            volume.external | external: { <name: other,> }
            secret | <file: a.txt,> <labels: { a: b },> <name: other,> <template_driver: golang,>
            secret | <environment: A,>
            secret | <driver: vault,> <driver_opts: { a: b },>
            secret.external | external: { <name: other,> }
            config | <content: a,> <labels: { a: b },> <name: other,> <template_driver: golang,>
            config | <environment: A,>
            config | <file: a.txt,>
            config.external | external: { <name: other,> }
            """;

    /** The service keys that are converted, fully or in part. */
    private static final Set<String> CONVERTED = Set.of(
            "cap_add",
            "cap_drop",
            "command",
            "configs",
            "cpus",
            "credential_spec",
            "depends_on",
            "deploy",
            "dns",
            "dns_opt",
            "dns_search",
            "entrypoint",
            "env_file",
            "environment",
            "extra_hosts",
            "group_add",
            "healthcheck",
            "hostname",
            "image",
            "init",
            "isolation",
            "label_file",
            "labels",
            "logging",
            "mem_limit",
            "mem_reservation",
            "networks",
            "oom_score_adj",
            "pids_limit",
            "platform",
            "ports",
            "profiles",
            "read_only",
            "scale",
            "secrets",
            "security_opt",
            "shm_size",
            "stdin_open",
            "stop_grace_period",
            "stop_signal",
            "sysctls",
            "tmpfs",
            "tty",
            "ulimits",
            "user",
            "volumes",
            "working_dir");

    /**
     * The service keys that are ignored silently, because they change nothing in a swarm. If the stack relies on a name from
     * one of them, {@link ContainerNames} reports that.
     */
    private static final Set<String> IGNORED = Set.of("attach", "container_name", "develop", "expose", "links");

    /** The nested keys that change nothing in a swarm. A plan checks the sources of bind mounts in any case. */
    private static final Set<String> HARMLESS = Set.of(
            "service.ports.app_protocol",
            "service.ports.name",
            "service.volumes.bind.create_host_path",
            "service.volumes.consistency");

    private static final Pattern KEY = Pattern.compile("<(\\w+):[^>]*>");

    /** A nested key's path, with two files that differ only in that key. */
    record NestedKey(String path, String with, String without) {
        @Override
        public String toString() {
            return path;
        }
    }

    static List<NestedKey> nested() {
        List<NestedKey> nested = new ArrayList<>();
        for (String line : NESTED_KEY_EXAMPLES.lines().toList()) {
            int bar = line.indexOf('|');
            String path = line.substring(0, bar).strip();
            Matcher key = KEY.matcher(line);
            while (key.find()) {
                // Replace the key with spaces, so that all other keys keep their locations.
                String without =
                        line.substring(0, key.start()) + " ".repeat(key.group().length()) + line.substring(key.end());
                nested.add(new NestedKey(
                        path + "." + key.group(1),
                        file(path, line.substring(bar + 1)),
                        file(path, without.substring(bar + 1))));
            }
        }
        return nested;
    }

    private static String file(String path, String marked) {
        String text = marked.replaceAll("[<>]", " ");
        String kind = path.split("\\.", -1)[0];
        if (kind.equals("service")) {
            return "services:\n  web:\n    image: nginx\n   " + text + "\nnetworks: { front: }\nvolumes: { data: }\n"
                    + "secrets: { one: { file: a.txt } }\nconfigs: { one: { file: a.txt } }\n";
        }
        String used = kind.equals("volume") ? "\"one:/one\"" : "one";
        return "services: { web: { image: nginx, " + kind + "s: [" + used + "] } }\n" + kind + "s: { one: { " + text
                + " } }\n";
    }

    @ParameterizedTest
    @MethodSource("nested")
    void every_nested_key_is_converted_or_reported(NestedKey key) {
        StackFixture with = stackOf(key.with());
        StackFixture without = stackOf(key.without());
        Map<String, Entries> specs = specs(with);

        assertThat(with.diagnostics().hasErrors())
                .as(with.messages().toString())
                .isFalse();
        assertThat(specs.equals(specs(without)) && with.messages().equals(without.messages()))
                .as("whether the key has no effect")
                .isEqualTo(HARMLESS.contains(key.path()));
    }

    private static StackFixture stackOf(String compose) {
        StackFixture stack = StackFixture.of(compose);
        stack.files.withFile("a.txt", "a").withFile("a.env", "A=\"1\"\n").withVariable("A", "a");
        return stack;
    }

    private static Map<String, Entries> specs(StackFixture stack) {
        Map<String, Entries> specs = new TreeMap<>();
        stack.resources().forEach(each -> specs.put(each.address().toString(), each.spec()));
        return specs;
    }

    @Test
    void every_service_key_in_the_schema_is_converted_or_reported() throws IOException {
        TreeSet<String> schemaKeys = new TreeSet<>();
        schema().at("/definitions/service/properties").propertyNames().forEach(schemaKeys::add);
        schemaKeys.remove("extends"); // resolved before conversion

        Set<String> classified = new TreeSet<>(ServiceKeys.UNSUPPORTED.keySet());
        classified.addAll(ServiceKeys.UNSUPPORTED_VALUES.keySet());
        classified.add("volumes_from");
        classified.addAll(CONVERTED);
        classified.addAll(IGNORED);

        assertThat(classified).containsExactlyElementsOf(schemaKeys);
    }

    @ParameterizedTest
    @ValueSource(strings = {"compose-adapt.md", "compose-without-adapt.md"})
    void the_tables_of_differences_have_every_key_of_the_schema(String dialect) throws IOException {
        Set<String> schemaKeys = new TreeSet<>(schema().path("properties").propertyNames());
        schemaKeys.addAll(schema().at("/definitions/service/properties").propertyNames());

        Set<String> listed = new TreeSet<>(keysInTableOf("compose.md"));
        listed.addAll(keysInTableOf(dialect));

        assertThat(listed).containsAll(schemaKeys);
    }

    private static List<String> keysInTableOf(String page) throws IOException {
        Pattern quotedKey = Pattern.compile("`([a-z_]+)`");
        return Files.readAllLines(Path.of(System.getProperty("skep.home"), "docs/reference", page)).stream()
                .dropWhile(line -> !line.startsWith("| Key | In a swarm |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row ->
                        quotedKey.matcher(row.substring(0, row.indexOf('|', 1))).results())
                .map(key -> key.group(1))
                .toList();
    }

    @Test
    void the_examples_cover_every_nested_key() throws IOException {
        JsonNode schema = schema();
        TreeSet<String> schemaKeys = new TreeSet<>();
        for (String key : CONVERTED) {
            String path = "service." + key;
            schemaKeys.addAll(leafPaths(schema, schema.at("/definitions/service/properties/" + key), path));
            schemaKeys.remove(path);
        }
        for (String kind : List.of("network", "volume", "secret", "config")) {
            schemaKeys.addAll(leafPaths(schema, schema.at("/definitions/" + kind), kind));
        }
        List<String> covered = nested().stream().map(NestedKey::path).toList();

        assertThat(schemaKeys).allMatch(key -> covered.stream().anyMatch(each -> (key + ".").startsWith(each + ".")));
        assertThat(covered).allMatch(each -> schemaKeys.stream().anyMatch(key -> (key + ".").startsWith(each + ".")));
    }

    private static JsonNode schema() throws IOException {
        try (InputStream schema = ComposeSchema.class.getResourceAsStream("compose-spec.json")) {
            return JsonMapper.shared().readTree(Objects.requireNonNull(schema));
        }
    }

    /** Returns the paths of the leaf keys below a key, or the key's own path if it has no children. */
    private static Set<String> leafPaths(JsonNode schema, JsonNode key, String path) {
        TreeSet<String> paths = new TreeSet<>();
        for (JsonNode form : forms(schema, key)) {
            form.path("properties")
                    .properties()
                    .forEach(each -> paths.addAll(leafPaths(schema, each.getValue(), path + "." + each.getKey())));
        }
        return paths.isEmpty() ? Set.of(path) : paths;
    }

    /** Returns every schema that applies to a key: references, alternatives, list items and map values. */
    private static List<JsonNode> forms(JsonNode schema, JsonNode key) {
        List<JsonNode> forms = new ArrayList<>(List.of(key));
        for (int index = 0; index < forms.size(); index++) {
            JsonNode form = forms.get(index);
            for (String keyword : List.of("oneOf", "anyOf", "patternProperties")) {
                form.path(keyword).forEach(forms::add);
            }
            if (form.has("items")) {
                forms.add(form.path("items"));
            }
            if (form.has("$ref")) {
                forms.add(schema.at(form.path("$ref").asString("").substring(1)));
            }
        }
        return forms;
    }
}

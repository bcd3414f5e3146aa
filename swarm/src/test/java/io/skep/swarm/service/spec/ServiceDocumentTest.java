package io.skep.swarm.service.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.secret.ContentKind;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class ServiceDocumentTest {

    private static final Address REDIS = Address.of("service", "redis");

    private static final Entries REDIS_SPEC = Entries.NONE
            .with("image", Values.text("redis:3.0.7"))
            .with("args", Values.texts(List.of("--port", "7000")))
            .with("command", Values.texts(List.of()))
            .with("secret", Values.texts(List.of()))
            .with("config", Values.texts(List.of()))
            .with("env", Values.textEntries(Map.of("B", "2=2", "A", "1")))
            .with("mode", Values.text("replicated"))
            .with("replicas", Values.number(4))
            .with("constraints", Values.texts(List.of("node.role==worker")))
            .with("networks", Values.texts(List.of("showcase")))
            .with("endpoint_mode", Values.text("dnsrr"))
            .with("labels", Values.textEntries(Map.of("tier", "db")))
            .with("container_labels", Entries.NONE)
            .with("tty", Values.bool(false))
            .with("update", update())
            .with(
                    "restart",
                    Entries.NONE
                            .with("condition", Values.text("on-failure"))
                            .with("delay", Values.text("2s"))
                            .with("max_attempts", Values.number(3)))
            .with(
                    "health",
                    Entries.NONE
                            .with("command", Values.texts(List.of("redis-cli", "ping")))
                            .with("interval", Values.text("1m30s")))
            .with(
                    "resources",
                    Entries.NONE.with(
                            "limits",
                            Entries.NONE
                                    .with("cpus", new Value.Numeric(new BigDecimal("0.5")))
                                    .with("memory", Values.number(67_108_864))))
            .with("port", new Items(List.of(port(80, 8080, "host"))))
            .with(
                    "mount",
                    new Items(List.of(Entries.NONE
                            .with("type", Values.text("volume"))
                            .with("source", Values.text("data"))
                            .with("target", Values.text("/data"))
                            .with("read_only", Values.bool(false)))))
            .with(
                    "log",
                    Entries.NONE
                            .with("driver", Values.text("json-file"))
                            .with("options", Values.textEntries(Map.of("max-size", "1m"))))
            .with("network", new Items(List.of()))
            .with("wait", Values.text("5m"));

    @Test
    void writes_the_full_document_for_a_new_service() {
        assertThat(EngineJson.write(patch(EngineJson.object(), REDIS_SPEC))).isEqualTo("""
                        {"Name":"redis","Labels":{"io.skep.topology":"shop","io.skep.lineage":"3f0c6f3e-0000-4000-8000-000000000001",\
                        "io.skep.address":"service.redis","tier":"db"},\
                        "TaskTemplate":{"ContainerSpec":{"Image":"redis:3.0.7","Env":["A=1","B=2=2"],\
                        "Mounts":[{"Type":"volume","Source":"data","Target":"/data"}],\
                        "Healthcheck":{"Test":["CMD","redis-cli","ping"],"Interval":90000000000},"Args":["--port","7000"]},\
                        "RestartPolicy":{"Condition":"on-failure","Delay":2000000000,"MaxAttempts":3},\
                        "LogDriver":{"Name":"json-file","Options":{"max-size":"1m"}},\
                        "Networks":[{"Target":"net1"}],\
                        "Placement":{"Constraints":["node.role==worker"]},\
                        "Resources":{"Limits":{"NanoCPUs":500000000,"MemoryBytes":67108864}}},\
                        "Mode":{"Replicated":{"Replicas":4}},\
                        "UpdateConfig":{"Parallelism":1,"FailureAction":"rollback","Delay":10000000000,"Monitor":5000000000,\
                        "Order":"stop-first","MaxFailureRatio":0.1},\
                        "EndpointSpec":{"Mode":"dnsrr","Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,"PublishMode":"host"}]}}\
                        """);
    }

    @Test
    void round_trips_a_spec() {
        assertThat(read(patch(EngineJson.object(), REDIS_SPEC), REDIS_SPEC)).isEqualTo(REDIS_SPEC);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ title }} - links",
                "a{{b",
                "{{}}",
                "{{ .Title }}",
                "{{{x}}}",
                "{{ $labels.job }}",
                "{{end}}",
                "{{ index }}",
                "{{.Node.Hostname}} {{ user }}",
                "{{if .Task.Slot}}",
                "{{\"a\":1}}",
                "{{.Node.Name}}"
            })
    void a_value_that_is_no_template_is_escaped_and_read_back(String text) {
        Entries spec =
                REDIS_SPEC.with("env", Values.textEntries(Map.of("A", text))).with("hostname", Values.text(text));
        String escaped = text.replace("{{", "{{\"{{\"|print}}");

        ObjectNode document = patch(patch(EngineJson.object(), spec), spec);

        assertThat(document.at("/TaskTemplate/ContainerSpec/Env/0").asString()).isEqualTo("A=" + escaped);
        assertThat(document.at("/TaskTemplate/ContainerSpec/Hostname").asString())
                .isEqualTo(escaped);
        assertThat(read(document, spec)).isEqualTo(spec);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{.Node.Hostname}}-{{ .Task.Slot }}",
                "{{index .Service.Labels \"a.b\"}}",
                "{{\"{{\"}} x }}",
                "{{- if eq .Task.Slot \"1\" -}}a{{else}}b{{end}}",
                "{{with .Node}}{{.ID}}{{end}}",
                "{{/* note */}}",
                "a}}",
                "{{range $k, $v := .Service.Labels}}{{$k}}{{end}}",
                "{{.Task.ID | printf `%.5s`}}"
            })
    void a_template_is_left_for_the_swarm(String text) {
        Entries spec = REDIS_SPEC.with("env", Values.textEntries(Map.of("A", text)));

        ObjectNode document = patch(EngineJson.object(), spec);

        assertThat(document.at("/TaskTemplate/ContainerSpec/Env/0").asString()).isEqualTo("A=" + text);
        assertThat(read(document, spec)).isEqualTo(spec);
    }

    @Test
    void writing_again_changes_nothing() {
        ObjectNode once = patch(EngineJson.object(), REDIS_SPEC);
        assertThat(EngineJson.write(patch(once.deepCopy(), REDIS_SPEC))).isEqualTo(EngineJson.write(once));
    }

    @Test
    void an_update_preserves_fields_set_by_the_engine_and_other_tools() {
        ObjectNode current = patch(EngineJson.object(), REDIS_SPEC);
        ObjectNode container = (ObjectNode) current.path("TaskTemplate").path("ContainerSpec");
        container.put("Image", "redis:3.0.7@sha256:aa").put("Isolation", "default");
        ((ObjectNode) current.path("TaskTemplate").path("Networks").path(0))
                .putArray("Aliases")
                .add("cache");
        ((ObjectNode) current.path("TaskTemplate")).put("ForceUpdate", 3).put("Runtime", "container");

        ObjectNode after = patch(current.deepCopy(), REDIS_SPEC.with("replicas", Values.number(2)));

        ObjectNode expected = current.deepCopy();
        expected.set("Mode", EngineJson.parse("{\"Replicated\":{\"Replicas\":2}}"));
        assertThat(EngineJson.write(after)).isEqualTo(EngineJson.write(expected));
        assertThat(read(after, REDIS_SPEC).get("image")).isEqualTo(Values.text("redis:3.0.7"));
    }

    @Test
    void removes_lists_that_become_empty() {
        Entries emptied = REDIS_SPEC
                .with("args", Values.texts(List.of()))
                .with("env", Entries.NONE)
                .with("port", new Items(List.of()))
                .with("mount", new Items(List.of()))
                .with("constraints", Values.texts(List.of()));
        String document = EngineJson.write(patch(patch(EngineJson.object(), REDIS_SPEC), emptied));
        assertThat(document).doesNotContain("Args", "Env", "Ports", "Mounts", "node.role");
    }

    @Test
    void a_global_service_has_no_replicas() {
        Entries global = ServiceDocument.normalize(REDIS_SPEC.with("mode", Values.text("global")));
        assertThat(global.entries()).doesNotContainKey("replicas");
        assertThat(EngineJson.write(patch(EngineJson.object(), global))).contains("\"Mode\":{\"Global\":{}}");
    }

    @Test
    void sorts_ports_and_always_manages_mounts() {
        Entries normalized = ServiceDocument.normalize(
                Entries.NONE.with("port", new Items(List.of(port(443, 8443, "host"), port(80, 8080, "host")))));
        assertThat(Values.itemsOf(normalized, "port")).containsExactly(port(80, 8080, "host"), port(443, 8443, "host"));
        assertThat(normalized.entries()).containsKey("mount");
    }

    @Test
    void reads_a_secret_variable_as_a_secret() {
        Value.Source source = new Value.Source("var.password", Entries.NONE);
        Entries secret =
                REDIS_SPEC.with("env", Entries.NONE.with("PASSWORD", new Value.Secret(Values.text("hunter2"), source)));
        Entries observed = read(patch(EngineJson.object(), secret), secret);
        assertThat(observed).isEqualTo(secret);
        assertThat(observed.toString()).doesNotContain("hunter2");

        Entries masked = REDIS_SPEC.with("env", Entries.NONE.with("PASSWORD", new Value.Masked("digest", source)));
        assertThat(read(patch(EngineJson.object(), secret), masked).toString()).doesNotContain("hunter2");
    }

    @Test
    void keeps_the_spelling_of_a_duration() {
        Entries spelled = REDIS_SPEC.with("update", update().with("delay", Values.text("600s")));
        Entries observed = read(patch(EngineJson.object(), spelled), spelled);
        assertThat(Values.entriesOf(observed, "update").get("delay")).isEqualTo(Values.text("600s"));
    }

    @Test
    void mounts_secrets_and_configs_as_files_and_reads_them_by_reference() {
        Entries desired = ServiceDocument.normalize(REDIS_SPEC
                .with(
                        "secret",
                        blocks(Entries.NONE.with("source", Values.text("db")).with("mode", Values.text("400"))))
                .with(
                        "config",
                        blocks(Entries.NONE
                                .with("source", Values.text("page"))
                                .with("target", Values.text("/index.html"))
                                .with("uid", Values.text("33")))));
        ServiceReferences references = new ServiceReferences(
                Map.of("showcase", "net1"),
                Map.of(
                        ContentKind.SECRET,
                        Map.of("db", outputs("s1", "db-0a")),
                        ContentKind.CONFIG,
                        Map.of("page", outputs("c1", "page-0b"))));

        ObjectNode document = ServiceDocument.patch(EngineJson.object(), REDIS, desired, references, Fleet.OWNERSHIP);

        JsonNode container = document.path("TaskTemplate").path("ContainerSpec");
        assertThat(EngineJson.write(container.path("Secrets")))
                .isEqualTo(
                        "[{\"File\":{\"Name\":\"db\",\"UID\":\"0\",\"GID\":\"0\",\"Mode\":256},\"SecretID\":\"s1\",\"SecretName\":\"db-0a\"}]");
        assertThat(EngineJson.write(container.path("Configs")))
                .isEqualTo(
                        "[{\"File\":{\"Name\":\"/index.html\",\"UID\":\"33\",\"GID\":\"0\",\"Mode\":292},\"ConfigID\":\"c1\",\"ConfigName\":\"page-0b\"}]");
        ObjectNode service = EngineJson.object();
        service.set("Spec", EngineJson.parse(EngineJson.write(document)));
        Entries observed =
                ServiceDocument.read(service, desired, Map.of("net1", "showcase"), Map.of("s1", "db", "c1", "page"));
        assertThat(observed.get("secret"))
                .isEqualTo(blocks(Entries.NONE
                        .with("source", Values.text("db"))
                        .with("target", Values.text("db"))
                        .with("uid", Values.text("0"))
                        .with("gid", Values.text("0"))
                        .with("mode", Values.text("0400"))));
        Entries moved = ServiceDocument.read(service, desired, Map.of(), Map.of());
        assertThat(((Entries) Values.itemsOf(moved, "secret").getFirst()).get("source"))
                .isEqualTo(Values.text("db-0a"));
    }

    @Test
    void scaling_leaves_the_order_of_another_tools_lists_so_that_no_task_is_replaced() {
        Entries spec = REDIS_SPEC
                .with("env", Values.textEntries(Map.of("A", "1", "B", "2", "BARE", "")))
                .with("constraints", Values.texts(List.of("node.labels.a==1", "node.role==worker")));
        ObjectNode live = patch(EngineJson.object(), spec);
        live.withArray("/TaskTemplate/ContainerSpec/Env")
                .removeAll()
                .add("BARE")
                .add("B=2")
                .add("A=1");
        live.withArray("/TaskTemplate/Placement/Constraints")
                .removeAll()
                .add("node.role==worker")
                .add("node.labels.a==1");

        ObjectNode scaled = patch(live.deepCopy(), spec.with("replicas", Values.number(9)));

        assertThat(EngineJson.write(scaled.path("TaskTemplate")))
                .isEqualTo(EngineJson.write(live.path("TaskTemplate")));
        assertThat(scaled.at("/Mode/Replicated/Replicas").asInt()).isEqualTo(9);
    }

    private static Value blocks(Entries block) {
        return new Value.Items(List.of(block));
    }

    private static Entries outputs(String id, String name) {
        return Entries.NONE.with(ContentKind.ID, Values.text(id)).with("name", Values.text(name));
    }

    private static ObjectNode patch(ObjectNode current, Entries spec) {
        return ServiceDocument.patch(
                current, REDIS, spec, new ServiceReferences(Map.of("showcase", "net1"), Map.of()), Fleet.OWNERSHIP);
    }

    /**
     * Reads a document after serializing and parsing it, so that its numbers have the same types as in an engine's
     * response.
     */
    private static Entries read(ObjectNode document, Entries reference) {
        ObjectNode service = EngineJson.object();
        service.set("Spec", EngineJson.parse(EngineJson.write(document)));
        return ServiceDocument.read(service, reference, Map.of("net1", "showcase"), Map.of());
    }

    private static Entries update() {
        return Entries.NONE
                .with("parallelism", Values.number(1))
                .with("delay", Values.text("10s"))
                .with("failure_action", Values.text("rollback"))
                .with("monitor", Values.text("5s"))
                .with("max_failure_ratio", new Value.Numeric(new BigDecimal("0.1")))
                .with("order", Values.text("stop-first"));
    }

    private static Entries port(long target, long published, String mode) {
        return Entries.NONE
                .with("target", Values.number(target))
                .with("published", Values.number(published))
                .with("protocol", Values.text("tcp"))
                .with("mode", Values.text(mode));
    }

    @Test
    void omits_a_rollouts_periods_of_zero_as_the_engine_does() {
        Entries atOnce = update().with("delay", Values.text("0s")).with("monitor", Values.text("0s"));

        ObjectNode document = patch(patch(EngineJson.object(), REDIS_SPEC), REDIS_SPEC.with("update", atOnce));

        assertThat(document.path("UpdateConfig").propertyNames())
                .containsExactlyInAnyOrder("Parallelism", "FailureAction", "Order", "MaxFailureRatio");
    }

    @Test
    void removes_fields_deleted_from_the_spec() {
        ObjectNode current = patch(EngineJson.object(), REDIS_SPEC.with("user", Values.text("redis")));
        Entries removed = RemovedFields.of(List.of(
                removal("user"),
                removal("update.delay"),
                removal("health.interval"),
                removal("labels[\"tier\"]"),
                removal("wait")));
        Entries health = Entries.NONE.with("command", Values.texts(List.of("redis-cli", "ping")));
        Entries spec =
                REDIS_SPEC.with("update", Value.NOTHING).with("health", health).with("labels", Entries.NONE);
        RemovedFields.removeFrom(current, removed, spec);
        String after = EngineJson.write(patch(current, spec));
        assertThat(after)
                .doesNotContain("\"User\"", "UpdateConfig", "Interval", "tier")
                .contains("\"Healthcheck\":{\"Test\":[\"CMD\",\"redis-cli\",\"ping\"]}", "RestartPolicy");
    }

    @Test
    void every_field_that_a_block_writes_is_removed_although_the_block_stays() {
        ObjectNode current = patch(EngineJson.object(), REDIS_SPEC);
        List<String> blocks = List.of("health", "restart", "log", "update", "rollback");

        RemovedFields.removeFrom(
                current,
                RemovedFields.of(
                        blocks.stream().map(ServiceDocumentTest::removal).toList()),
                REDIS_SPEC);

        assertThat(blocks)
                .allMatch(block ->
                        current.at(ServiceSchema.pointerOf(block).orElseThrow()).isEmpty());
    }

    private static Difference removal(String path) {
        return new Difference(path, Values.text("was"), Value.NOTHING, false);
    }
}

package io.skep.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.core.model.Step;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import io.skep.swarm.cluster.SwarmBlock;
import io.skep.swarm.cluster.SwarmOfNodes;
import io.skep.swarm.image.build.BuilderSetup;
import io.skep.swarm.manager.Cluster;
import io.skep.swarm.node.NodeType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SwarmTypesTest {

    @Test
    void every_step_type_has_a_unique_name_for_saved_plans() {
        List<String> names = SwarmTypes.resources(
                        _ -> List.of(), BuilderSetup.NONE, _ -> false, (_, _, _) -> List.of(), (_, _) -> List.of())
                .stream()
                .flatMap(type -> type.stepClasses().entrySet().stream())
                .distinct() // Secrets and configs share their step types.
                .map(Map.Entry::getKey)
                .toList();
        assertThat(names).doesNotHaveDuplicates().hasSize(94);
    }

    @Test
    void steps_have_only_components_that_a_plan_can_store() {
        for (ResourceType type : SwarmTypes.resources(
                _ -> List.of(), BuilderSetup.NONE, _ -> false, (_, _, _) -> List.of(), (_, _) -> List.of())) {
            for (Class<? extends Step> stepType : type.stepClasses().values()) {
                for (var component : stepType.getRecordComponents()) {
                    // A component with keys is left out of what is stored.
                    if (!component.getAccessor().isAnnotationPresent(JsonIgnore.class)) {
                        assertThat(component.getType())
                                .isIn(
                                        Address.class,
                                        Entries.class,
                                        String.class,
                                        long.class,
                                        boolean.class,
                                        ReleaseRecord.class);
                    }
                }
            }
        }
    }

    @Test
    void every_attribute_has_a_description() {
        for (ResourceType type : SwarmTypes.resources(
                _ -> List.of(), BuilderSetup.NONE, _ -> false, (_, _, _) -> List.of(), (_, _) -> List.of())) {
            assertThat(type.schema().attributes())
                    .extracting(Attribute::description)
                    .allMatch(text -> text.endsWith("."));
        }
    }

    @Test
    void service_schema_has_the_expected_defaults_and_blocks() {
        ResourceType service = SwarmTypes.resources(
                        _ -> List.of(), BuilderSetup.NONE, _ -> false, (_, _, _) -> List.of(), (_, _) -> List.of())
                .getLast();
        assertThat(service.schema().attributes().stream().map(each -> each.name() + "=" + each.defaultValue()))
                .contains(
                        "image=Nothing[]",
                        "replicas=1",
                        "mode=Text[text=replicated]",
                        "endpoint_mode=Text[text=vip]",
                        "wait=Text[text=5m]");
        assertThat(service.schema().blocks())
                .extracting(block -> block.name())
                .containsExactly(
                        "port",
                        "mount",
                        "network",
                        "secret",
                        "config",
                        "update",
                        "rollback",
                        "restart",
                        "health",
                        "dns",
                        "resources",
                        "privileges",
                        "log",
                        "ping");
    }

    @Test
    void a_service_depends_on_the_swarm_and_its_networks() {
        Entries body = Entries.NONE
                .with("image", Values.text("redis"))
                .with("networks", Values.texts(List.of("showcase", "each[\"a\"]")));
        Resource service = block("service")
                .resources(evaluatedBlock("service.redis", body))
                .getFirst();
        assertThat(service.dependencies())
                .containsExactly(
                        Address.ofKey("network", "each", "a"), Address.of("network", "showcase"), Cluster.ADDRESS);
        assertThat(service.spec().entries()).containsKeys("port", "mount", "image");
        assertThat(service.location()).isEqualTo("main.hcl:1:1");
    }

    @Test
    void the_swarm_address_does_not_depend_on_the_block_label() {
        Resource swarm = block("swarm")
                .resources(evaluatedBlock("swarm.anything", Entries.NONE.with("subnet_size", Values.number(26))))
                .getFirst();
        assertThat(swarm.address()).hasToString("swarm.cluster");
        assertThat(block("swarm").hasLabel()).isFalse();
    }

    @Test
    void a_node_depends_on_its_host_its_engine_and_the_swarm() {
        Resource node =
                NodeType.resource(Address.ofKey("host", "worker", "charlie"), Fleet.spec("worker"), "main.hcl:3:3");
        assertThat(node.address()).hasToString("node.worker[\"charlie\"]");
        assertThat(node.dependencies())
                .extracting(Address::toString)
                .containsExactly("engine.worker[\"charlie\"]", "host.worker[\"charlie\"]", "swarm.cluster");
    }

    @Test
    void nodes_without_a_swarm_block_imply_a_default_swarm_that_depends_on_the_manager_engines() {
        TreeMap<Address, Resource> resources = new TreeMap<>();
        for (String name : List.of("a", "b")) {
            Resource node = NodeType.resource(
                    Address.of("host", name), Fleet.spec(name.equals("a") ? "manager" : "worker"), "");
            resources.put(node.address(), node);
        }
        SwarmOfNodes.addTo(resources);
        Resource swarm = Objects.requireNonNull(resources.get(Cluster.ADDRESS));
        assertThat(swarm.dependencies()).containsExactly(Address.of("engine", "a"));
        resources.clear();
        SwarmOfNodes.addTo(resources);
        assertThat(resources).isEmpty();
    }

    @Test
    void services_inherit_the_swarm_log_block_which_causes_no_diff_on_the_swarm() throws Exception {
        Entries defaultLog = log("syslog");
        Entries serviceLog = log("none");
        TreeMap<Address, Resource> resources = new TreeMap<>();
        for (Resource each : List.of(
                block("swarm")
                        .resources(evaluatedBlock("swarm.cluster", Entries.NONE.with("log", defaultLog)))
                        .getFirst(),
                block("service")
                        .resources(evaluatedBlock("service.plain", Entries.NONE))
                        .getFirst(),
                block("service")
                        .resources(evaluatedBlock("service.own", Entries.NONE.with("log", serviceLog)))
                        .getFirst())) {
            resources.put(each.address(), each);
        }

        SwarmBlock.applyDefaultLogging(resources);

        assertThat(spec(resources, "plain").get("log")).isEqualTo(defaultLog);
        assertThat(spec(resources, "own").get("log")).isEqualTo(serviceLog);
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        assertThat(new ResourceUpdateFixture(
                                fleet.context, fleet.swarm, Cluster.ADDRESS, Entries.NONE.with("log", serviceLog))
                        .differences(Entries.NONE.with("log", defaultLog)))
                .isEmpty();
    }

    private static Entries log(String driver) {
        return Entries.NONE.with("driver", Values.text(driver)).with("options", Entries.NONE);
    }

    private static Entries spec(Map<Address, Resource> resources, String service) {
        return Objects.requireNonNull(resources.get(Address.of("service", service)))
                .spec();
    }

    private static BlockType block(String name) {
        return SwarmTypes.blocks().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static EvaluatedBlock evaluatedBlock(String address, Entries body) {
        SourcePosition start = SourcePosition.START;
        return new EvaluatedBlock(
                Address.parse(address),
                body,
                new TreeMap<>(),
                new TreeSet<>(),
                new SourceRange("main.hcl", start, start),
                new Diagnostics(),
                Beside.NOTHING);
    }
}

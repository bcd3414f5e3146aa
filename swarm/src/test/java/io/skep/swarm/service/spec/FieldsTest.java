package io.skep.swarm.service.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.failure.UserError;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Type;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.ResourceUpdateFixture;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.ServiceType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.node.ObjectNode;

/** Tests that every mapped field is written to the right location, read back unchanged and removed again. */
class FieldsTest {

    private static final Address WEB = Address.of("service", "web");

    static List<MappedField> fields() {
        return ServiceSchema.FIELDS.rows();
    }

    @ParameterizedTest
    @MethodSource("fields")
    void round_trips_every_field(MappedField field) {
        Entries spec = spec(field, sample(field));
        ObjectNode service = EngineJson.object();

        ServiceSchema.FIELDS.write(service, spec);

        assertThat(service.at(field.pointer()).isMissingNode()).isFalse();
        ObjectNode reparsed = (ObjectNode) EngineJson.parse(EngineJson.write(service));
        assertThat(ServiceSchema.FIELDS.read(reparsed, spec, Entries.NONE)).isEqualTo(spec);
        assertThat(ServiceSchema.FIELDS.read(reparsed, Entries.NONE, Entries.NONE))
                .isEqualTo(spec);
    }

    @ParameterizedTest
    @MethodSource("fields")
    void an_unset_or_default_field_creates_no_object(MappedField field) {
        ObjectNode service = EngineJson.object();
        Value defaultValue = field.attribute().defaultValue();

        ServiceSchema.FIELDS.write(
                service, defaultValue instanceof Value.Nothing ? Entries.NONE : spec(field, defaultValue));

        assertThat(service.isEmpty()).isTrue();
    }

    @Test
    void removes_lists_and_maps_that_become_empty() {
        ObjectNode service = EngineJson.object();
        ServiceSchema.FIELDS.write(
                service, Entries.NONE.with("sysctls", Values.textEntries(Map.of("net.core.somaxconn", "1024"))));
        ServiceSchema.FIELDS.write(service, Entries.NONE.with("sysctls", Entries.NONE));

        assertThat(EngineJson.write(service)).isEqualTo("{\"TaskTemplate\":{\"ContainerSpec\":{}}}");
    }

    @Test
    void sorts_capabilities() {
        ObjectNode service = EngineJson.object();
        ServiceSchema.FIELDS.write(
                service, Entries.NONE.with("cap_add", Values.texts(List.of("CAP_SYS_TIME", "CAP_NET_ADMIN"))));

        assertThat(EngineJson.write(service.at("/TaskTemplate/ContainerSpec/CapabilityAdd")))
                .isEqualTo("[\"CAP_NET_ADMIN\",\"CAP_SYS_TIME\"]");
    }

    @Test
    void field_pointers_and_paths_are_unique() {
        assertThat(ServiceSchema.FIELDS.rows().stream().map(MappedField::pointer))
                .doesNotHaveDuplicates();
        assertThat(ServiceSchema.FIELDS.rows().stream().map(MappedField::path)).doesNotHaveDuplicates();
    }

    @Test
    void rejects_an_attribute_that_the_engine_would_ignore() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.engine("a").speaks("1.41");
        Entries spec = Entries.NONE.with("image", Values.text("nginx")).with("oom_score_adj", Values.number(500));

        assertThatThrownBy(() -> fleet.context.run(
                        new ServiceType().createSteps(new Change.Create(WEB, spec, false), new FakePlanContext())))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("service.web: oom_score_adj requires Engine API 1.46");
        assertThat(fleet.swarmOf("a").objects("services")).isEmpty();
    }

    static List<MappedField> mountFields() {
        return MountFields.TABLE.rows();
    }

    /** A field that the swarm dropped would show up as a difference in every plan. */
    @ParameterizedTest
    @MethodSource("mountFields")
    void the_swarm_accepts_and_stores_every_mount_field(MappedField field) throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        Value value = field.attribute().type() instanceof Type.OneOf(List<String> choices)
                ? Values.text(choices.getLast())
                : sample(field);
        Entries mount = Entries.NONE
                .with("type", Values.text("volume"))
                .with("target", Values.text("/data"))
                .overlaidWith(spec(field, value));
        Entries spec = Entries.NONE.with("image", Values.text("nginx")).with("mount", new Value.Items(List.of(mount)));

        fleet.context.run(List.of(new CreateService(WEB, spec)));

        assertThat(new ResourceUpdateFixture(fleet.context, new ServiceType(), WEB, spec).differences(spec))
                .isEmpty();
    }

    @Test
    void every_field_is_in_the_schema() {
        TreeSet<String> schemaPaths = new TreeSet<>();
        ServiceSchema.SCHEMA.attributes().forEach(attribute -> schemaPaths.add(attribute.name()));
        ServiceSchema.SCHEMA.blocks().forEach(block -> {
            block.schema().attributes().forEach(attribute -> schemaPaths.add(block.name() + "." + attribute.name()));
            block.schema()
                    .blocks()
                    .forEach(nested -> nested.schema()
                            .attributes()
                            .forEach(attribute ->
                                    schemaPaths.add(block.name() + "." + nested.name() + "." + attribute.name())));
        });
        assertThat(schemaPaths)
                .containsAll(ServiceSchema.FIELDS.rows().stream()
                        .map(MappedField::path)
                        .toList());
    }

    private static Value sample(MappedField field) {
        return switch (field.codec()) {
            case ScalarCodec codec ->
                switch (codec) {
                    case TEXT, BASE64 -> Values.text("process");
                    case NUMBER -> Values.number(7);
                    case OCTAL -> Values.text("0640");
                    case CPUS -> new Value.Numeric(new BigDecimal("0.5"));
                    case BOOLEAN -> Values.bool(true);
                    case OPTIONAL_BOOLEAN -> Values.bool(false);
                    case NANOS -> Values.text("1m30s");
                    case ADDRESSES -> Values.texts(List.of("10.0.0.2", "10.0.0.1"));
                    case TEXTS -> Values.texts(List.of("b", "a"));
                    case SORTED_TEXTS -> Values.texts(List.of("a", "b"));
                    case MAP -> Values.textEntries(Map.of("a", "1"));
                };
            case ListCodec codec ->
                switch (codec) {
                    case HOSTS -> Values.texts(List.of("a:10.0.0.5", "b:fe80::1"));
                    case ULIMITS -> Values.textEntries(Map.of("nofile", "1024:2048", "nproc", "100"));
                    case GENERIC -> Entries.NONE.with("gpu", Values.number(2));
                    case SPREADS -> Values.texts(List.of("node.labels.zone", "node.labels.rack"));
                    case PLATFORMS -> Values.texts(List.of("linux/amd64", "linux/arm64"));
                    case OPTIONS -> Values.texts(List.of("exec"));
                };
        };
    }

    private static Entries spec(MappedField field, Value value) {
        Entries spec = Entries.NONE.with(field.attribute().name(), value);
        if (!field.block().isEmpty()) {
            for (String segment : List.of(field.block().split("\\.", -1)).reversed()) {
                spec = Entries.NONE.with(segment, spec);
            }
        }
        return spec;
    }

    @Test
    void derives_which_fields_leave_tasks_alone_or_only_move_them() {
        List<String> names = Stream.concat(
                        ServiceSchema.SCHEMA.attributes().stream().map(Attribute::name),
                        ServiceSchema.SCHEMA.blocks().stream().map(Nested::name))
                .toList();

        assertThat(names)
                .filteredOn(ServiceSchema::leavesTasksAlone)
                .containsExactlyInAnyOrder(
                        "replicas",
                        "max_concurrent",
                        "labels",
                        "schedule",
                        "time_zone",
                        "ping",
                        "update",
                        "rollback",
                        "wait",
                        "resolve_image",
                        "registry_auth");
        assertThat(names)
                .filteredOn(ServiceSchema::isPlacement)
                .containsExactlyInAnyOrder("constraints", "spread", "max_per_node", "platforms");
    }
}

package io.skep.cli.scenarios.fields;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.apply.Pace;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.fake.FakePace;
import io.skep.plans.image.ImageArchive;
import io.skep.plans.schema.Schema;
import io.skep.swarm.SwarmTypes;
import io.skep.swarm.cluster.legacy.LegacySpec;
import io.skep.swarm.image.build.BuilderSetup;
import io.skep.swarm.image.build.ImageBlock;
import io.skep.swarm.manager.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the field scenarios on the simulated fleet, including those that need a plugin or an image that no lab provides.
 */
@Tag("long")
@Tag("tools")
class FieldScenariosTest extends FieldScenarios {
    /** Fields that have only one valid value, or that keep the value with which their resource was created. */
    private static final Set<String> SINGLE_VALUE_FIELDS = Set.of("swarm.external_ca.protocol", "volume.name");

    @TempDir
    private Path directory;

    @Override
    protected Path directory() {
        return directory;
    }

    @Override
    protected Pace clock() {
        return new FakePace();
    }

    @Override
    protected String driverBlock() {
        return "driver \"simulated\" {}";
    }

    @Override
    protected boolean shouldBatchFields() {
        return false;
    }

    @Override
    protected String baseTopology() {
        return """
                skep { name = "fields" }
                host "one" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                host "two" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "worker" }
                }
                """;
    }

    @Override
    protected Map<String, String> serviceAttributes() {
        return Map.of("image", "\"web:1\"");
    }

    @Test
    void volume_fields_converge() throws IOException {
        Files.writeString(directory().resolve("one.pem"), "first password");
        Files.writeString(directory().resolve("two.pem"), "second password");
        verifyFields("volume", REFERENCED_RESOURCES, Map.of("driver", "\"csi\""));
    }

    @Test
    void image_fields_converge() throws IOException {
        for (String name : List.of("app", "alpha", "beta")) {
            Files.writeString(
                    Files.createDirectory(directory.resolve(name)).resolve("Dockerfile"),
                    "FROM scratch AS " + name + "\n");
            ImageArchive.writeEmpty(directory.resolve(name + ".tar"));
        }
        verifyFields("image", new ImageBlock().schema(), "", Map.of("context", "\"app\""));
    }

    @Test
    void legacy_swarm_fields_converge() throws IOException {
        String body = """
                host "three" {
                  driver "simulated" {}
                  engine {
                    tls { listen = "0.0.0.0:2376" }
                  }
                  legacy_swarm {
                    %s
                  }
                }
                """;
        Map<String, String> commonAttributes = Map.of("role", "\"manager\"", "discovery", "\"nodes://10.9.9.9:2376\"");
        for (FieldSample sample : samples("legacy_swarm", LegacySpec.BLOCK)) {
            verifyRound(List.of(sample), commonAttributes, body);
        }
    }

    @Test
    void every_kind_in_a_swarm_has_its_scenarios() {
        assertThat(SwarmTypes.resources(
                                _ -> List.of(),
                                BuilderSetup.NONE,
                                _ -> false,
                                (_, _, _) -> List.of(),
                                (_, _) -> List.of())
                        .stream()
                        .map(ResourceType::kind))
                .containsExactlyInAnyOrder(
                        "swarm",
                        "node",
                        "legacy_swarm",
                        "config_network",
                        "network",
                        "secret",
                        "config",
                        "volume",
                        "image",
                        "node_images",
                        "service");
    }

    @Test
    void every_field_has_its_scenario_and_every_scenario_its_field() {
        TreeSet<String> fields = new TreeSet<>();
        for (ResourceType type : configurableTypes()) {
            collectKeys(fields, type.kind() + ".", configurableSchema(type));
        }
        TreeSet<String> tested = new TreeSet<>();
        for (ResourceType type : configurableTypes()) {
            samples(type.kind(), configurableSchema(type)).forEach(sample -> {
                assertThat(sample.body("set", Map.of()))
                        .as(sample.key())
                        .isNotEqualTo(sample.body("without", Map.of()));
                assertThat(sample.body("set", Map.of()).equals(sample.body("changed", Map.of())))
                        .as(sample.key() + " is changed to another value")
                        .isEqualTo(SINGLE_VALUE_FIELDS.contains(sample.key()));
                tested.add(sample.key());
            });
        }
        tested.addAll(FieldSample.IMPORT_ONLY);

        assertThat(tested).isEqualTo(fields);
        assertThat(fields)
                .as("fields that have a sample but no longer exist")
                .containsAll(FieldSample.referencedKeys());
    }

    /** Leaves out the kinds that have no block, and that skep derives from the images, services and nodes. */
    private static List<ResourceType> configurableTypes() {
        return SwarmTypes.resources(
                        _ -> List.of(), BuilderSetup.NONE, _ -> false, (_, _, _) -> List.of(), (_, _) -> List.of())
                .stream()
                .filter(type -> !type.kind().equals("node_images"))
                .toList();
    }

    /**
     * Returns the schema of the configurable fields. For resources declared inside a host block, the resource's own
     * schema also includes fields that only a refresh sets.
     */
    private static Schema configurableSchema(ResourceType type) {
        return switch (type.kind()) {
            case "node" -> NodeSpec.SCHEMA;
            case "legacy_swarm" -> LegacySpec.BLOCK;
            case "image" -> new ImageBlock().schema();
            default -> type.schema();
        };
    }

    private static void collectKeys(Set<String> fields, String path, Schema schema) {
        schema.attributes().forEach(each -> fields.add(path + each.name()));
        schema.blocks().forEach(each -> collectKeys(fields, path + each.name() + ".", each.schema()));
    }
}

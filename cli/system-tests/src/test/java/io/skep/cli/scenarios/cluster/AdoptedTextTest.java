package io.skep.cli.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.testing.AwkwardText;
import io.skep.plans.text.value.HclLiterals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Adopts a swarm with seeded, awkward text wherever its objects hold text. What is written must be valid, and change nothing. */
@Tag("long")
class AdoptedTextTest extends FleetFixture {

    private static final String HOSTS = """
            skep { name = "shop" }
            host "one" {
              driver "simulated" {}
              %1$s
            }
            host "worker" {
              for_each = { (%3$s) = "a", (%4$s) = "b" }
              name     = each.value
              driver "simulated" {}
              %2$s
            }
            """;

    private static final String OBJECTS = """
            swarm {}
            network "front" {}
            variable "password" {
              type      = string
              sensitive = true
            }
            secret "db" { value = var.password }
            config "page" {
              count = 4
              value = "page"
            }
            service "web" {
              count    = 8
              replicas = 0
              image    = "nginx:1.27"
              networks = [network.front]
              secret { source = secret.db }
              config { source = config.page[0] }
            }
            """;

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void awkward_text_is_adopted_as_it_is(long seed) throws Exception {
        AwkwardText texts = new AwkwardText(seed);
        makeSwarmByHand(texts.line() + "${a}", texts.line() + "%{e\u0301");
        for (String kind : new String[] {"nodes", "secrets", "configs", "services"}) {
            editAll(kind, object -> addEntries(object.withObject("/Spec/Labels"), texts));
        }
        editAll("networks", network -> addEntries(network.withObject("/Labels"), texts));
        editAll("networks", network -> addEntries(network.withObject("/Options"), texts));
        editAll("configs", config -> config.withObject("/Spec").put("Data", base64(texts.next())));
        editAll("services", service -> fillTask(service.withObject("/Spec/TaskTemplate"), texts));

        assertAdoptedWithoutChange();
    }

    @Test
    void a_config_whose_name_starts_with_a_digit_is_adopted() throws Exception {
        makeSwarmByHand("a", "b");
        editAll(
                "configs",
                config -> config.withObject("/Spec")
                        .put("Name", "2024." + config.at("/Spec/Name").asString()));
        editAll("services", service -> {
            ObjectNode reference = (ObjectNode) service.at("/Spec/TaskTemplate/ContainerSpec/Configs/0");
            reference.put("ConfigName", "2024." + reference.path("ConfigName").asString());
        });

        assertAdoptedWithoutChange();

        assertThat(Files.readString(directory.resolve("adopted.hcl"))).contains("source = config.config-2024-page-0");
    }

    @Test
    void an_adopted_task_is_tied_to_its_data_without_a_restart() throws Exception {
        makeSwarmByHand("a", "b");
        swarm().byHand(
                        "services",
                        swarm().objects("services").getFirst().path("ID").asString(),
                        service -> {
                            service.withObject("/Spec/Mode/Replicated").put("Replicas", 1);
                            ObjectNode mount = service.withObject("/Spec/TaskTemplate/ContainerSpec")
                                    .putArray("Mounts")
                                    .addObject();
                            mount.put("Type", "volume").put("Source", "data").put("Target", "/data");
                        });
        succeed("adopt");
        List<String> before = runningTasks();

        assertThat(succeed("apply", "-auto-approve")).contains("volume.data will be created", "1 added, 1 changed");

        assertThat(runningTasks()).hasSize(1).isEqualTo(before);
        assertNoChanges();
    }

    private List<String> runningTasks() {
        return swarm().objects("tasks").stream()
                .filter(task -> task.path("DesiredState").asString().equals("running"))
                .map(task -> task.path("ID").asString())
                .toList();
    }

    @Test
    void validate_refuses_only_an_import_into_nothing() throws IOException {
        writeTopology("""
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                swarm {}
                network "front" {}
                import {
                  to = network.front
                  id = "front"
                }
                """);
        succeed("validate");

        edit("to = network.front", "to = network.back");

        assertThat(output(1, "validate")).contains("Import target is not declared");
    }

    /** Leaves a swarm without ownership labels, and a topology and a state with its hosts alone. */
    private void makeSwarmByHand(String firstKey, String secondKey) throws Exception {
        String first = HclLiterals.string(firstKey);
        String second = HclLiterals.string(secondKey);
        String member = "engine {}\nswarm { role = \"%s\" }";
        writeTopology(
                HOSTS.formatted(member.formatted("manager"), member.formatted("worker"), first, second) + OBJECTS);
        succeed("apply", "-auto-approve", "-var=password=hunter2");
        Stream<String> objects = succeed("state", "list")
                .lines()
                .filter(address -> !address.startsWith("host."))
                .map(address -> address.replaceFirst("(?s)\\[.*", ""))
                .distinct();
        succeed(Stream.concat(Stream.of("state", "rm"), objects).toArray(String[]::new));
        AdoptTest.removeOwnershipLabels(world, "one");
        writeTopology(HOSTS.formatted("", "", first, second));
    }

    private void assertAdoptedWithoutChange() {
        int changesBefore = swarm().changes();

        assertThat(succeed("adopt")).doesNotContain("left unchanged");

        assertThat(output(0, "validate")).doesNotContain("Warning");
        succeed("fmt", "-check");
        assertThat(succeed("apply", "-auto-approve")).contains("0 added, 0 changed, 0 destroyed");
        assertNoChanges();
        assertThat(swarm().changes()).isEqualTo(changesBefore);
    }

    private void editAll(String kind, Consumer<ObjectNode> edit) {
        for (ObjectNode object : swarm().objects(kind)) {
            swarm().byHand(kind, object.path("ID").asString(object.path("Id").asString("")), edit);
        }
    }

    private static void fillTask(ObjectNode task, AwkwardText texts) {
        ObjectNode container = task.withObject("/ContainerSpec");
        container.putArray("Command").add(texts.next());
        container.putArray("Args").add("-c").add(texts.next()).add("").add(texts.next());
        container.putObject("Healthcheck").putArray("Test").add("CMD-SHELL").add(texts.next());
        container
                .putArray("Env")
                .add(texts.next().replace("=", "") + "_NAME=" + texts.next())
                .add("PASSWORD=hunter2-" + texts.next());
        container.put("Dir", "/" + texts.next());
        container.put("User", texts.next());
        ObjectNode mount = container.putArray("Mounts").addObject();
        mount.put("Type", "volume")
                .put("Source", "data")
                .put("Target", "/" + texts.line())
                .put("ReadOnly", true);
        addEntries(mount.withObject("/VolumeOptions/Labels"), texts);
        container.withObject("/Configs/0/File").put("Name", "/" + texts.line());
        addEntries(container.withObject("/Labels"), texts);
        addEntries(task.putObject("LogDriver").put("Name", "json-file").putObject("Options"), texts);
    }

    private static void addEntries(ObjectNode map, AwkwardText texts) {
        map.put(texts.next(), texts.next()).put(texts.next(), texts.next());
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}

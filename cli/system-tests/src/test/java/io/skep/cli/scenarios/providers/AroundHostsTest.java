package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.provider.FakeCloudProvider;
import io.skep.plans.simulated.Fate;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.text.value.Values;
import io.skep.swarm.warning.ClusterWarnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Providers' resources that name hosts take the hosts' cloud IDs, and follow each host through its replacement. */
@Tag("long")
class AroundHostsTest {
    private static final String FLEET = """
            variable "workers" { default = "a,b,c" }
            variable "image" { default = "debian-12" }
            variable "batch" { default = 1 }
            variable "role" { default = "worker" }
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            host "w" {
              for_each = toset(split(",", var.workers))
              driver "simulated" { image = var.image }
              engine {}
              swarm { role = var.role }
            }
            swarm {
              upgrade { batch = var.batch }
            }
            """;

    private static final String TARGETS = """
            resource "fake_object" "target" {
              for_each = host.w
              name     = "target-${each.key}"
              target   = each.value.instance_id
            }
            """;

    private static final String RECORD = """
            resource "fake_object" "record" {
              name  = "www"
              value = join(",", [for worker in host.w : worker.address])
            }
            """;

    private static final String DISK = """
            resource "fake_volume" "data" {
              name   = "data"
              target = host.w["a"].zone
            }
            resource "fake_volume_attachment" "data" {
              name   = fake_volume.data.id
              target = host.w["a"].instance_id
            }
            """;

    private static final String NEW_IMAGE = "-var=image=debian-13";

    @TempDir
    private Path directory;

    private final FakeCloudProvider cloud = new FakeCloudProvider(Fate.NONE);
    private ProviderProject project;

    /** The steps that must have completed before each step. IDs have no number and no quotes: {@code node.w[a]/JoinNode}. */
    private final Map<String, Set<String>> earlier = new HashMap<>();

    @BeforeEach
    void createProject() {
        project = new ProviderProject(directory, Components.real().with(cloud));
    }

    @Test
    void each_attachment_goes_after_its_drain_and_is_back_before_the_next() throws IOException {
        project.write(FLEET + TARGETS).apply();

        assertThat(plan(NEW_IMAGE)).doesNotContain("several replaced hosts");

        for (String host : Set.of("a", "b", "c")) {
            assertOrder(
                    "node.w[" + host + "]/DrainNode",
                    "fake_object.target[" + host + "]/DestroyObject",
                    "node.w[" + host + "]/LeaveSwarm");
        }
        assertOrder("host.w[a]/CreateHost", "fake_object.target[a]/ApplyObject", "node.w[b]/DrainNode");
        assertOrder("fake_object.target[b]/ApplyObject", "node.w[c]/DrainNode");
        cloud.changes().clear();
        project.run(0, "apply", "next.plan");
        assertThat(cloud.changes())
                .containsExactly(
                        "destroy target-a", "create target-a",
                        "destroy target-b", "create target-b",
                        "destroy target-c", "create target-c");
        project.run(0, "plan", "-detailed-exitcode", NEW_IMAGE);
    }

    /** An Elastic IP takes the former address away, so a step that connects too early waits for that one in vain. */
    @Test
    void no_step_connects_to_a_new_host_before_its_attachments_exist() throws IOException {
        project.write(FLEET.replace("engine {}", "engine {}\nfirewall {}") + TARGETS);

        plan();
        assertOrder("fake_object.target[a]/ApplyObject", "firewall_member.w[a]/admit-member");

        project.run(0, "apply", "next.plan");
        plan(NEW_IMAGE);
        assertOrder("fake_object.target[a]/ApplyObject", "firewall_member.w[a]/admit-member");
    }

    @Test
    void a_record_that_moves_down_an_index_is_destroyed_before_it_is_created_again() throws IOException {
        project.write("""
                variable "names" { default = "ash,birch,cedar" }
                locals { names = split(",", var.names) }
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                host "w" {
                  count = length(local.names)
                  name  = "w${count.index}-${local.names[count.index]}"
                  driver "simulated" {}
                  engine {}
                  swarm { role = "worker" }
                }
                resource "fake_object" "record" {
                  count  = length(local.names)
                  name   = local.names[count.index]
                  target = host.w[count.index].instance_id
                }
                """).apply();

        assertThat(plan("-var=names=ash,cedar")).doesNotContain("Warning");

        assertOrder(
                "node.w[2]/DrainNode",
                "fake_object.record[2]/DestroyObject",
                "node.w[1]/DrainNode",
                "fake_object.record[1]/ApplyObject");
    }

    @Test
    void an_object_is_destroyed_after_its_successor_exists_unless_that_takes_its_name() throws IOException {
        String object = "resource \"fake_volume\" \"%s\" { name = \"%s\" }\n";
        project.write(object.formatted("a", "old")).apply();
        cloud.changes().clear();

        project.write(object.formatted("b", "young")).apply();
        project.write(object.formatted("a", "young")).apply();

        assertThat(cloud.changes()).containsExactly("create young", "destroy old", "destroy young", "create young");
    }

    @Test
    void the_hosts_of_a_batch_do_not_wait_for_each_other() throws IOException {
        project.write(FLEET + TARGETS).apply("-var=batch=2");

        plan(NEW_IMAGE, "-var=batch=2");

        assertThat(earlier.get("node.w[b]/DrainNode")).doesNotContain("fake_object.target[a]/DestroyObject");
        assertOrder("fake_object.target[a]/ApplyObject", "node.w[c]/DrainNode");
        assertOrder("fake_object.target[b]/ApplyObject", "node.w[c]/DrainNode");
    }

    @Test
    void the_next_manager_waits_even_for_a_resource_that_needs_the_new_node() throws IOException {
        project.write(FLEET + """
                resource "fake_object" "late" {
                  name       = "late"
                  target     = host.w["a"].instance_id
                  depends_on = [file.motd]
                }
                file "motd" {
                  hosts         = [host.w["a"]]
                  path          = "/etc/motd"
                  content       = "hello"
                  before_engine = false
                }
                """).apply("-var=role=manager");

        plan(NEW_IMAGE, "-var=role=manager");

        assertOrder("node.w[a]/DrainNode", "fake_object.late/DestroyObject");
        assertOrder("fake_object.late/ApplyObject", "node.w[b]/DemoteNode");
    }

    @Test
    void what_is_replaced_with_an_attachment_waits_for_the_drain_too() throws IOException {
        project.write(FLEET + TARGETS + """
                resource "fake_object" "alarm" {
                  name   = "alarm"
                  target = fake_object.target["c"].id
                }
                """).apply();

        plan(NEW_IMAGE);

        assertOrder("node.w[c]/DrainNode", "fake_object.alarm/DestroyObject", "fake_object.target[c]/DestroyObject");
    }

    @Test
    void an_attachment_that_an_earlier_apply_did_not_restore_comes_before_the_next_drain() throws IOException {
        project.write(FLEET + TARGETS).apply();
        cloud.objects()
                .values()
                .removeIf(object -> FakeCloudProvider.text(object, "name").equals("target-a"));

        plan("-replace=host.w[\"b\"]");

        assertOrder("fake_object.target[a]/ApplyObject", "node.w[b]/DrainNode");
    }

    @Test
    void a_removed_host_leaves_its_record_before_the_drain_and_its_attachment_after_it() throws IOException {
        project.write(FLEET + TARGETS + RECORD).apply();

        plan("-var=workers=a,b");

        assertOrder(
                "fake_object.record/ApplyObject",
                "node.w[c]/DrainNode",
                "fake_object.target[c]/DestroyObject",
                "node.w[c]/LeaveSwarm");
        project.run(0, "apply", "next.plan");
        project.run(0, "destroy", "-auto-approve");
        assertThat(cloud.objects()).isEmpty();
    }

    @Test
    void a_record_of_several_replaced_hosts_gets_a_warning() throws IOException {
        project.write(FLEET + RECORD).apply();

        assertThat(plan("-replace=host.w[\"a\"]")).doesNotContain("several replaced hosts");
        String warned = plan(NEW_IMAGE);
        ExpectedWarnings.assertRaised(ClusterWarnings.NODE_LOSES_RESOURCE, warned);
        assertThat(warned).contains("fake_object.record", "only after the last");
        project.run(0, "apply", "next.plan");
        project.run(0, "plan", "-detailed-exitcode", NEW_IMAGE);
    }

    @Test
    void a_volume_in_its_hosts_zone_stays_and_is_attached_for_as_long_as_the_host_is_in_use() throws IOException {
        project.write(FLEET + DISK + """
                mount "data" {
                  hosts  = [host.w["a"]]
                  path   = "/data"
                  device = "/dev/sdf"
                }
                """).apply();

        assertThat(plan("-replace=host.w[\"a\"]")).doesNotContain("fake_volume.data will", "fake_volume.data must");

        assertThat(earlier.keySet()).noneMatch(step -> step.startsWith("fake_volume.data"));
        assertOrder("node.w[a]/RemoveNode", "fake_volume_attachment.data/DestroyObject", "host.w[a]/DestroyHost");
        assertThat(earlier.keySet().stream()
                        .filter(step -> step.startsWith("mount.data")
                                && earlier.get(step).contains("host.w[a]/CreateHost")))
                .isNotEmpty()
                .allMatch(step -> earlier.get(step).contains("fake_volume_attachment.data/ApplyObject"));
    }

    @Test
    void a_volume_that_would_follow_its_host_is_refused_and_the_advice_works() throws IOException {
        String topology = FLEET + DISK.replace(".zone", ".port_id");
        project.write(topology).apply();

        String refusal = project.run(1, "plan", "-replace=host.w[\"a\"]");

        assertThat(refusal).contains("Volume would be destroyed", "-replace=fake_volume.data");
        String present = refusal.replaceFirst(".*\\(target = (\"[^\"]+\")\\).*", "$1");
        assertThat(plan("-replace=host.w[\"a\"]", "-replace=fake_volume.data")).contains("fake_volume.data");
        project.write(topology.replace("host.w[\"a\"].port_id", present));
        project.apply("-replace=host.w[\"a\"]");
        assertThat(cloud.changes()).doesNotContain("destroy data");
    }

    @Test
    void a_volume_whose_host_is_missing_waits_until_that_exists() throws IOException {
        project.write(FLEET + DISK.replace(".zone", ".port_id")).apply();
        project.write(FLEET.replace("a,b,c", "a,b,c,d") + DISK.replace("[\"a\"].zone", "[\"d\"].port_id"));

        assertThat(project.run(1, "plan")).contains("Volume would be destroyed", "-target=host.w[\"d\"]");
        project.apply("-target=host.w[\"d\"]");

        assertThat(project.run(1, "plan")).contains("its present value").doesNotContain("-target");
    }

    @Test
    void an_output_that_the_driver_lacks_is_an_error_that_try_catches() throws IOException {
        String host = """
                host "old" {
                  driver "lab" {}
                }
                """;

        assertThat(project.write(host + "output \"zone\" { value = host.old.zone }")
                        .run(1, "validate"))
                .contains("\"zone\"", "only if its driver and settings provide it");
        project.write(host + "output \"zone\" { value = try(host.old.zone, \"none\") }")
                .run(0, "validate");
    }

    @Test
    void a_change_in_what_the_provider_computes_is_not_reported_as_drift() throws IOException {
        project.write(FLEET + DISK + RECORD).apply();
        cloud.objects().replaceAll((_, object) -> object.with("value", Values.text("attached")));

        assertThat(project.run(0, "plan"))
                .contains("fake_object.record has changed")
                .doesNotContain("fake_volume");
        assertThat(project.run(0, "status"))
                .contains("fake_object.record was changed")
                .doesNotContain("fake_volume");
        assertThat(project.run(0, "plan", "-refresh-only")).contains("fake_volume.data has changed");
    }

    private void assertOrder(String... steps) {
        for (int index = 1; index < steps.length; index++) {
            assertThat(earlier.get(steps[index])).as(steps[index]).contains(steps[index - 1]);
        }
    }

    private String plan(String... options) {
        String text = project.run(
                0,
                Stream.concat(Stream.of("plan", "-out=next.plan"), Stream.of(options))
                        .toArray(String[]::new));
        earlier.clear();
        for (JsonNode step :
                JsonMapper.shared().readTree(directory.resolve("next.plan")).at("/plan/steps")) {
            Set<String> all = new HashSet<>();
            for (JsonNode predecessor : step.path("after")) {
                all.add(name(predecessor));
                all.addAll(earlier.get(name(predecessor)));
            }
            earlier.put(name(step.path("id")), all);
        }
        return text;
    }

    private static String name(JsonNode id) {
        return id.asString().replaceFirst("/\\d+-", "/").replace("\"", "");
    }
}

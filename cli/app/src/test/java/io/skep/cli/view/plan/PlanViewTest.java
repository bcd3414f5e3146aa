package io.skep.cli.view.plan;

import static io.skep.cli.view.plan.SamplePlans.SECRET;
import static io.skep.cli.view.plan.SamplePlans.SERVICE;
import static io.skep.cli.view.plan.SamplePlans.UNKNOWN;
import static io.skep.cli.view.plan.SamplePlans.difference;
import static io.skep.cli.view.plan.SamplePlans.entries;
import static io.skep.cli.view.plan.SamplePlans.outputs;
import static io.skep.cli.view.plan.SamplePlans.plan;
import static io.skep.cli.view.plan.SamplePlans.update;
import static io.skep.plans.text.value.Values.number;
import static io.skep.plans.text.value.Values.text;
import static io.skep.plans.text.value.Values.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.view.plan.summary.PlanDetail;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanMetadata;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.effect.Effect;
import io.skep.plans.effect.TaskStop;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PlanViewTest {
    @Test
    void an_empty_plan_reports_no_changes() {
        Plan empty = plan(new Change.NoOp(Address.parse("host.web")));

        assertThat(render(empty)).isEqualTo("No changes. The cluster matches the topology.\n");
    }

    @Test
    void the_full_view_shows_created_resources_with_all_attributes_in_dependency_order() {
        Plan plan = plan(
                SamplePlans.create("engine.web", entries("version", text("20.10"), "address", UNKNOWN)),
                SamplePlans.create("host.web", entries("name", text("web"), "password", SECRET)),
                SamplePlans.create("service.redis", SERVICE));

        assertThat(render(plan, PlanDetail.FULL, TextWidth.PIPE)).isEqualTo("""
                        Resource actions are indicated with the following symbols:
                           + create

                        skep will perform the following actions:

                        Hosts

                          # host.web will be created
                          + host "web" {
                              + name     = "web"
                              + password = (sensitive value)
                            }

                        Engines

                          # engine.web will be created
                          + engine "web" {
                              + address = (known after apply)
                              + version = "20.10"
                            }

                        Services

                          # service.redis will be created
                          + service "redis" {
                              + image    = "redis:3.0.7"
                              + networks = ["showcase"]
                              + replicas = 4
                              + update   = {
                                  + delay       = "10s"
                                  + parallelism = 1
                                }
                            }

                        Plan: 3 to add, 0 to change, 0 to destroy.
                        """);
    }

    @Test
    void like_hosts_are_shown_once_with_each_value_in_which_they_differ() {
        Plan plan = plan(
                genericHost("a", text("203.0.113.1")), genericHost("b", text("203.0.113.2")), genericHost("c", SECRET));

        assertThat(render(plan)).contains("""
                  # 3 hosts will be created: host.a, host.b, host.c
                      + driver   = "generic"
                      + settings = { user = "admin" }
                      + settings.address by host = { a = "203.0.113.1", b = "203.0.113.2",
                                                     c = (sensitive value) }
                """);
    }

    @Test
    void a_value_that_many_hosts_share_lists_them_in_the_order_of_their_numbers() {
        Plan plan = plan(
                genericHost("w1", text("a")),
                genericHost("w10", text("a")),
                genericHost("w2", text("a")),
                genericHost("w3", text("b")));

        assertThat(render(plan)).contains("by host = \"a\" on w1, w2, w10\n", " \"b\" on w3\n");
    }

    @Test
    void a_line_of_the_impact_that_does_not_fit_is_wrapped_below_its_heading() {
        Plan plan = withSteps(update("service.redis", SERVICE, SERVICE, difference("image", text("a"), text("b"))));

        assertThat(render(plan, PlanDetail.SHORT, TextWidth.ofTerminal(40)))
                .contains("Will keep serving:\n  redis (rolling update; with fewer\n    tasks meanwhile)\n");
    }

    @Test
    void a_users_value_is_not_taken_for_a_cause() {
        Plan plan =
                plan(update("file.motd", entries(), entries(), difference("content", text("a"), text("a (changed)"))));

        assertThat(render(plan)).contains("content = \"a\" -> \"a (changed)\"");
    }

    @Test
    void a_moved_volume_names_its_hosts_by_their_labels() {
        Plan plan =
                plan(update("volume.db", entries(), entries(), difference("host", text("s[\"b\"]"), text("s[\"d\"]"))));

        assertThat(render(plan)).contains("host = \"b\" -> \"d\"");
    }

    @Test
    void lines_that_cannot_be_compared_are_not_joined_into_one() {
        Plan plan = plan(
                update("file.a", entries(), entries(), difference("content", text("a\nb\n"), UNKNOWN)),
                update("file.b", entries(), entries(), difference("content", SECRET, text("a\nb\n"))));

        assertThat(render(plan)).contains("(2 lines) -> (known after apply)", "(sensitive value) -> <<-EOT\n");
    }

    @Test
    void a_derived_resource_is_shown_if_the_plan_creates_nothing_else() {
        Change member = SamplePlans.create("firewall_member.web", entries());

        assertThat(render(plan(member))).contains("# firewall_member.web will be created");
        assertThat(render(plan(member, SamplePlans.create("service.redis", SERVICE))))
                .doesNotContain("firewall_member")
                .contains("Plan: 1 to add");
    }

    @Test
    void a_new_value_cannot_forge_a_line_or_reveal_a_secret() {
        Value env = entries("A\n  # x", text("\u001b[2J\u202e"), "PASSWORD", SECRET);

        assertThat(render(plan(SamplePlans.create("service.web", entries("env", env)))))
                .contains("\"A\\n  # x\" = \"\\u001b[2J\\u202e\"", "PASSWORD = (sensitive value)")
                .doesNotContain("hunter2");
    }

    @Test
    void a_long_reason_wraps_on_a_terminal_and_stays_a_comment() {
        Plan plan = plan(new Change.Create(Address.parse("host.web"), entries(), true));

        assertThat(render(plan, PlanDetail.SHORT, TextWidth.ofTerminal(60))).contains("""
                  # (because it already exists, at least in part; skep
                  #  will finish setting it up)
                """);
    }

    private static Change genericHost(String name, Value address) {
        return SamplePlans.create(
                "host." + name,
                entries(
                        "name",
                        text(name),
                        "driver",
                        text("generic"),
                        "settings",
                        entries("address", address),
                        "access",
                        entries("user", text("admin"), "port", number(22))));
    }

    @Test
    void an_update_shows_changed_attributes_and_the_full_view_counts_the_rest() {
        Plan plan = withSteps(update(
                "service.redis",
                SERVICE,
                SERVICE,
                difference("image", text("redis:3.0.6"), text("redis:3.0.7")),
                difference("update.delay", text("5s"), text("10s")),
                difference("labels[\"a.b\"]", Value.NOTHING, text("c"))));

        assertThat(render(plan)).isEqualTo("""
                        skep will perform the following actions:

                          # service.redis will be updated in place
                              ~ image  = "redis:3.0.6" -> "redis:3.0.7"
                              ~ labels = {
                                  + "a.b" = "c"
                                }
                              ~ update = {
                                  ~ delay = "5s" -> "10s"
                                }

                        Will keep serving: redis (rolling update; with fewer tasks meanwhile)
                        No data is deleted.
                        Plan: 0 to add, 1 to change, 0 to destroy.
                        """);
        assertThat(render(plan, PlanDetail.FULL, TextWidth.PIPE)).contains("""
                        Services

                          # service.redis will be updated in place
                          ~ service "redis" {
                              ~ image  = "redis:3.0.6" -> "redis:3.0.7"
                              ~ labels = {
                                  + "a.b" = "c"
                                }
                              ~ update = {
                                  ~ delay = "5s" -> "10s"
                                    # (1 unchanged attribute hidden)
                                }
                                # (2 unchanged attributes hidden)
                            }
                        """);
    }

    @Test
    void a_replacement_names_the_attributes_that_force_it() {
        Plan plan = plan(new Change.Replace(
                Address.parse("host.worker[\"echo\"]"),
                entries("name", text("e")),
                entries("name", text("echo")),
                List.of(new Difference("name", text("e"), text("echo"), true)),
                false,
                Change.Cause.DIFFERENCES));

        assertThat(render(plan)).contains(" -/+ destroy and then create replacement\n", """
                  # host.worker["echo"] must be replaced
                -/+ host "worker" {
                      ~ name = "e" -> "echo" # forces replacement
                    }

                Plan: 1 to add, 0 to change, 1 to destroy.
                """);
    }

    @Test
    void a_destroyed_service_is_shown_by_its_image_and_volumes_unless_the_view_is_full() {
        Plan plan = plan(new Change.Delete(
                Address.parse("service.db"),
                entries("image", text("db:1"))
                        .with("replicas", number(3))
                        .with(
                                "mount",
                                new Value.Items(
                                        List.of(entries("source", text("data")).with("target", text("/db"))))),
                "it is not in the topology"));

        assertThat(render(plan))
                .contains("- image   = \"db:1\"\n", "- volumes = [\"data\"]\n")
                .doesNotContain("replicas", "null");
        assertThat(render(plan, PlanDetail.FULL, TextWidth.PIPE)).contains("- replicas = 3 -> null");
    }

    @Test
    void lists_destroyed_resources_last_with_reasons_in_reverse_dependency_order() {
        Plan plan = plan(
                new Change.Delete(
                        Address.parse("host.echo"), entries("name", text("echo")), "it is not in the topology"),
                new Change.Delete(Address.parse("node.echo"), entries(), "it is not in the topology"),
                new Change.Forget(Address.parse("network.old"), "it is gone already"),
                update("service.redis", SERVICE, SERVICE, difference("replicas", number(3), number(4))));

        assertThat(render(plan)).endsWith("""
                  # node.echo will be destroyed
                  # (because it is not in the topology)

                  # host.echo will be destroyed
                  # (because it is not in the topology)
                      - name = "echo"

                  # network.old will be removed from the state, but will not be destroyed
                  # (because it is gone already)

                Plan: 0 to add, 1 to change, 2 to destroy, 1 to forget.
                """);
    }

    @Test
    void shows_drift_before_the_plan() {
        Plan plan = plan(
                List.of(
                        update("service.redis", SERVICE, SERVICE, difference("replicas", number(4), number(7))),
                        new Change.Delete(Address.parse("network.showcase"), entries(), "")),
                outputs());

        assertThat(render(plan)).isEqualTo("""
                Objects have changed outside of skep

                  # service.redis has changed
                      ~ replicas = 4 -> 7

                  # network.showcase has been deleted

                No changes. The cluster matches the topology.
                """);
    }

    @Test
    void explains_that_a_resource_to_create_already_exists() {
        Plan plan = plan(new Change.Create(Address.parse("host.web"), entries(), true));

        assertThat(render(plan))
                .contains("  # (because it already exists, at least in part; skep will finish setting it up)\n");
    }

    @Test
    void diffs_long_lists_and_strings_element_by_element() {
        List<String> before = List.of("one-quite-long-word", "two-quite-long-words", "three-quite-long-words");
        List<String> after = List.of("one-quite-long-word", "three-quite-long-words", "four-quite-long-words");
        Plan plan = plan(update(
                "config.web",
                entries(),
                entries(),
                difference("names", texts(before), texts(after)),
                difference("content", text("a\nb\n"), text("a\nc\n"))));

        assertThat(render(plan)).contains("""
                      ~ content = <<-EOT
                            a
                          - b
                          + c
                        EOT
                      ~ names   = [
                            "one-quite-long-word",
                          - "two-quite-long-words",
                            "three-quite-long-words",
                          + "four-quite-long-words",
                        ]
                """);
    }

    @Test
    void a_script_in_a_list_shows_only_its_changed_lines() {
        List<String> before = List.of("sh", "-c", "a\nb\nc\nd\ne\nf\n");
        List<String> after = List.of("sh", "-c", "a\nb\nc\nd\ne\ng\n");
        Plan plan =
                plan(update("service.web", entries(), entries(), difference("command", texts(before), texts(after))));

        assertThat(render(plan)).contains("""
                      ~ command = [
                            "sh",
                            "-c",
                          ~ <<-EOT
                                # (2 unchanged lines hidden)
                                c
                                d
                                e
                              - f
                              + g
                            EOT,
                        ]
                """);
    }

    @Test
    void lists_changed_outputs() {
        Plan plan = plan(List.of(), outputs("manager", UNKNOWN, "same", text("x")));

        assertThat(PlanView.render(
                        plan,
                        Components.real().types(),
                        outputs("old", text("y"), "same", text("x")),
                        AnsiStyle.PLAIN,
                        PlanDetail.SHORT,
                        TextWidth.PIPE))
                .startsWith("""
                        Changes to outputs:
                          + manager = (known after apply)
                          - old     = "y" -> null
                        """);
    }

    @Test
    void never_shows_a_secret() {
        Plan plan = plan(update(
                "service.redis",
                entries("env", entries("PASSWORD", SECRET)),
                entries("env", entries("PASSWORD", SECRET)),
                difference("env", entries("PASSWORD", SECRET), entries("PASSWORD", text("x"))),
                difference("list", new Value.Items(List.of(SECRET)), SECRET)));

        assertThat(render(plan)).doesNotContain("hunter2").contains("(sensitive value)");
    }

    @Test
    void color_does_not_change_the_text() {
        Plan plan = plan(SamplePlans.create("service.redis", SERVICE));

        String colored = PlanView.render(
                plan, Components.real().types(), new TreeMap<>(), AnsiStyle.COLORED, PlanDetail.SHORT, TextWidth.PIPE);

        assertThat(colored).contains("\u001b[32m+\u001b[0m");
        assertThat(colored.replaceAll("\u001b\\[\\d+m", "")).isEqualTo(render(plan));
    }

    /** The impact comes from the effects of a plan's steps. */
    private static Plan withSteps(Change.Update update) {
        Plan plan = plan(update);
        Step step = SamplePlans.step(update.address().toString(), "Update");
        List<Effect> effects = List.of(new Effect.StopsTasks(update.address(), TaskStop.RESTART));
        PlannedStep planned = new PlannedStep("update", step, new TreeSet<>(), true, ResourceStatus.CHANGING, effects);
        return new Plan(
                plan.topology(),
                plan.digest(),
                plan.lineage(),
                plan.serial(),
                plan.desired(),
                plan.drift(),
                plan.changes(),
                List.of(planned),
                plan.fingerprints(),
                plan.outputs(),
                plan.sources(),
                plan.variables(),
                plan.warnings(),
                List.of(),
                PlanMetadata.NONE);
    }

    private static String render(Plan plan) {
        return render(plan, PlanDetail.SHORT, TextWidth.PIPE);
    }

    private static String render(Plan plan, PlanDetail detail, TextWidth width) {
        return PlanView.render(plan, Components.real().types(), new TreeMap<>(), AnsiStyle.PLAIN, detail, width);
    }
}

package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.image.RebuiltTags;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that skep neither queries nor resolves a registry for an image that the topology preloads. */
@Tag("long")
class PreloadedImagesTest extends PreloadFixture {
    @Test
    void a_first_apply_asks_no_registry_although_the_archive_is_built_after_the_plan() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB, "web:1");
        fleet.world.engine("m").registry().denyImage("web:1", "no such host");
        fleet.edit(ENGINE, PRELOADING);

        assertThat(apply(fleet)).doesNotContainIgnoringCase("warning");

        assertThat(lookups(fleet)).isEmpty();
        assertThat(deployed(fleet)).containsExactly("web:1");
    }

    @Test
    void a_new_tag_in_a_rebuilt_archive_of_the_workers_is_loaded_before_the_rollout() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB, "web:1");
        fleet.edit(ENGINE + WORKER, PRELOADING + WORKER);
        apply(fleet);
        writeArchive("second.tar", "web:2");
        fleet.edit("first.tar", "second.tar");
        fleet.edit("web:1", "web:2");

        fleet.runSuccessfully("plan", "-out=saved");
        String output = fleet.runSuccessfully("apply", "saved");

        assertThat(output)
                .containsSubsequence("Load image archives on w", "Load image archives on w", "Update service web");
        assertThat(lookups(fleet)).isEmpty();
        assertThat(deployed(fleet)).containsExactly("web:2");
    }

    @ParameterizedTest
    @CsvSource({"never", "changed"})
    void an_archive_that_fails_to_build_leaves_a_renamed_service_running(String policy) throws Exception {
        Fleet fleet = fleet(
                ARCHIVE + "service \"proxy\" { image = \"nginx:1\"  resolve_image = \"" + policy + "\" }\n", "web:1");
        fleet.edit(ENGINE + WORKER, PRELOADING + WORKER);
        apply(fleet);
        fleet.edit("first.tar", "absent.tar");
        fleet.edit("proxy", "front");

        assertThat(fleet.run("apply", "-auto-approve").exit()).isNotZero();

        assertThat(fleet.swarm().objects("services"))
                .map(service -> service.at("/Spec/Name").asString())
                .containsExactly("proxy");
    }

    @Test
    void a_rebuilt_archive_is_loaded_before_an_update_that_keeps_the_tag() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB, "web:1");
        fleet.edit(ENGINE + WORKER, PRELOADING + WORKER);
        apply(fleet);
        fleet.edit("first.tar", "absent.tar");
        fleet.edit("\"web:1\" }", "\"web:1\"  force_update = 1 }");

        assertThat(fleet.run("apply", "-auto-approve").out())
                .contains("force_update")
                .doesNotContain("Update service web");
    }

    @Test
    void a_node_that_leaves_is_drained_before_a_preloaded_image_is_rolled_out() throws Exception {
        String extra = "host \"x\" {\ndriver \"simulated\" {}\n" + PRELOADING + WORKER + "\n}\n";
        Fleet fleet = fleet(ARCHIVE + WEB.replace("web:1", "old:1") + extra, "web:1");
        fleet.edit(ENGINE, PRELOADING);
        apply(fleet);
        fleet.edit("old:1", "web:1");
        fleet.edit(extra, "");

        assertThat(apply(fleet)).containsPattern("(?s)Drain x[^\n]*: done.*Update service web \\.\\.\\.");
    }

    @Test
    void other_images_are_pinned_by_apply_while_an_archive_is_missing_and_by_the_plan_afterwards() throws Exception {
        Fleet fleet = fleet(ARCHIVE + "service \"cache\" { image = \"redis:7\" }\n", "web:1");
        fleet.world.engine("m").registry().stubImage("redis:7", DIGEST);
        fleet.world.engine("m").registry().stubImage("redis:8", DIGEST);
        fleet.edit(ENGINE + WORKER, PRELOADING + WORKER);

        apply(fleet);
        assertThat(deployed(fleet)).containsExactly("redis:7@" + DIGEST);

        fleet.edit("redis:7", "redis:8");
        assertThat(fleet.runSuccessfully("plan")).contains("redis:8@" + DIGEST);
    }

    @Test
    void a_stack_and_a_name_that_is_unknown_until_apply_use_the_preloaded_image() throws Exception {
        Fleet fleet = fleet(ARCHIVE + """
                network "front" {}
                service "late" { image = network.front.network_id == "" ? "other:1" : "web:1" }
                stack "shop" { compose = "compose.yaml" }
                """, "web:1");
        Files.writeString(directory.resolve("compose.yaml"), "services: {app: {image: 'docker.io/library/web:1'}}\n");
        fleet.edit(ENGINE, PRELOADING);

        assertThat(apply(fleet)).contains("image = (known after apply)");

        assertThat(lookups(fleet)).isEmpty();
        assertThat(deployed(fleet)).containsExactlyInAnyOrder("web:1", "docker.io/library/web:1");
    }

    @Test
    void a_service_that_is_already_pinned_keeps_its_digest() throws Exception {
        // The plan stores the digest of the first. Apply resolves the second, so only the swarm knows its digest.
        Fleet fleet = fleet(WEB + """
                network "front" {}
                service "late" { image = network.front.network_id == "" ? "other:1" : "web:1" }
                """, "web:1");
        fleet.world.engine("m").registry().stubImage("web:1", DIGEST);
        apply(fleet);
        int earlierLookups = lookups(fleet).size();
        fleet.edit("swarm {}\n", "swarm {}\n" + ARCHIVE);
        fleet.edit(ENGINE, PRELOADING);
        assertThat(apply(fleet)).doesNotContain("service.");
        List<String> tasks = taskIds(fleet);

        fleet.edit("\"web:1\" }", "\"web:1\"  labels = { team = \"shop\" } }");
        assertThat(apply(fleet)).contains("Update service web", "Update service late");

        assertThat(deployed(fleet)).containsExactly("web:1@" + DIGEST, "web:1@" + DIGEST);
        assertThat(taskIds(fleet)).isNotEmpty().isEqualTo(tasks);
        assertThat(lookups(fleet)).hasSize(earlierLookups);
    }

    @Test
    void a_replaced_archive_is_a_change_and_only_a_replaced_image_is_drift() throws Exception {
        Fleet fleet = fleet(WEB, "web:1");
        fleet.edit(ENGINE, PRELOADING_FIRST);
        apply(fleet);

        writeArchive("first.tar", "web:1", "b2");
        assertThat(plan(fleet)).contains("first.tar (changed)").doesNotContain("outside of skep", "Warning");
        assertThat(apply(fleet)).contains("Load image archives on m");

        nameImage(fleet, "c3", "web:1");
        assertThat(plan(fleet)).contains("outside of skep").doesNotContain("(changed)", "Warning");
    }

    @Test
    void a_service_leaves_a_tag_that_a_pull_has_taken_from_its_archive() throws Exception {
        Fleet fleet = fleet(WEB, "web:1");
        fleet.edit(ENGINE, PRELOADING_FIRST);
        apply(fleet);
        nameImage(fleet, "c3", "web:1");

        assertThat(apply(fleet)).doesNotContain("Warning");

        assertThat(deployed(fleet)).singleElement().asString().matches("web:1-skep-\\p{XDigit}{12}");
        assertThat(lookups(fleet)).isEmpty();
    }

    @Test
    void a_rebuilt_archive_is_rolled_out_and_each_build_can_come_back() throws Exception {
        Fleet fleet = fleet(WEB + "service \"db\" { image = \"db:1\" }\n", "web:1");
        writeArchive("db.tar", "db:1");
        fleet.edit(ENGINE, PRELOADING_FIRST.replace("]", ", \"db.tar\"]"));
        apply(fleet);
        assertThat(deployed(fleet)).containsExactlyInAnyOrder("web:1", "db:1");

        writeArchive("first.tar", "web:1", "b2");
        assertThat(apply(fleet))
                .containsSubsequence("Load image archives", "Update service web")
                .doesNotContain("service db", "Warning");
        assertThat(imagesOfTasks(fleet)).doesNotContain("web:1-skep-first");
        List<String> second = deployed(fleet);
        writeArchive("first.tar", "web:1", "c3");
        assertThat(apply(fleet)).doesNotContain("outside of skep");
        assertThat(deployed(fleet)).contains("db:1").isNotEqualTo(second);

        fleet.runSuccessfully("rollback", "web", "-auto-approve");
        assertThat(deployed(fleet)).isEqualTo(second);
        fleet.runSuccessfully("rollback", "web", "-to=1", "-auto-approve");
        assertThat(deployed(fleet)).containsExactlyInAnyOrder("web:1-skep-first", "db:1");

        assertThat(apply(fleet)).contains("release-held");
        assertThat(deployed(fleet)).contains("web:1-skep-first");
        writeArchive("first.tar", "web:1", "d4");
        assertThat(apply(fleet)).doesNotContain("release-held");
        assertThat(deployed(fleet)).doesNotContain("web:1-skep-first");
    }

    @Test
    void a_first_rebuild_that_fails_goes_back_to_the_image_that_ran() throws Exception {
        Fleet fleet = fleet(WEB, "web:1");
        fleet.edit(ENGINE, PRELOADING_FIRST);
        apply(fleet);
        writeArchive("first.tar", "web:1", "b2");
        fleet.swarm().crashes(RebuiltTags.ofBuild("web:1", new TreeSet<>(Set.of("sha256:b2"))), "broken");

        RunResult result = fleet.run("apply", "-auto-approve");

        assertThat(result.exit()).as(result.out()).isEqualTo(10);
        assertThat(deployed(fleet)).containsExactly("web:1-skep-first");
        writeArchive("first.tar", "web:1", "c3");
        apply(fleet);
        assertThat(fleet.swarm()
                        .objects("services")
                        .getFirst()
                        .at("/Spec/UpdateConfig/FailureAction")
                        .asString())
                .isEqualTo("rollback");
    }

    @Test
    void an_archive_that_the_apply_rebuilds_is_rolled_out_by_that_apply() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB + "service \"cache\" { image = \"redis:7\" }\n", "web:1");
        fleet.edit(ENGINE, PRELOADING);
        apply(fleet);
        Set<String> builds = new TreeSet<>();

        writeArchive("first.tar", "web:1", "b2");
        Files.delete(directory.resolve("web.tar"));
        assertThat(apply(fleet)).contains("(known after apply)").doesNotContain("service cache", "next apply");
        builds.addAll(deployed(fleet));

        writeArchive("second.tar", "web:1", "c3");
        fleet.edit("first.tar", "second.tar");
        fleet.runSuccessfully("plan", "-out=saved");
        fleet.runSuccessfully("apply", "saved");
        builds.addAll(deployed(fleet));

        assertThat(builds)
                .filteredOn(image -> image.startsWith("web"))
                .hasSize(2)
                .allMatch(RebuiltTags::isBuild);
        assertThat(plan(fleet)).contains("No changes").doesNotContain("outside of skep");
    }

    @Test
    void an_archive_that_the_apply_builds_with_the_same_image_restarts_nothing() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB, "web:1");
        fleet.edit(ENGINE, PRELOADING);
        apply(fleet);
        List<String> tasks = taskIds(fleet);
        Files.delete(directory.resolve("web.tar"));

        apply(fleet);

        assertThat(deployed(fleet)).containsExactly("web:1");
        assertThat(taskIds(fleet)).isNotEmpty().isEqualTo(tasks);
        assertThat(plan(fleet)).doesNotContain("outside of skep");
    }

    private static List<String> imagesOfTasks(Fleet fleet) {
        return fleet.swarm().objects("tasks").stream()
                .map(task -> task.at("/Spec/ContainerSpec/Image").asString())
                .toList();
    }

    @Test
    void apply_checks_the_platforms_of_an_image_that_an_unbuilt_archive_kept_from_the_plan() throws Exception {
        Fleet fleet = fleet(ARCHIVE + "service \"cache\" { image = \"redis:7\" }\n", "web:1");
        fleet.world.engine("m").registry().stubImage("redis:7", DIGEST, "linux/s390x");
        fleet.edit(ENGINE, PRELOADING);

        RunResult result = fleet.run("apply", "-auto-approve");

        assertThat(result.exit()).isNotZero();
        assertThat((result.out() + result.err()).replaceAll("\\s+", " "))
                .contains("No node can run the image", "supports only linux/s390x", "Use an image built for");
        assertThat(deployed(fleet)).isEmpty();
    }

    @Test
    void a_stack_is_not_advised_to_set_resolve_image() throws Exception {
        Fleet fleet = fleet("stack \"shop\" { compose = \"compose.yaml\" }\n", "web:1");
        Files.writeString(directory.resolve("compose.yaml"), "services: {app: {image: 'web:1'}}\n");
        fleet.world.engine("m").registry().denyImage("web:1", "no such host");
        assertThat(plan(fleet)).contains("Cannot resolve image", "is up").doesNotContain("set resolve_image");

        fleet.edit(ENGINE, PRELOADING_FIRST);
        assertThat(apply(fleet)).doesNotContain("Warning");
    }

    @Test
    void a_stack_that_runs_an_archive_keeps_it_when_it_is_to_pull_always() throws Exception {
        Fleet fleet = fleet("stack \"shop\" { compose = \"compose.yaml\" }\n", "web:1");
        Files.writeString(directory.resolve("compose.yaml"), "services: {app: {image: 'web:1'}}\n");
        fleet.edit(ENGINE, PRELOADING_FIRST);
        apply(fleet);
        fleet.world.engine("m").registry().stubImage("web:1", DIGEST);

        Files.writeString(
                directory.resolve("compose.yaml"), "services: {app: {image: 'web:1', pull_policy: always}}\n");

        assertThat(plan(fleet)).contains("No changes");
    }

    @Test
    void a_plan_names_every_replaced_archive_beside_a_new_one() throws Exception {
        Fleet fleet = fleet(WEB, "web:1");
        writeArchive("second.tar", "api:1");
        writeArchive("third.tar", "db:1");
        fleet.edit(ENGINE, PRELOADING_FIRST);
        fleet.edit("[\"first.tar\"", "[\"second.tar\", \"first.tar\"");
        apply(fleet);
        writeArchive("first.tar", "web:1", "b2");
        writeArchive("second.tar", "api:1", "c3");
        fleet.edit("\"first.tar\"]", "\"first.tar\", \"third.tar\"]");

        assertThat(apply(fleet)).contains("first.tar (changed)", "second.tar (changed)", "\"third.tar\"");
    }

    @Test
    void resolve_image_always_prefers_the_registry() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB.replace(" }", "  resolve_image = \"always\" }"), "web:1");
        fleet.world.engine("m").registry().stubImage("web:1", DIGEST);
        fleet.edit(ENGINE, PRELOADING);

        apply(fleet);

        assertThat(deployed(fleet)).containsExactly("web:1@" + DIGEST);
    }

    @Test
    void an_archive_on_a_host_outside_the_swarm_does_not_count() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB + "host \"x\" {\ndriver \"simulated\" {}\n" + PRELOADING + "\n}\n", "web:1");
        fleet.world.engine("m").registry().stubImage("web:1", DIGEST);

        apply(fleet);

        assertThat(deployed(fleet)).containsExactly("web:1@" + DIGEST);
    }

    @Test
    void doctor_resolves_a_registry_only_on_the_hosts_that_pull_from_it() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB.replace("web:1", "shop.invalid/web:1"), "shop.invalid/web:1");
        fleet.edit(ENGINE + WORKER, PRELOADING + WORKER);
        apply(fleet);

        assertThat(doctor(fleet)).containsOnlyOnce("cannot resolve shop.invalid");
        assertThat(fleet.runSuccessfully("doctor", "-no-ports", "-json")).containsPattern("\"resolves\": ?false");

        fleet.edit("web:1\" }", "web:1\"  constraints = [\"node.role==worker\"] }");
        assertThat(doctor(fleet)).doesNotContain("cannot resolve");
    }

    @Test
    void doctor_says_which_registries_an_unbuilt_archive_kept_it_from_resolving() throws Exception {
        Fleet fleet = fleet(ARCHIVE + WEB.replace("web:1", "shop.invalid/web:1"), "shop.invalid/web:1");
        fleet.edit(ENGINE, PRELOADING);
        apply(fleet);
        assertThat(fleet.runSuccessfully("doctor", "-no-ports", "-json"))
                .containsPattern("\"resolves\": ?true")
                .doesNotContain("did not resolve");

        Files.delete(directory.resolve("web.tar"));

        assertThat(fleet.runSuccessfully("doctor", "-no-ports", "-json"))
                .contains("skep did not resolve shop.invalid")
                .containsPattern("\"resolves\": ?null")
                .doesNotContainPattern("\"resolves\": ?true");
    }

    @ParameterizedTest
    @CsvSource({"node.hostname==m, false", "node.role!=worker, false", "node.labels.by_hand==yes, true"})
    void doctor_leaves_out_the_hosts_that_constraints_exclude(String constraint, boolean checksWorkers)
            throws Exception {
        Fleet fleet = fleet(
                "service \"web\" { image = \"shop.invalid/web:1\"  constraints = [\"" + constraint + "\"] }\n",
                "web:1");

        String output = doctor(fleet);

        assertThat(output).contains("m: the host cannot resolve shop.invalid");
        assertThat(output.contains("The same applies to w-0, w-1")).as(output).isEqualTo(checksWorkers);
    }

    @Test
    void the_preflight_resolves_the_registries_of_images_that_no_archive_has_or_may_have() throws Exception {
        Fleet fleet = fleet(ARCHIVE + """
                service "web" { image = "shop.invalid/web:1" }
                service "cache" { image = "other.invalid:5000/redis:7" }
                host "x" { driver "simulated" {} }
                host "y" { driver "simulated" {} }
                """, "shop.invalid/web:1");
        apply(fleet);
        String joining = "\" { driver \"simulated\" {}\n" + PRELOADING + WORKER + " }";

        fleet.edit("x\" { driver \"simulated\" {} }", "x" + joining);
        assertThat(apply(fleet))
                .contains("x: the host cannot resolve other.invalid")
                .doesNotContain("shop.invalid");

        writeArchive("second.tar", "other.invalid:5000/redis:7");
        fleet.edit("first.tar", "second.tar");
        fleet.edit("y\" { driver \"simulated\" {} }", "y" + joining);
        assertThat(apply(fleet)).contains("Running preflight checks").doesNotContain("cannot resolve");
    }
}

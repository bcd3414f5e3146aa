package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.components.Components;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.SwarmService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The state, journal and saved plan in the projects of {@code stored.tar.gz} are still usable. */
@Tag("long")
class StoredProjectsTest {
    /** What version 2 of {@code adapt} gives a service that version 1 deployed. */
    private static final Set<String> TRANSLATED_FIELDS = Set.of("health", "network", "sysctls", "wait");

    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void an_unencrypted_state_plans_no_changes(Release release) throws Exception {
        assertDeployed(release, release.stored("clear", target));
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void an_encrypted_state_plans_no_changes(Release release) throws Exception {
        Project project = release.stored("sealed", target);
        project.expectExit(1, "state", "list");

        project.setEnv("SKEP_STATE_PASSPHRASE", Project.PASSPHRASE);

        assertDeployed(release, project);
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void a_saved_plan_applies(Release release) throws Exception {
        Project project = release.stored("saved-plan", target);
        List<String> services = release.lines("addresses").stream()
                .filter(address -> address.startsWith("service."))
                .toList();

        assertThat(project.json("show", "-json", "next.plan")
                        .at("/impact/drains")
                        .isArray())
                .isTrue();
        assertThat(project.run("show", "-html", "next.plan")).contains(services);
        assertThat(project.run("show", "-markdown", "next.plan")).contains(services);
        project.run("apply", "next.plan");

        assertDeployed(release, project);
    }

    @ParameterizedTest
    @CsvSource({"plan-7-reboot.json, false", "plan-8.json, true"})
    void a_saved_plan_says_that_a_reboot_is_certain_only_from_format_8(String fixture, boolean certain)
            throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats", fixture), project.file("next.plan"));

        JsonNode reboot = project.json("show", "-json", "next.plan").at("/impact/reboots/0");

        assertThat(reboot.path("address").asString()).isEqualTo("host.a");
        assertThat(reboot.path("certain").asBoolean()).isEqualTo(certain);
    }

    @ParameterizedTest
    @CsvSource({"plan-8-update.json, false", "plan-9.json, true"})
    void the_update_of_a_saved_plan_keeps_a_release_only_from_format_9(String fixture, boolean keeps) {
        Plan plan = PlanFile.read(
                Path.of("src/test/resources/formats", fixture),
                Components.real().types(),
                StateEncryption.NONE);

        assertThat(plan.releases().values().stream().flatMap(record -> record.attempt().stream()))
                .containsExactlyElementsOf(keeps ? List.of(new io.skep.plans.release.Release(2, 1)) : List.of());
    }

    /** 0.7.0 saved this plan after an edit that restarts an engine, with {@code -replace} for another host. */
    @Test
    void a_saved_plan_of_format_9_names_what_induces_its_changes() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-9-induced.json"), project.file("next.plan"));

        assertThat(project.run("show", "-full", "next.plan").replaceAll("\\s+", " "))
                .contains("its host is replaced", "its engine restarts; the node goes out of service")
                .doesNotContain("(replaced)", "its engine is replaced");
        assertThat(project.json("show", "-json", "next.plan").toString()).doesNotContain("inducedBy");
    }

    @Test
    void a_saved_plan_of_format_9_needs_consent_to_the_hazards_that_refuse_today() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-9-hazards.json"), project.file("next.plan"));

        assertThat(project.json("show", "-json", "next.plan").path("warnings"))
                .extracting(warning -> warning.path("id").asString() + " " + warning.path("refuses"))
                .containsExactlyInAnyOrder("compose-host-access-ignored true", "port-on-all-addresses true");
        project.expectExit(8, "apply", "next.plan");
        project.run("apply", "-accept=port-on-all-addresses", "-accept=compose-host-access-ignored", "next.plan");
    }

    /** The project has a built, a preloaded and a kept image. Its saved plan releases {@code shop/web:2}. */
    @Test
    void the_image_resources_of_0_7_0_become_one_for_each_node() throws Exception {
        Path directory = Tar.extract(Path.of("src/test/resources/formats/images-0.7.0.tar.gz"), "shop", target);
        Project project = new Project(
                directory,
                Files.getLastModifiedTime(directory.resolve("saved.plan"))
                        .toInstant()
                        .plusSeconds(3600));

        assertThat(project.run("state", "list").lines().filter(address -> address.contains("_images.")))
                .containsExactly("node_images.all[\"m\"]", "node_images.all[\"w\"]");
        assertThat(project.run("state", "show", "node_images.all[\"m\"]")).contains("image.app", "service.web");
        assertThat(project.run("apply", "saved.plan")).doesNotContain("service api", "service app");
        project.assertEmptyPlanAfterUpgrade();
    }

    /** 0.7.0 saved this plan for its project {@code clear}, whose scripts it took to be current. */
    @Test
    void outdated_scripts_do_not_make_a_saved_plan_of_0_7_0_stale() throws Exception {
        Project project = Release.sinceSeventh().getFirst().stored("clear", target);
        Files.copy(Path.of("src/test/resources/formats/plan-9-scripts.json"), project.file("next.plan"));

        assertThat(project.run("apply", "next.plan")).contains("1 added, 0 changed, 0 destroyed");
        assertThat(project.run("plan", "-full"))
                .contains("backup.db", "prune.manager", "job_timers.manager", "\"outdated\" -> \"active\"")
                .doesNotContain("outside of skep");
    }

    @Test
    void a_simulation_of_a_newer_format_is_refused() throws Exception {
        Project project = Release.first().getFirst().stored("clear", target);
        Files.writeString(project.file(".skep/simulated/world"), "format\t3\n", StandardOpenOption.APPEND);

        assertThat(project.expectExit(1, "plan").err()).contains("newer skep (format 3");
    }

    @Test
    void a_saved_plan_of_format_10_keeps_its_consent() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-10.json"), project.file("next.plan"));

        assertThat(project.json("show", "-json", "next.plan")
                        .at("/accepted_warnings/0/location")
                        .asString())
                .isEqualTo("-accept");
        project.run("apply", "next.plan");
    }

    @Test
    void a_kept_release_of_format_1_has_its_services() throws Exception {
        KeptRelease release = new KeptRelease(
                List.of(EngineJson.parse(Files.readString(Path.of("src/test/resources/formats/kept-release-1.json")))));

        assertThat(release.subject()).isEqualTo("service web");
        assertThat(release.number()).isEqualTo(2);
        assertThat(release.services()).extracting(SwarmService::image).containsExactly("web:1");
    }

    @Test
    void a_saved_plan_of_format_7_keeps_what_it_leaves_out() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-7.json"), project.file("next.plan"));

        JsonNode plan = project.json("show", "-json", "next.plan");

        assertThat(plan.at("/silent_hosts/0").asString()).isEqualTo("host.c");
        assertThat(plan.path("deferred_changes").findValuesAsString("address")).containsExactly("engine.c", "node.c");
        assertThat(plan.path("unselected_changes").findValuesAsString("address"))
                .containsExactly("service.api");
    }

    @Test
    void a_saved_plan_of_format_6_keeps_its_warnings_and_acceptances() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-6.json"), project.file("next.plan"));

        JsonNode plan = project.json("show", "-json", "next.plan");

        assertThat(plan.path("warnings").findValuesAsString("id")).containsExactly("port-on-all-addresses");
        assertThat(plan.path("accepted_warnings").findValuesAsString("reason")).containsExactly("A lab.");
        assertThat(plan.path("complete").asBoolean()).isTrue();
    }

    @Test
    void the_warnings_of_a_saved_plan_of_format_5_count_as_hazards() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-5.json"), project.file("next.plan"));

        assertThat(project.run("show", "next.plan"))
                .contains("[hazard: unclassified]")
                .doesNotContain("skep explain");
        assertThat(project.expectExit(8, "apply", "-strict", "next.plan").err()).contains("unclassified");
    }

    @Test
    void a_saved_plan_of_format_5_keeps_its_effects() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-5.json"), project.file("next.plan"));

        JsonNode impact = project.json("show", "-json", "next.plan").path("impact");

        assertThat(impact.path("drains").findValuesAsString("purpose")).containsExactly("replace", "restart");
        assertThat(impact.path("losses").findValuesAsString("address")).containsExactly("host.w", "volume.data[0]");
    }

    @Test
    void a_saved_plan_of_format_4_opens_with_its_targets() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-4.json"), project.file("next.plan"));

        assertThat(project.json("show", "-json", "next.plan").path("resource_changes"))
                .extracting(change -> change.path("address").asString())
                .containsExactly("host.a[1]");
    }

    @Test
    void a_saved_plan_of_format_3_keeps_its_forecast() throws Exception {
        Project project = new Project(target);
        Files.copy(Path.of("src/test/resources/formats/plan-3.json"), project.file("next.plan"));

        assertThat(project.json("show", "-json", "next.plan").at("/impact/left_behind"))
                .hasToString("[{\"address\":\"service.db\",\"volumes\":[\"data\"]}]");
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void a_killed_apply_converges_on_the_hosts_in_its_journal(Release release) throws Exception {
        Project project = release.stored("killed", target);
        int hosts = (int) project.run("state", "list")
                .lines()
                .filter(address -> address.startsWith("host."))
                .count();

        project.expectExit(2, "plan", "-detailed-exitcode", "-out=resume.plan");
        assertThat(project.json("show", "-json", "resume.plan").path("resource_changes"))
                .filteredOn(change -> change.path("type").asString().equals("host"))
                .extracting(change -> change.at("/change/actions/0").asString())
                .containsOnly("no-op")
                .hasSize(hosts);
        project.run("apply", "resume.plan");

        project.assertEmptyPlan();
        JsonNode swarm = project.json("status", "-json").path("swarm");
        assertThat(swarm.path("nodes")).hasSize(hosts);
        assertThat(swarm.at("/services/0/running").asInt())
                .isPositive()
                .isEqualTo(swarm.at("/services/0/wanted").asInt());
    }

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_2)
    void the_history_lists_the_apply_and_what_it_created(Release release) throws Exception {
        JsonNode runs = release.stored("clear", target).json("history", "-json").path("runs");

        assertThat(runs).hasSize(1);
        assertThat(runs.at("/0/command").asString()).isEqualTo("apply");
        assertThat(runs.at("/0/changes").findValuesAsString("address")).containsAll(release.lines("addresses"));
    }

    /** Removing a host's settings reads the undo records that the release left there. */
    @ParameterizedTest
    @MethodSource(Release.SINCE_0_3)
    void host_settings_are_undone(Release release) throws Exception {
        Project project = release.stored("clear", target);

        project.run("destroy", "-auto-approve", "-target=file.*", "-target=sysctl.*");

        assertThat(project.run("state", "list")).contains("host.manager").doesNotContain("file.", "sysctl.");
        project.run("apply", "-auto-approve");
        assertDeployed(release, project);
    }

    @ParameterizedTest
    @MethodSource(Release.SINCE_0_3)
    void the_module_lock_file_selects_the_cached_commit(Release release) throws Exception {
        Project project = release.stored("clear", target);
        project.run("validate");

        Files.delete(project.file("skep.lock"));

        assertThat(project.expectExit(1, "validate").err()).contains("skep.lock");
    }

    /** The empty plan shows that the state holds nothing else. */
    private static void assertDeployed(Release release, Project project) throws IOException {
        assertThat(project.run("state", "list").lines())
                .containsAll(release.lines("addresses").stream()
                        .map(address -> address.replace("kept_images.", "node_images."))
                        .toList());
        boolean hadVersion1 = Files.readString(project.file("main.hcl")).contains("adapt {}");
        project.assertEmptyPlanAfterUpgrade(hadVersion1 ? TRANSLATED_FIELDS : Set.of());
    }
}

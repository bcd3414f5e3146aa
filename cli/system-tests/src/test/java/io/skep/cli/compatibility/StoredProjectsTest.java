package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The state, journal and saved plan in the projects of {@code stored.tar.gz} are still usable. */
class StoredProjectsTest {
    private static final List<String> SHOP = List.of(
            "config.shop_page",
            "engine.manager",
            "engine.worker[0]",
            "engine.worker[1]",
            "host.manager",
            "host.worker[0]",
            "host.worker[1]",
            "network.shop_default",
            "network.shop_front",
            "node.manager",
            "node.worker[0]",
            "node.worker[1]",
            "secret.shop_db_password",
            "service.shop_cache",
            "service.shop_db",
            "service.shop_web",
            "swarm.cluster");

    @TempDir
    private Path target;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void an_unencrypted_state_plans_no_changes(Release release) throws Exception {
        assertShopIsDeployed(release.stored("clear", target));
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void an_encrypted_state_plans_no_changes(Release release) throws Exception {
        Project project = release.stored("sealed", target);
        project.expectExit(1, "state", "list");

        project.setEnv("SKEP_STATE_PASSPHRASE", Project.PASSPHRASE);

        assertShopIsDeployed(project);
    }

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void a_saved_plan_applies(Release release) throws Exception {
        Project project = release.stored("saved-plan", target);

        assertThat(project.json("show", "-json", "next.plan")
                        .at("/impact/drains")
                        .isArray())
                .isTrue();
        assertThat(project.run("show", "-html", "next.plan")).contains("service.shop_cache");
        assertThat(project.run("show", "-markdown", "next.plan")).contains("service.shop_cache");
        project.run("apply", "next.plan");

        assertShopIsDeployed(project);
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
        assertThat(project.run("state", "list").lines())
                .filteredOn(address -> address.startsWith("host."))
                .hasSize(23);

        project.expectExit(2, "plan", "-detailed-exitcode", "-out=resume.plan");
        assertThat(project.json("show", "-json", "resume.plan").path("resource_changes"))
                .filteredOn(change -> change.path("type").asString().equals("host"))
                .extracting(change -> change.at("/change/actions/0").asString())
                .containsOnly("no-op");
        project.run("apply", "resume.plan");

        project.assertEmptyPlan();
        JsonNode swarm = project.json("status", "-json").path("swarm");
        assertThat(swarm.path("nodes")).hasSize(23);
        assertThat(swarm.at("/services/0/running").asInt()).isEqualTo(40);
    }

    private static void assertShopIsDeployed(Project project) {
        assertThat(project.run("state", "list").lines()).containsExactlyInAnyOrderElementsOf(SHOP);
        project.assertEmptyPlan();
    }
}

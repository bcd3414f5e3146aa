package io.skep.cli.scenarios.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.scenarios.language.GitRepository;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each view names a release by its number, its commit, its user and its time. */
@Tag("long")
@Tag("tools")
class ReleaseNamesTest extends FleetFixture {
    private static final String TIME = "2026-01-01 \\d\\d:\\d\\d UTC";

    private GitRepository repository;
    private String first = "";

    @BeforeEach
    void releaseOnce() throws Exception {
        writeTopology("""
                host "m" {
                  driver "simulated" {}
                  engine {}
                  swarm { role = "manager" }
                }
                stack "shop" { compose = "compose.yaml" }
                """);
        repository = GitRepository.create(directory, "sha1");
        first = commit("web:1");
        actAs("ann");
        succeed("apply", "-auto-approve");
    }

    @Test
    void a_saved_plan_has_the_commit_and_its_apply_the_user() throws Exception {
        String second = commit("web:2");
        String planned =
                "shop: will be release 2 (" + brief(second) + "), after release 1 (" + brief(first) + ") by ann";
        assertThat(unwrappedOutput(0, "plan", "-out=next.plan")).contains(planned);
        assertThat(succeed("show", "-markdown", "next.plan")).contains(planned);
        assertThat(succeed("show", "-json", "next.plan")).contains("\"number\":2,\"commit\":\"" + second);

        repository.git("commit", "--allow-empty", "--message=Later");
        actAs("bob");
        String name = "shop: release 2 \\(" + brief(second) + "\\) by bob, " + TIME;

        assertThat(unwrappedOutput(0, "apply", "next.plan")).containsPattern(name + ", is live Apply complete!");
        assertThat(unwrap(skep.run("status").out())).containsPattern(name);
        assertThat(unwrap(skep.run("status", "-full").out())).containsPattern(name);
        assertThat(skep.run("status", "-json").out())
                .contains("\"number\":2,\"commit\":\"" + second + "\",\"dirty\":false,\"user\":\"bob\"");
        assertThat(unwrappedOutput(0, "history")).contains("stack shop succeeded release 2 (" + brief(second) + ")");
        assertThat(succeed("history", "-json")).contains("\"commit\":\"" + first);
    }

    @Test
    void an_uncommitted_change_is_marked_and_its_commit_releases_nothing() throws Exception {
        write("compose.yaml", compose("web:2"));
        assertThat(succeed("apply", "-auto-approve", "-json")).contains("\"dirty\":true,\"user\":\"ann\"");

        commit("web:2");

        succeed("plan", "-detailed-exitcode");
        assertThat(skep.run("status").out()).contains("shop: release 2 (" + brief(first) + "-dirty)");
    }

    @Test
    void after_a_rollback_the_earlier_release_has_its_own_name_again() throws Exception {
        commit("web:2");
        actAs("bob");
        succeed("apply", "-auto-approve");

        succeed("rollback", "shop", "-auto-approve");

        assertThat(unwrap(skep.run("status").out()))
                .containsPattern("shop: release 1 \\(" + brief(first) + "\\) by ann, " + TIME + ", after a rollback");
        assertThat(unwrappedOutput(0, "history")).contains("back to release 1 (" + brief(first) + ")");
    }

    @Test
    void a_release_that_fails_is_not_named_as_the_live_one() throws Exception {
        String second = commit("web:2");
        swarm().lacks("web:2");

        assertThat(skep.run("apply", "-auto-approve").out()).doesNotContain("is live");

        assertThat(unwrap(skep.run("status").out()))
                .contains("shop: release 1 (" + brief(first) + ")")
                .containsPattern("release 2 \\(" + brief(second) + "\\) by ann, " + TIME + ", is unfinished");
    }

    private String commit(String image) throws IOException, InterruptedException {
        return repository.commit("compose.yaml", compose(image));
    }

    private void actAs(String user) {
        skep = skep.with(Map.of("SKEP_ACTOR", user, "PATH", System.getenv("PATH"), "GIT_CONFIG_NOSYSTEM", "1"));
    }

    private static String compose(String image) {
        return "services:\n  web:\n    image: " + image + "\n";
    }

    private static String brief(String commit) {
        return commit.substring(0, 7);
    }
}

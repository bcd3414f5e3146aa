package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The second rule of a hold, for a build whose context has the topology too: only new code ends it. */
@Tag("long")
class HeldBuildsTest extends HoldFixture {
    private String good = "";

    @BeforeEach
    void releaseFirstVersion() throws IOException {
        writeTopology(SWARM + """
                stack "shop" {
                  compose    = "compose.yaml"
                  build      = true
                  build_host = host.m
                }
                config "motd" { value = file("motd.txt") }
                """);
        write("compose.yaml", """
                x-app: &app
                  build: { context: ., args: { COMMIT: one } }
                  env_file: settings
                services:
                  migrate:
                    <<: *app
                    deploy: { mode: replicated-job, restart_policy: { condition: none } }
                  web:
                    <<: *app
                    secrets: [token]
                    deploy: { replicas: 2 }
                secrets:
                  token: { file: secrets/token }
                """);
        write("Dockerfile", "FROM scratch\nCOPY app.py /\n");
        write("app.py", "good");
        write("settings", "MODE=normal\n");
        write("secrets/token", "first-token-value");
        write("motd.txt", "hello");
        apply();
        good = service("web").image();
    }

    @Test
    void edits_of_settings_build_nothing_and_an_edit_of_the_source_ends_the_hold() throws IOException {
        write("app.py", "bad");
        releaseAndRollBack();
        String bad = service("migrate").image();
        long migrations = service("migrate").jobIteration();

        edit("swarm {}", "swarm {}\n# An incident.");
        editCompose(
                "replicas: 2 }", "replicas: 3 }\n    configs: [site]\n  admin:\n    <<: *app\n  other:\n    build: .");
        editCompose("secrets:\n  token", "configs:\n  site: { file: conf/site }\nsecrets:\n  token");
        editCompose("COMMIT: one", "COMMIT: two");
        write("conf/site", "maintenance");
        write("settings", "MODE=incident\n");
        write("secrets/token", "second-token-value");
        write("motd.txt", "sorry");
        write(".env.staging", "MODE=staging\n");

        assertThat(applySaved()).contains("shop_other is not created").doesNotContain("Build image", "Copy images");
        assertThat(images("web", "admin")).containsOnly(good);
        assertThat(env("web")).containsExactly("MODE=incident");
        assertThat(service("web").replicas()).contains(3L);
        assertThat(service("migrate").jobIteration()).isEqualTo(migrations);
        assertHoldLasts();

        write("app.py", "fixed");
        apply();
        assertThat(images("web", "admin", "migrate", "other")).doesNotContain(good, bad);
        assertHoldHasEnded();
    }

    @Test
    void a_fix_that_fails_to_build_leaves_nothing_unfinished_once_it_is_reverted() throws IOException {
        write("app.py", "bad");
        releaseAndRollBack();
        write("app.py", "fixed");
        succeed("plan", "-out=saved");
        write("app.py", "edited since the plan");
        assertThat(skep.run("apply", "saved").exit()).isNotZero();
        assertThat(status()).contains("has an unfinished change");

        write("app.py", "bad");
        apply();

        assertThat(status()).doesNotContain("unfinished");
        assertThat(unwrappedOutput(0, "releases")).doesNotContain("unfinished");
        assertThat(images("web")).containsExactly(good);
        assertHoldLasts();
    }

    @Test
    void a_return_to_the_good_code_ends_the_hold() throws IOException {
        write("app.py", "bad");
        releaseAndRollBack();
        editCompose("replicas: 2", "replicas: 3");
        apply();

        write("app.py", "good");
        apply();

        assertThat(service("web").replicas()).contains(3L);
        assertHoldHasEnded();
    }

    @Test
    void another_argument_is_new_code_if_only_an_argument_was_rolled_back() throws IOException {
        editCompose("COMMIT: one", "COMMIT: two");
        releaseAndRollBack();
        editCompose("replicas: 2", "replicas: 3");
        apply();
        assertThat(images("web")).containsExactly(good);

        editCompose("COMMIT: two", "COMMIT: three");
        apply();

        assertThat(images("web")).doesNotContain(good);
        assertHoldHasEnded();
    }

    @Test
    void a_node_that_joins_during_the_hold_gets_the_good_build() throws IOException {
        write("app.py", "bad");
        releaseAndRollBack();

        edit(
                "swarm {}",
                "swarm {}\nhost \"w\" {\n driver \"simulated\" {}\n engine {}\n swarm { role = \"worker\" }\n}");
        editCompose("replicas: 2", "replicas: 6");
        apply();

        assertThat(world.engine("w").images().has(good)).isTrue();
        assertThat(images("web")).containsExactly(good);
        assertHoldLasts();
    }
}

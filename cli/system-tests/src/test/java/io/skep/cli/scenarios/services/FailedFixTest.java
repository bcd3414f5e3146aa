package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.ProcessKiller;
import io.skep.cli.scenarios.harness.ProcessLifetime;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A hold ends only when a release with new code has run whole. After a fix that fails, the stack is held as before. */
@Tag("long")
class FailedFixTest extends HoldFixture {
    private static final String WEB = """
            services:
              web:
                image: app:1
                environment: { FEATURE: good, OLD: "yes" }
                secrets: [token]
                deploy: { replicas: 2 }
            """;
    private static final String OTHERS = """
              migrate:
                image: migrate:1
                deploy: { mode: replicated-job, restart_policy: { condition: none } }
              worker:
                image: worker:1
            """;
    private static final String SECRETS = "secrets:\n  token: { file: token.txt }\n";

    private final ProcessKiller killer = new ProcessKiller();
    private volatile BooleanSupplier dies = () -> false;
    private List<String> goodSecret = List.of();

    @Override
    public Fate fate() {
        return beforeEachCall((host, operation) -> {
            if (dies.getAsBoolean()) {
                killer.lifetime = ProcessLifetime.killedAt(1);
            }
            killer.before(host, operation);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, rollback, app:3",
        "false, true, rollback, app:3",
        "true, false, rollback, app:3",
        "true, true, rollback, app:3",
        "true, false, rollback, migrate:3",
        "false, false, pause, app:3",
        "true, true, pause, app:3"
    })
    void reverting_it_ships_nothing_that_was_rolled_back(
            boolean hasSeveral, boolean isEditedBefore, String failureAction, String crashing) throws IOException {
        hold(hasSeveral, failureAction);
        if (isEditedBefore) {
            editCompose("replicas: 2", "replicas: 2, labels: { incident: open }");
            apply();
        }
        swarm().crashes(crashing, "KeyError");
        writeFix();

        for (int attempt = 0; attempt < 2; attempt++) {
            assertFails();
            assertThat(status()).contains("is rolled back", "shop: release 1");
        }

        assertRevertIsHeld();
        if (hasSeveral) {
            assertThat(images("worker", "migrate")).contains("worker:1").doesNotContain("migrate:2");
        }
        writeFix();
        assertFails();
        editCompose(":3", ":4");
        apply();
        assertThat(images("web")).containsExactly("app:4");
        assertThat(env("web")).contains("FEATURE=fixed");
        assertHoldHasEnded();
    }

    @Test
    void so_it_is_if_its_image_cannot_be_had() throws IOException {
        world.registry().push("worker:1");
        world.registry().push("worker:2");
        hold(true, "rollback");
        world.registry().push("worker:3");
        writeFix();
        succeed("plan", "-out=saved");
        world.registry().takeDown();

        assertThat(skep.run("apply", "saved").exit()).isNotZero();
        assertFails();

        world.registry().bringBack();
        assertRevertIsHeld();
        assertThat(service("worker").image()).startsWith("worker:1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void so_it_is_if_it_was_interrupted(boolean hasSeveral) throws IOException {
        hold(hasSeveral, "rollback");
        writeFix();

        killApplyOnce(() -> service("web").image().equals("app:3"));

        assertThat(status()).contains("is rolled back", "shop: release 1");
        assertRevertIsHeld();
    }

    @Test
    void a_revert_that_is_interrupted_is_an_unfinished_rollback() throws IOException {
        hold(true, "pause");
        swarm().crashes("app:3", "KeyError");
        writeFix();
        assertFails();
        revertFix();

        killApplyOnce(() -> service("web").image().equals("app:1"));

        assertThat(status()).contains("The rollback of stack shop has not finished");
        apply();
        assertThat(images("web", "worker")).containsExactly("app:1", "worker:1");
        assertHoldLasts();
    }

    @Test
    void a_rollback_of_the_fix_holds_both_releases() throws IOException {
        hold(true, "pause");
        swarm().crashes("app:3", "KeyError");
        writeFix();
        assertFails();
        succeed("rollback", "shop", "-auto-approve");
        editCompose("replicas: 2", "replicas: 2, labels: { incident: open }");
        assertThat(apply()).contains("release-held");

        assertRevertIsHeld();
    }

    @Test
    void the_hold_can_still_be_lifted() throws IOException {
        hold(false, "rollback");
        swarm().crashes("app:3", "KeyError");
        writeFix();
        assertFails();
        revertFix();

        succeed("rollback", "-lift", "shop");
        apply();

        assertThat(images("web")).containsExactly("app:2");
        assertHoldHasEnded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"app.py", "compose.yaml"})
    void a_built_fix_is_retried_and_its_revert_is_held(String file) throws IOException {
        writeTopology(SWARM + "stack \"shop\" {\n compose = \"compose.yaml\"\n build = true\n build_host = host.m\n}");
        write("Dockerfile", "FROM scratch\nCOPY app.py /\n");
        writeBuild(file, "good");
        apply();
        String good = service("web").image();
        writeBuild(file, "bad");
        releaseAndRollBack();
        List<String> held = images("web", "worker", "added");

        writeBuild(file, "fixed");
        Pattern.compile(Pattern.quote(good.substring(0, good.lastIndexOf(':'))) + ":[\\w.-]+")
                .matcher(output(0, "plan"))
                .results()
                .map(MatchResult::group)
                .filter(image -> !image.equals(good))
                .forEach(image -> swarm().crashes(image, "KeyError"));
        assertFails();
        assertFails();

        writeBuild(file, "bad");
        editCompose("replicas: 2", "replicas: 3");
        apply();
        assertThat(images("web", "worker", "added")).startsWith(good).isEqualTo(held);
        assertThat(service("web").replicas()).contains(3L);
        assertHoldLasts();

        writeBuild(file, "fixed again");
        apply();
        assertThat(images("web", "worker", "added")).doesNotContainAnyElementsOf(held);
        assertHoldHasEnded();
    }

    /** Gives the build a version, in its source or else in an argument. Each but the good one adds a service. */
    private void writeBuild(String file, String version) throws IOException {
        write("app.py", file.equals("app.py") ? version : "same");
        write(
                "compose.yaml",
                """
                x-app: &app
                  build: { context: ., args: { VERSION: VALUE } }
                services:
                  worker: *app
                  web:
                    <<: *app
                    deploy: { replicas: 2 }
                """.replace("VALUE", file.equals("app.py") ? "same" : version)
                        + (version.equals("good") ? "" : "  added: *app\n"));
    }

    private void hold(boolean hasSeveral, String failureAction) throws IOException {
        String update = failureAction.equals("pause") ? "update { failure_action = \"pause\" }" : "";
        writeTopology(SWARM + "stack \"shop\" {\n compose = \"compose.yaml\"\n" + update + "\n}");
        write("compose.yaml", WEB + (hasSeveral ? OTHERS : "") + SECRETS);
        write("token.txt", "good-token-value");
        apply();
        goodSecret = service("web").template().contentIds();
        editCompose(":1", ":2");
        editCompose("FEATURE: good", "FEATURE: bad");
        write("token.txt", "bad-token-value");
        releaseAndRollBack();
    }

    private void writeFix() throws IOException {
        editCompose(":2", ":3");
        editCompose("FEATURE: bad", "FEATURE: fixed, FIX: added");
        write("token.txt", "fixed-token-value");
    }

    private void revertFix() throws IOException {
        editCompose(":3", ":2");
        editCompose("FEATURE: fixed, FIX: added", "FEATURE: bad");
        write("token.txt", "bad-token-value");
    }

    private void assertFails() {
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();
    }

    private void assertRevertIsHeld() throws IOException {
        revertFix();
        assertThat(apply()).contains("release-held");
        assertThat(images("web")).containsExactly("app:1");
        assertThat(env("web")).containsExactly("FEATURE=good", "OLD=yes");
        assertHoldLasts();
        assertThat(status()).contains("shop: release 1").doesNotContain("half done", "not finished", "failed");

        editCompose("OLD: \"yes\"", "BANNER: sorry");
        editCompose("replicas: 2", "replicas: 3");
        apply();
        assertThat(images("web")).containsExactly("app:1");
        assertThat(env("web")).containsExactly("BANNER=sorry", "FEATURE=good");
        assertThat(service("web").replicas()).contains(3L);
        assertThat(service("web").template().contentIds()).isEqualTo(goodSecret);
        assertHoldLasts();
    }

    private void killApplyOnce(BooleanSupplier condition) {
        dies = condition;
        skep.run("apply", "-auto-approve");
        assertThat(killer.lifetime.hasEnded()).isTrue();
        dies = () -> false;
        killer.lifetime = ProcessLifetime.unlimited();
    }
}

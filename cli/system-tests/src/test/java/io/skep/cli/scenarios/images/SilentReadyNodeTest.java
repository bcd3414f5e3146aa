package io.skep.cli.scenarios.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.plans.remote.LockedOutException;
import io.skep.plans.remote.NoAnswerException;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.simulated.Fate;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests rollouts beside the worker w, whose SSH server is silent while the swarm still gives it tasks. */
@Tag("long")
class SilentReadyNodeTest extends FleetFixture {
    private static final int DEFERRED = 6;

    private volatile boolean isSshDown;
    private volatile boolean keepsSkepOut;

    @BeforeEach
    void applyTopology() throws IOException, InterruptedException {
        write("app/Dockerfile", "FROM scratch\nCOPY . /\n");
        write("app/page", "1");
        PreloadFixture.writeArchive(directory, "cache.tar", "cache:1", "c1");
        writeTopology("""
                host "all" {
                  for_each = { m = "manager", w = "worker" }
                  name     = each.key
                  driver "simulated" {}
                  engine { preload = ["cache.tar"] }
                  swarm { role = each.value }
                }
                image "app" { context = "./app" }
                service "web" {
                  image    = image.app.name
                  replicas = 2
                }
                service "cache" {
                  image    = "cache:1"
                  replicas = 2
                }
                """);
        succeed("apply", "-auto-approve");
    }

    @Test
    void a_new_build_waits_for_the_node() throws IOException {
        isSshDown = true;
        write("app/page", "2");

        assertWaitsForNode("service.web");
    }

    @Test
    void a_new_preloaded_image_waits_for_the_node() throws IOException, InterruptedException {
        isSshDown = true;
        PreloadFixture.writeArchive(directory, "cache.tar", "cache:2", "c2");
        edit("cache:1", "cache:2");

        assertWaitsForNode("service.cache");
    }

    @Test
    void a_plan_does_not_offer_to_give_up_a_host_that_keeps_skep_out() throws IOException {
        isSshDown = true;
        keepsSkepOut = true;
        write("app/page", "2");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve"))
                .contains(
                        "it needs w, which keeps SSH connections out",
                        "The machine runs, but keeps SSH connections out")
                .doesNotContain("-lost");
    }

    @Test
    void images_that_the_node_has_are_scaled() throws IOException {
        isSshDown = true;
        edit("replicas = 2", "replicas = 3");

        assertThat(succeed("apply", "-auto-approve")).contains("2 changed");
    }

    @Test
    void a_new_build_does_not_wait_for_a_node_that_is_down() throws IOException {
        world.takeDown("w");
        write("app/page", "2");

        assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve")).contains("Update service web");
    }

    @Test
    void a_node_whose_engine_the_apply_starts_gets_the_new_build_before_the_rollout() throws IOException {
        world.stopEngine("w");
        write("app/page", "2");

        assertThat(unwrappedOutput(0, "apply", "-auto-approve"))
                .containsSubsequence("its engine is down", "Copy images to w", "Update service web");
        assertNoChanges();
    }

    /** The second apply finds the image on the other node already. */
    private void assertWaitsForNode(String service) {
        for (int run = 0; run < 2; run++) {
            assertThat(unwrappedOutput(DEFERRED, "apply", "-auto-approve"))
                    .contains("~ " + service, "the swarm still gives tasks to w")
                    .doesNotContain("Update service");
        }
        isSshDown = false;
        succeed("apply", "-auto-approve");
        assertNoChanges();
    }

    @Override
    public Fate fate() {
        return new Fate() {
            @Override
            public void before(String host, String operation) throws RemoteException {
                if (isSshDown && host.equals("w") && !operation.equals("find")) {
                    NoAnswerException refusal = new NoAnswerException(host + ": connection refused");
                    throw keepsSkepOut ? new LockedOutException(refusal) : refusal;
                }
            }

            @Override
            public void after(String host, String operation) {}
        };
    }
}

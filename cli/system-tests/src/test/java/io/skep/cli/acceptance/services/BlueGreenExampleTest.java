package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import io.skep.plans.testing.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example {@code blue-green} on three bare hosts. It runs alone, because a CPU-starved node drops requests. */
@Tag("slow")
@Tag("services")
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BlueGreenExampleTest {

    private static final List<String> HOSTS = List.of("manager", "worker-1", "worker-2");

    @TempDir
    private static Path root;

    private Example example;

    @BeforeAll
    void copyExample() throws IOException, InterruptedException {
        example = Example.copyOf("blue-green", "blue-green-test", root);
    }

    @AfterAll
    void removeHosts() throws InterruptedException {
        example.lab().removeAll();
    }

    @Test
    @Order(1)
    void blue_is_live_and_green_is_on_the_preview_port() throws Exception {
        example.skep().succeed("apply", "-auto-approve");

        assertEveryNodeServes("blue, release 1");
        assertThat(HttpTraffic.get(
                        example.skep().succeed("output", "-raw", "preview_url").strip()))
                .containsExactly("green, release 2");
    }

    @Test
    @Order(2)
    void each_switch_is_one_clean_cut_with_no_failed_request() throws Exception {
        try (HttpTraffic traffic = new HttpTraffic(url("worker-1"))) {
            traffic.awaitReplies();
            example.skep().succeed("apply", "-auto-approve", "-var=live=green");
            assertEveryNodeServes("green, release 2");
            example.skep().succeed("plan", "-detailed-exitcode", "-var=live=green");

            example.skep().succeed("apply", "-auto-approve", "-var=live=blue", "-var=blue=3");
            assertEveryNodeServes("blue, release 3");
            traffic.awaitReplies();

            assertThat(traffic.changes()).containsExactly("blue, release 1", "green, release 2", "blue, release 3");
        }
    }

    @Test
    @Order(3)
    void a_switch_to_a_color_without_tasks_is_rolled_back() throws Exception {
        example.edit("replicas          = 2", "replicas = each.key == \"green\" ? 0 : 2");
        example.skep().succeed("apply", "-auto-approve", "-var=blue=3");
        String preview = example.skep().succeed("output", "-raw", "preview_url").strip();
        Await.that("the last green task has stopped")
                .until(
                        () -> new LocalCommand(root, "curl", "-s", "--noproxy", "*", preview)
                                .run()
                                .text(),
                        page -> page.contains("503"));

        try (HttpTraffic traffic = new HttpTraffic(url("worker-2"))) {
            Result refused = example.skep().run("apply", "-auto-approve", "-var=live=green", "-var=blue=3");
            traffic.awaitReplies();

            assertThat(refused.exitCode()).as(refused.text()).isEqualTo(10);
            assertThat(refused.text()).contains("stopped as unhealthy", "refuses green, which has no healthy task");
            assertThat(traffic.changes()).containsExactly("blue, release 3");
        }
    }

    @Test
    @Order(4)
    void a_restarted_proxy_learns_the_live_color() throws Exception {
        example.lab().exec("worker-1", "sh", "-c", "docker rm --force $(docker ps -q --filter name=haproxy-proxy)");

        Await.that("the new proxy answers")
                .until(() -> HttpTraffic.get(url("worker-1")), List.of("blue, release 3")::equals);
    }

    private void assertEveryNodeServes(String page) throws InterruptedException {
        for (String host : HOSTS) {
            assertThat(HttpTraffic.get(url(host))).as(host).containsExactly(page);
        }
    }

    private String url(String host) throws InterruptedException {
        return "http://" + example.lab().address(host) + "/";
    }
}

package io.skep.cli.scenarios.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Main;
import io.skep.cli.components.Components;
import io.skep.cli.context.CommandContext;
import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.terminal.Terminal;
import io.skep.cli.terminal.TextWidth;
import io.skep.swarm.fake.FakeContainers;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests what {@code skep status} shows on a terminal of 80 by 24, for the topology that {@code skep init} writes. */
class StatusScreenTest extends FleetFixture {
    private static final int COLUMNS = 80;
    private static final int ROWS = 24;

    private static final String COMPOSE = """
            name: shop
            services:
              web:
                image: ghcr.io/acme/shop:1.4
                restart: always
              worker:
                image: ghcr.io/acme/worker:1.4
                restart: always
              db:
                image: postgres:17
                restart: always
                environment: { POSTGRES_HOST_AUTH_METHOD: trust }
                volumes: ["pgdata:/var/lib/postgresql/data"]
            volumes:
              pgdata:
            """;

    @BeforeEach
    void deploy() throws IOException {
        write("compose.yaml", COMPOSE);
        succeed("init", "-compose=compose.yaml", "-driver=simulated", "-site=shop.example.org=web:8000");
        succeed("apply", "-auto-approve");
    }

    @Test
    void a_healthy_cluster_fits_the_screen_and_the_rest_is_in_the_full_view() {
        String screen = onTerminal("status");

        // The rest is for the command's own line, and for an IPv6 address or a long image that wraps each row.
        assertThat(screen.lines()).hasSizeLessThanOrEqualTo(ROWS - 7).allMatch(line -> line.length() <= COLUMNS);
        assertThat(screen)
                .containsPattern("HOST +ADDRESS +ROLE +STATUS +ENGINE\nnode-1 +[\\d.]+ +leader +ready +\\d")
                .containsPattern("caddy-proxy +3/3 +running +caddy:2\n")
                .containsPattern("shop_web +1/1 +running +ghcr.io/acme/shop:1.4\n")
                .containsPattern("shop_pgdata +node-\\d +active +no backups")
                .endsWith("\nAll is well. The swarm can lose 1 of its 3 managers.\n")
                .doesNotContain("caddy-sync", "caddy-reload", "SUBNET", "CERTIFICATE", "drift");
        assertThat(onTerminal("status", "-full"))
                .contains("caddy-sync", "caddy-reload", "SUBNET", "CERTIFICATE", "AVAILABILITY", "No drift.");
    }

    @Test
    void a_release_without_a_node_is_one_problem_that_says_what_still_runs() throws IOException {
        write(
                "compose.yaml",
                COMPOSE.replace(
                        "shop:1.4",
                        "shop:1.5\n    deploy: { resources: { reservations: { memory: 75000M } }, update_config: { failure_action: pause } }"));
        assertThat(skep.run("apply", "-auto-approve", "-accept=no-suitable-node")
                        .exit())
                .isNotZero();

        String screen = onTerminal("status");

        assertThat(unwrap(lastScreenOf(screen)))
                .containsSubsequence(
                        "Error: The release of shop_web failed.",
                        "Service shop_web still runs ghcr.io/acme/shop:1.4.",
                        "that it reserves are not free on 3 nodes",
                        " ps shop_web -all",
                        " rollback shop",
                        "No service is down.");
        assertThat(unwrap(screen))
                .contains("shop_web 1/1 pending ghcr.io/acme/shop:1.4")
                .doesNotContain("Warning:", "service.shop_web", "no suitable node", "does not keep");
        assertProseIsWrapped(screen);
        assertThat(unwrappedOutput(0, "status", "-full"))
                .contains("no suitable node (insufficient resources on 3 nodes)", "node-3 does not keep the image");
        assertThat(succeed("status", "-json"))
                .contains(
                        "\"start_error\":\"no suitable node (",
                        "node-3 does not keep",
                        "\"name\":\"service.shop_web\"");
        assertThat(succeed("status", "-prometheus")).contains("check=\"service\",subject=\"shop_web\"");
    }

    @Test
    void a_release_that_was_rolled_back_says_what_runs() throws IOException {
        swarm().crashes("ghcr.io/acme/worker:1.5", "KeyError: PAYMENT_URL");
        write("compose.yaml", COMPOSE.replace(":1.4", ":1.5"));
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();

        assertThat(unwrap(lastScreenOf(onTerminal("status"))))
                .containsSubsequence(
                        "Error: The release of shop_worker failed: it was rolled back.",
                        "Service shop_worker still runs ghcr.io/acme/worker:1.4",
                        " logs shop_worker",
                        " apply")
                .doesNotContain("Warning:", "has the new release");
    }

    @Test
    void with_a_dead_server_the_last_screen_says_what_is_down_what_runs_and_what_to_type() throws Exception {
        String host = databaseHost();
        world.takeDown(host);
        clock.pause(Duration.ofMinutes(5));

        String screen = onTerminal("status");

        assertThat(unwrap(lastScreenOf(screen)))
                .containsSubsequence(
                        "Service shop_db is down until " + host + " is back",
                        " apply -lost=" + host,
                        "Down: shop_db. Still running: caddy-proxy, shop_web, shop_worker.");
        assertThat(screen).doesNotContain("no suitable node", "caddy-sync", "caddy-reload");
        assertProseIsWrapped(screen);
        assertProseIsWrapped(onTerminal("doctor", "-no-ports", "-no-latency"));
    }

    @Test
    void a_service_that_waits_for_a_stopped_server_is_an_effect_of_that() throws IOException {
        String host = databaseHost();
        succeed("drain", host, "-force");
        succeed("stop", host, "-auto-approve");

        assertThat(unwrap(lastScreenOf(onTerminal("status"))))
                .containsSubsequence(
                        "Error: " + host + ": the host is stopped.",
                        "Service shop_db is down until " + host + " is back",
                        " start " + host,
                        "Down: shop_db.")
                .doesNotContain("no suitable node", "Warning: Service");
    }

    @Test
    void the_same_problem_of_several_hosts_is_told_once() {
        for (String node : List.of("node-1", "node-2", "node-3")) {
            FakeContainers containers = world.engine(node).containers();
            containers.all().stream()
                    .filter(container ->
                            container.at("/Config/Image").asString().contains("shop:1.4"))
                    .forEach(container ->
                            containers.removeExternally(container.path("Id").asString()));
        }

        assertThat(unwrappedOutput(0, "status"))
                .containsOnlyOnce("does not keep")
                .contains("node-1 does not keep the image of shop_web", "The same applies to node-2, node-3.");
    }

    @Test
    void a_helper_is_shown_under_its_docker_name_once_it_has_a_problem() {
        ObjectNode sync = swarm().objects("services").stream()
                .filter(service -> service.at("/Spec/Name").asString().equals("caddy-sync"))
                .findFirst()
                .orElseThrow();
        swarm().byHand(
                        "services",
                        sync.path("ID").asString(),
                        service -> service.withObject("/Spec/TaskTemplate/Placement")
                                .putArray("Constraints")
                                .add("node.labels.gpu==yes"));

        assertThat(unwrappedOutput(0, "status"))
                .contains("caddy-sync 0/0 no node", "Service caddy-sync was changed outside of skep")
                .doesNotContain("module.caddy", "caddy-reload", "All is well");
    }

    private String databaseHost() {
        return succeed("status").replaceFirst("(?s).*\nshop_pgdata +(\\S+).*", "$1");
    }

    /** Commands stay whole, and here they are long because they name the test's directory. */
    private static void assertProseIsWrapped(String screen) {
        assertThat(screen.lines().filter(line -> !line.contains("-chdir="))).allMatch(line -> line.length() <= COLUMNS);
    }

    /** Returns the lines that stay above the shell's prompt. */
    private static String lastScreenOf(String screen) {
        return screen.lines()
                .skip(Math.max(0, screen.lines().count() - (ROWS - 1)))
                .collect(Collectors.joining("\n"));
    }

    private String onTerminal(String... args) {
        StringWriter text = new StringWriter();
        Main.run(
                Stream.concat(Stream.of("-chdir=" + directory), Stream.of(args)).toList(),
                new CommandContext(
                        InputStream.nullInputStream(),
                        new PrintWriter(text),
                        new PrintWriter(text),
                        Map.of(),
                        _ -> new Terminal(false, true, AnsiStyle.PLAIN, TextWidth.ofTerminal(COLUMNS)),
                        clock,
                        () -> Components.withFleet(world)));
        return text.toString();
    }
}

package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.KeptRelease;
import io.skep.swarm.engineapi.document.PortConfig;
import io.skep.swarm.engineapi.document.SwarmService;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A stack has a record of its last five releases, and a rollback returns to any of them. */
@Tag("long")
@Tag("tools")
class KeptReleasesTest extends FleetFixture {
    private static final int REFUSED = 8;

    private static final String TOPOLOGY = """
            host "m" {
              driver "simulated" {}
              engine {}
              swarm { role = "manager" }
            }
            stack "shop" { compose = "compose.yaml" }
            """;

    @BeforeEach
    void writeStack() throws IOException {
        writeTopology(TOPOLOGY);
    }

    @Test
    void any_of_the_last_five_comes_back_with_its_configs_and_only_the_previous_with_its_secrets() throws IOException {
        List<List<String>> contents = new ArrayList<>();
        for (int version = 1; version <= 6; version++) {
            releaseWithFiles(version);
            contents.add(service("web").template().contentIds());
        }
        assertThat(releases())
                .containsExactly("6 live web:6", "5 kept web:5", "4 kept web:4", "3 kept web:3", "2 kept web:2");
        assertThat(swarm().objects("secrets")).hasSize(2);
        assertThat(unwrappedOutput(1, "rollback", "shop", "-to=1"))
                .contains("-to=1 names no kept release", "releases shop");
        Files.delete(directory.resolve("token.txt"));

        assertThat(rollBack("-to=3"))
                .contains(
                        "from release 6 back to release 3",
                        "This also takes back release 5, release 4.",
                        "Release 3 gets today's secrets");
        assertThat(service("web").image()).isEqualTo("web:3");
        assertThat(service("web").template().contentIds())
                .containsExactly(contents.get(5).getFirst(), contents.get(2).getLast());
        assertThat(rollBack()).contains("already runs release 3", "-to=2");

        rollBack("-to=2");
        assertThat(releases()).contains("2 live web:2", "6 kept web:6");

        assertThat(rollBack("-to=5")).contains("forward to release 5").doesNotContain("today's");
        assertThat(service("web").template().contentIds()).isEqualTo(contents.get(4));

        assertThat(rollBack("-to=6")).doesNotContain("-lift");
        write("token.txt", "token of version 6");
        apply();
        assertThat(releases()).startsWith("6 live web:6");
        assertNoChanges();
    }

    @Test
    void a_fix_goes_back_to_the_release_that_it_replaced_even_if_that_is_the_oldest() throws IOException {
        for (int version = 1; version <= 5; version++) {
            release(Map.of("web", "web:" + version));
        }
        rollBack("-to=1");
        release(Map.of("web", "web:6"));

        assertThat(rollBack()).doesNotContain("also takes back");

        assertThat(releases())
                .containsExactly("6 kept web:6", "5 kept web:5", "4 kept web:4", "3 kept web:3", "1 live web:1");
    }

    @Test
    void a_release_is_found_by_its_commit_and_a_commit_that_changes_nothing_releases_nothing() throws Exception {
        skep = skep.with(Map.of("SKEP_ACTOR", "ada"));
        write(".gitignore", ".skep\n");
        writeServices(Map.of("web", "web:1"));
        git("init", "-q");
        String first = commit();
        apply();
        write("README.md", "The shop\n");
        String second = commit();
        apply();
        release(Map.of("web", "web:2"));
        release(Map.of("web", "web:3"));

        assertThat(unwrappedOutput(0, "releases"))
                .containsPattern("3 live " + second.substring(0, 7) + "-dirty ada .* web:3 2 kept")
                .contains("1 kept " + first.substring(0, 7) + " ada");
        assertThat(unwrappedOutput(1, "rollback", "shop", "-to=" + second.substring(0, 8)))
                .contains("names several releases");
        rollBack("-to=" + first.substring(0, 8));
        assertThat(service("web").image()).isEqualTo("web:1");
    }

    @Test
    void a_release_that_failed_is_neither_live_nor_a_target() throws IOException {
        release(Map.of("web", "web:1"));
        release(Map.of("web", "web:2"));
        swarm().crashes("web:3", "no such table");
        writeServices(Map.of("web", "web:3"));
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();

        assertThat(releases()).contains("2 live web:2").noneMatch(line -> line.matches("3 (live|kept).*"));
        expect(1, "rollback", "shop", "-to=3", "-auto-approve");

        release(Map.of("web", "web:2"));
        assertThat(releases()).containsExactly("2 live web:2", "1 kept web:1");

        release(Map.of("web", "web:4"));
        rollBack();
        assertThat(releases()).containsExactly("4 kept web:4", "2 live web:2", "1 kept web:1");
    }

    @Test
    void the_live_release_is_kept_although_its_successor_got_no_image() throws IOException {
        List.of("web:1", "web:2", "web:3").forEach(world.registry()::push);
        release(Map.of("web", "web:1"));
        release(Map.of("web", "web:2"));
        writeServices(Map.of("web", "web:3"));
        succeed("plan", "-out=next.plan");
        world.registry().removeImage("web:3");
        assertThat(skep.run("apply", "next.plan").exit()).isNotZero();
        assertThat(releases())
                .startsWith("3 unfinished", "2 live " + service("web").image());

        rollBack("-to=1");
        rollBack("-to=2");

        assertThat(service("web").image()).startsWith("web:2");
    }

    @Test
    void a_database_and_its_clients_keep_a_password_that_changed_several_releases_ago() throws IOException {
        for (int version = 1; version <= 4; version++) {
            write("compose.yaml", """
                    services:
                      web: { image: "web:%1$d", environment: { DATABASE_URL: "postgres://shop:%2$s@db" } }
                      db: { image: "db:1", environment: { POSTGRES_PASSWORD: %2$s }, volumes: ["data:/var/lib/postgresql/data"] }
                    volumes:
                      data: {}
                    """.formatted(version, version == 1 ? "first-password" : "second-password"));
            succeed("apply", "-auto-approve", "-accept=first-start-variable-changed");
        }

        assertThat(rollBack("-to=1")).contains("shop_db stays as it is");

        assertThat(service("web").image()).isEqualTo("web:1");
        assertThat(service("web").template().env()).containsExactly("DATABASE_URL=postgres://shop:second-password@db");
    }

    @Test
    void adding_or_removing_a_service_is_a_release() throws IOException {
        release(Map.of("web", "web:1"));
        release(Map.of("web", "web:1", "admin", "admin:1"));
        release(Map.of("web", "web:1"));

        assertThat(releases()).containsExactly("3 live web:1", "2 kept admin:1 web:1", "1 kept web:1");
        assertThat(unwrappedOutput(REFUSED, "rollback", "shop", "-auto-approve"))
                .contains("shop_admin cannot be rolled back: it has been removed");
    }

    @Test
    void a_stack_that_is_removed_starts_again_with_release_1() throws IOException {
        release(Map.of("web", "web:1"));
        release(Map.of("web", "web:2"));
        edit("stack \"shop\" { compose = \"compose.yaml\" }", "");
        apply();
        assertThat(succeed("state", "pull")).doesNotContain("stack shop");
        assertThat(swarm().objects("configs")).isEmpty();

        writeTopology(TOPOLOGY);
        apply();

        assertThat(releases()).containsExactly("1 live web:2");
    }

    @Test
    void a_service_that_the_release_added_gives_up_its_port() throws IOException {
        release(Map.of("web", published("web:1", 8080)));
        release(Map.of("web", "web:2", "proxy", published("proxy:1", 8080)));

        assertThat(rollBack()).contains("shop_proxy gives up its port", "ports: 8080/tcp");

        assertThat(ports("web")).containsExactly(8080L);
        assertThat(ports("proxy")).isEmpty();
        apply();
        assertThat(ports("web")).containsExactly(8080L);

        rollBack("-to=2");
        assertThat(ports("proxy")).containsExactly(8080L);
    }

    @Test
    void two_services_swap_their_ports_back() throws IOException {
        release(Map.of("web", published("web:1", 8080), "api", published("api:1", 8081)));
        release(Map.of("web", "web:2", "api", published("api:2", 8080)));
        release(Map.of("web", published("web:3", 8081), "api", published("api:3", 8080)));

        rollBack("-to=1");

        assertThat(ports("web")).containsExactly(8080L);
        assertThat(ports("api")).containsExactly(8081L);
    }

    @Test
    void a_port_that_a_service_outside_the_stack_has_taken_refuses_the_rollback() throws IOException {
        release(Map.of("web", published("web:1", 8080), "worker", "worker:1"));
        release(Map.of("web", "web:2", "worker", "worker:2"));
        write(
                "other.hcl",
                "service \"other\" {\n image = \"other:1\"\n port {\n target = 80\n published = 8080\n }\n}\n");
        apply();

        assertThat(unwrappedOutput(REFUSED, "rollback", "shop", "-auto-approve"))
                .contains("shop_web cannot be rolled back: its port 8080/tcp is taken by other");

        assertThat(releases()).startsWith("2 live web:2 worker:2");
    }

    @Test
    void an_image_that_cannot_be_had_refuses_the_rollback() throws IOException {
        List.of("web:1", "web:2").forEach(world.registry()::push);
        release(Map.of("web", "web:1", "worker", "worker:1"));
        release(Map.of("web", "web:2", "worker", "worker:2"));
        world.engine("m").pruneImages();
        world.registry().removeImage("web:1");

        assertThat(unwrappedOutput(REFUSED, "rollback", "shop", "-auto-approve"))
                .contains("shop_web cannot be rolled back");

        assertThat(service("worker").image()).startsWith("worker:2");
    }

    @Test
    void a_stack_that_is_too_large_for_one_config_is_kept_in_several() throws IOException {
        Random random = new Random(1);
        Map<String, String> services = IntStream.range(0, 12)
                .boxed()
                .collect(Collectors.toMap(index -> "app" + index, _ -> {
                    byte[] noise = new byte[60_000];
                    random.nextBytes(noise);
                    return "app:1\n    environment: { RULES: \""
                            + Base64.getEncoder().encodeToString(noise) + "\" }";
                }));
        release(services);
        List<String> variables = service("app7").template().env();
        services.replaceAll((_, _) -> "app:2");
        release(services);
        assertThat(swarm().objects("configs"))
                .filteredOn(config -> config.at("/Spec/Labels").has(KeptRelease.LABEL))
                .hasSize(2);

        rollBack();

        assertThat(service("app7").template().env()).isEqualTo(variables);
    }

    @Test
    void a_release_whose_specs_are_gone_is_refused_and_not_passed_over() throws IOException {
        for (int version = 1; version <= 3; version++) {
            release(Map.of("web", "web:" + version));
        }
        JsonNode second = swarm().objects("configs").stream()
                .filter(config -> config.at("/Spec/Name").asString().startsWith("skep-release-shop-2-"))
                .findFirst()
                .orElseThrow();
        swarm().removeByHand("configs", second.path("ID").asString());

        assertThat(unwrappedOutput(REFUSED, "rollback", "shop", "-auto-approve"))
                .contains("does not keep release 2");
        assertThat(releases()).containsExactly("3 live web:3", "2 lost", "1 kept web:1");
    }

    @Test
    void a_release_is_live_from_the_line_of_the_journal_that_settles_its_last_service() throws IOException {
        release(Map.of("web", "web:1", "worker", "worker:1"));
        release(Map.of("web", "web:2", "worker", "worker:2"));
        Path journal = directory.resolve(".skep/state/journal-2.jsonl");
        List<String> lines = Files.readAllLines(journal);
        Files.delete(journal.resolveSibling("state-2.json"));

        for (int count = 1; count <= lines.size(); count++) {
            List<String> written = lines.subList(0, count);
            Files.write(journal, written);
            long settled = written.stream()
                    .filter(line -> line.contains("{\"settled\":{\"recorded\":{\"address\":\"service."))
                    .count();

            assertThat(releases())
                    .as("after %s", written.getLast())
                    .filteredOn(line -> line.contains(" live "))
                    .singleElement()
                    .asString()
                    .startsWith(settled == 2 ? "2" : "1");
        }
    }

    private void releaseWithFiles(int version) throws IOException {
        write("token.txt", "token of version " + version);
        write("site.conf", "version " + version);
        write("compose.yaml", """
                services:
                  web: { image: "web:%d", secrets: [token], configs: [site] }
                secrets:
                  token: { file: token.txt }
                configs:
                  site: { file: site.conf }
                """.formatted(version));
        apply();
    }

    private static String published(String image, int port) {
        return image + "\n    ports: [\"" + port + ":80\"]";
    }

    private void writeServices(Map<String, String> images) throws IOException {
        write(
                "compose.yaml",
                images.entrySet().stream()
                        .map(service -> "  " + service.getKey() + ":\n    image: " + service.getValue() + "\n")
                        .sorted()
                        .collect(Collectors.joining("", "services:\n", "")));
    }

    private void release(Map<String, String> images) throws IOException {
        writeServices(images);
        apply();
    }

    private void apply() {
        succeed("apply", "-auto-approve");
    }

    private String rollBack(String... options) {
        return unwrappedOutput(
                0,
                Stream.concat(Stream.of("rollback", "shop", "-auto-approve"), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** Returns the number, the state and the images of each release. */
    private List<String> releases() {
        JsonNode document = EngineJson.parse(
                succeed("releases", "shop", "-json").lines().toList().getLast());
        return document.at("/stacks/0/releases")
                .valueStream()
                .map(release -> Stream.concat(
                                Stream.of(release.path("number"), release.path("state")),
                                release.path("services").valueStream().map(service -> service.path("image")))
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private List<Long> ports(String name) {
        return service(name).ports().stream().map(PortConfig::published).toList();
    }

    private SwarmService service(String name) {
        return swarm().objects("services").stream()
                .map(SwarmService::new)
                .filter(service -> service.name().equals("shop_" + name))
                .findFirst()
                .orElseThrow();
    }

    private String commit() throws IOException, InterruptedException {
        git("add", ".");
        git("-c", "user.name=Ada", "-c", "user.email=ada@example.org", "commit", "-q", "-m", "Change the shop");
        return git("rev-parse", "HEAD");
    }

    private String git(String... arguments) throws IOException, InterruptedException {
        Process git = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        return output.strip();
    }
}

package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.document.SwarmService;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first rule of a hold: a value that was rolled back stays so until the user changes it, and every other edit applies. */
@Tag("long")
class HeldValuesTest extends HoldFixture {
    private static final String COMPOSE = """
            services:
              migrate:
                image: web:1
                env_file: app.env
                secrets: [token]
                deploy: { mode: replicated-job, restart_policy: { condition: none } }
              web:
                image: web:1
                env_file: app.env
                environment: { FEATURE: "off", OLD: "yes" }
                secrets: [token]
                configs: [site]
                ports: ["80:3000"]
                deploy: { replicas: 2 }
              cache:
                image: cache:1
            secrets:
              token: { file: token.txt }
            configs:
              site: { file: site.conf }
            """;

    @BeforeEach
    void releaseFirstVersion() throws IOException {
        writeTopology(SWARM + "stack \"shop\" { compose = \"compose.yaml\" }");
        write("compose.yaml", COMPOSE);
        write("app.env", "API_KEY=good-key-4711\n");
        write("token.txt", "first-token-value");
        write("site.conf", "first");
        apply();
        editCompose("web:1", "web:2");
    }

    @Test
    void other_edits_reach_the_good_release_and_outlast_the_hold() throws IOException {
        editCompose("\"off\", OLD: \"yes\"", "\"on\", ADDED: \"yes\"");
        releaseAndRollBack();
        assertHoldLasts();
        List<String> contents = service("web").template().contentIds();
        long migrations = service("migrate").jobIteration();

        editCompose("replicas: 2", "replicas: 4, resources: { limits: { memory: 64M } }");
        editCompose("ADDED:", "BANNER: sorry, ADDED:");
        editCompose("\"80:3000\"", "\"80:3000\", \"81:3001\"");
        editCompose("  cache:\n    image: cache:1\n", "");
        write("token.txt", "second-token-value");
        write("site.conf", "second");

        assertThat(apply())
                .contains("shop_web keeps its earlier image, env.ADDED, env.FEATURE", "shop_migrate stays as it is");
        assertThat(images("web")).containsExactly("web:1");
        assertThat(env("web")).containsExactly("API_KEY=good-key-4711", "BANNER=sorry", "FEATURE=off", "OLD=yes");
        assertThat(service("web").replicas()).contains(4L);
        assertThat(service("web").ports()).hasSize(2);
        assertThat(service("web").spec().toString()).contains("\"MemoryBytes\":67108864");
        assertThat(service("web").template().contentIds()).hasSize(2).doesNotContainAnyElementsOf(contents);
        assertThat(service("migrate").jobIteration()).isEqualTo(migrations);
        assertThat(services()).hasSize(2);
        assertHoldLasts();
        String duringHold = service("web").template().json().toString();

        editCompose("web:2", "web:3");
        assertThat(apply()).contains("this ends the rollback").doesNotContain("release-held");
        assertThat(env("web")).containsExactly("ADDED=yes", "API_KEY=good-key-4711", "BANNER=sorry", "FEATURE=on");
        assertHoldHasEnded();

        succeed("rollback", "shop", "-auto-approve");
        assertThat(service("web").template().json()).hasToString(duringHold);
    }

    @Test
    void scaling_replaces_no_task() throws IOException {
        editCompose("\"off\"", "\"on\"");
        write("token.txt", "second-token-value");
        releaseAndRollBack();
        String template = service("web").template().json().toString();

        editCompose("replicas: 2", "replicas: 3");

        assertThat(apply()).contains("no service restarts");
        assertThat(service("web").replicas()).contains(3L);
        assertThat(service("web").template().json()).hasToString(template);
    }

    @Test
    void a_value_that_the_user_changes_is_no_longer_held() throws IOException {
        editCompose("\"off\"", "\"on\"");
        write("token.txt", "second-token-value");
        write("site.conf", "second");
        releaseAndRollBack();
        List<String> good = service("web").template().contentIds();

        editCompose("\"on\"", "\"off\"");
        apply();
        editCompose("\"off\"", "\"on\"");
        write("token.txt", "third-token-value");
        apply();

        assertThat(env("web")).contains("FEATURE=on");
        assertThat(service("web").template().contentIds())
                .as("only the config is still the good one")
                .filteredOn(good::contains)
                .hasSize(1);
        assertThat(images("web")).containsExactly("web:1");
        assertHoldLasts();
    }

    @Test
    void mounts_and_ports_are_held_one_by_one() throws IOException {
        editCompose("ports: [\"80:3000\"]", "ports: [\"80:4000\", \"90:9000\"]\n    tmpfs: [/bad]");
        releaseAndRollBack();

        editCompose("[/bad]", "[/bad, /scratch]");
        editCompose("90:9000", "91:9000");
        apply();

        assertThat(service("web").spec().toString()).contains("/scratch").doesNotContain("/bad");
        assertThat(targets()).containsExactly(3000, 9000);
        assertHoldLasts();

        editCompose("80:4000", "80:5000");
        apply();
        assertThat(targets()).containsExactly(5000, 9000);
    }

    @Test
    void a_hidden_value_is_held_and_stays_hidden() throws IOException {
        write("app.env", "API_KEY=bad-key-0815\n");
        releaseAndRollBack();

        write("app.env", "API_KEY=bad-key-0815\nBANNER=sorry\n");
        String output = applySaved();
        assertThat(env("web")).contains("API_KEY=good-key-4711", "BANNER=sorry");
        output += applySaved("-replace=service.shop_web");

        assertThat(env("web")).contains("API_KEY=good-key-4711", "BANNER=sorry");
        assertThat(images("web")).containsExactly("web:1");
        assertThat(output + storedFiles()).doesNotContain("good-key-4711", "bad-key-0815");
        assertHoldLasts();
    }

    @Test
    void the_entries_of_a_sensitive_map_are_held_one_by_one() throws IOException {
        String service = "service \"api\" {\n image = \"api:1\"\n env = sensitive(jsondecode(file(\"api.json\")))\n}";
        write("api.hcl", service);
        write("api.json", "{\"KEY\": \"good-key-4711\"}");
        apply();
        write("api.json", "{\"KEY\": \"bad-key-0815\"}");
        apply();
        succeed("rollback", "api", "-auto-approve");

        write("api.json", "{\"KEY\": \"bad-key-0815\", \"MORE\": \"other-key-1234\"}");
        String output = applySaved();

        assertThat(env("api")).containsExactly("KEY=good-key-4711", "MORE=other-key-1234");
        assertThat(output + storedFiles()).doesNotContain("good-key-4711", "bad-key-0815", "other-key-1234");
        assertNoChanges();
    }

    @Test
    void a_service_that_is_created_during_the_hold_gets_the_good_release() throws IOException {
        editCompose("\"off\"", "\"on\"");
        releaseAndRollBack();

        swarm().removeByHand("services", service("web").id());
        editCompose(
                "  cache:\n",
                "  admin:\n    image: web:2\n  seed:\n    image: web:2\n    deploy: { mode: replicated-job }\n  cache:\n");
        applySaved();

        assertThat(images("web", "admin")).containsOnly("web:1");
        assertThat(env("web")).contains("FEATURE=off");
        assertThat(services()).extracting(SwarmService::name).doesNotContain("shop_seed");
        assertHoldLasts();
    }

    @Test
    void a_new_version_of_another_image_does_not_end_the_hold() throws IOException {
        editCompose("image: cache:1", "image: cache:1\n    environment: { SIZE: large }");
        releaseAndRollBack();

        editCompose("cache:1", "cache:2");
        apply();

        assertThat(images("web", "cache")).containsExactly("web:1", "cache:2");
        assertThat(env("cache")).isEmpty();
        assertHoldLasts();
    }

    @Test
    void a_value_that_was_changed_by_hand_is_put_back() throws IOException {
        releaseAndRollBack();
        swarm().byHand(
                        "services",
                        service("web").id(),
                        service -> service.withObject("/Spec/TaskTemplate/ContainerSpec")
                                .putArray("Env"));

        apply();

        assertThat(env("web")).contains("FEATURE=off");
        assertThat(images("web")).containsExactly("web:1");
    }

    @Test
    void what_a_failed_release_never_reached_is_held_too() throws IOException {
        write(
                "compose.yaml",
                COMPOSE.replace("  cache:\n", "  worker:\n    image: worker:1\n    depends_on: [web]\n  cache:\n"));
        apply();
        editCompose("  web:\n    image: web:1", "  web:\n    image: web:2");
        editCompose("replicas: 2", "replicas: 2, update_config: { failure_action: pause }");
        editCompose(", OLD: \"yes\"", "");
        editCompose("image: worker:1", "image: worker:2\n    environment: { MODE: bad }");
        editCompose("  cache:\n    image: cache:1\n", "");
        swarm().crashes("web:2", "KeyError");
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();
        succeed("rollback", "shop", "-auto-approve");
        assertHoldLasts();

        editCompose("MODE: bad", "MODE: bad, BANNER: sorry");
        editCompose("replicas: 2", "replicas: 3");
        apply();

        assertThat(images("web", "worker", "cache")).containsExactly("web:1", "worker:1", "cache:1");
        assertThat(env("worker")).containsExactly("BANNER=sorry");
        assertThat(env("web")).contains("OLD=yes");
        assertHoldLasts();
    }

    @Test
    void a_second_rollback_keeps_holding_what_the_first_took_back() throws IOException {
        apply();
        editCompose("web:2", "web:3");
        editCompose("\"off\"", "\"on\"");
        releaseAndRollBack();
        editCompose("replicas: 2", "replicas: 3");
        apply();

        succeed("rollback", "shop", "-to=1", "-auto-approve");
        editCompose("replicas: 3", "replicas: 4");
        apply();

        assertThat(images("web")).containsExactly("web:1");
        assertThat(env("web")).contains("FEATURE=off");
        assertHoldLasts();
    }

    @Test
    void a_reverted_topology_ends_a_hold_that_has_seen_edits() throws IOException {
        releaseAndRollBack();
        editCompose("replicas: 2", "replicas: 3");
        apply();

        editCompose("web:2", "web:1");
        apply();

        assertHoldHasEnded();
    }

    @Test
    void a_volume_and_a_network_that_the_release_has_added_stay_away() throws IOException {
        editCompose("image: cache:1", "image: cache:2\n    volumes: [\"data:/data\"]\n    networks: [default, back]");
        editCompose("\nsecrets:", "\nvolumes:\n  data: {}\nnetworks:\n  back: {}\nsecrets:");
        releaseAndRollBack();

        editCompose("image: cache:2", "image: cache:2\n    environment: { SIZE: large }");
        apply();

        assertThat(env("cache")).containsExactly("SIZE=large");
        assertThat(service("cache").template().networkIds()).hasSize(1);
        assertThat(service("cache").spec().toString()).doesNotContain("/data");
        assertHoldLasts();
    }

    @Test
    void the_hold_outlasts_partial_plans_and_an_edit_that_fails() throws IOException {
        releaseAndRollBack();

        editCompose("cache:1", "cache:2");
        editCompose("replicas: 2", "replicas: 3");
        succeed("apply", "-auto-approve", "-target=service.shop_cache");
        succeed("destroy", "-auto-approve", "-target=service.shop_cache");
        apply();
        swarm().crashes("cache:3", "no memory");
        editCompose("cache:2", "cache:3");
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();
        editCompose("cache:3", "cache:2");
        apply();

        assertThat(images("web", "cache")).containsExactly("web:1", "cache:2");
        assertThat(service("web").replicas()).contains(3L);
        assertHoldLasts();
    }

    @Test
    void only_a_tag_that_moves_again_is_new_code() throws IOException {
        editCompose("image: cache:1", "image: cache:main\n    pull_policy: always");
        String good = world.registry().push("cache:main");
        apply();
        world.registry().push("cache:main");
        releaseAndRollBack();

        editCompose("pull_policy: always", "pull_policy: always\n    environment: { SIZE: large }");
        apply();
        world.registry().takeDown();
        apply();
        world.registry().bringBack();
        assertThat(images("cache")).containsExactly("cache:main@" + good);
        assertThat(env("cache")).containsExactly("SIZE=large");
        assertHoldLasts();

        String fixed = world.registry().push("cache:main");
        apply();
        assertThat(images("cache")).containsExactly("cache:main@" + fixed);
    }

    @Test
    void the_release_before_a_failed_one_is_held_if_the_topology_has_returned_to_it() throws IOException {
        apply();
        swarm().crashes("web:3", "KeyError");
        editCompose("  web:\n    image: web:2", "  web:\n    image: web:3");
        assertThat(skep.run("apply", "-auto-approve").exit()).isNotZero();
        editCompose("web:3", "web:2");
        succeed("rollback", "shop", "-to=1", "-auto-approve");

        editCompose("replicas: 2", "replicas: 3");
        apply();

        assertThat(images("web")).containsExactly("web:1");
        assertHoldLasts();
    }

    private List<Integer> targets() {
        return service("web")
                .spec()
                .at("/EndpointSpec/Ports")
                .valueStream()
                .map(port -> port.path("TargetPort").asInt())
                .toList();
    }

    private String storedFiles() throws IOException {
        return Files.readString(directory.resolve("saved")) + output(0, "state", "pull");
    }
}

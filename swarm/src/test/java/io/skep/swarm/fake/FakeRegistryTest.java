package io.skep.swarm.fake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.fake.FakeRegistry.Pull;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests that a fake engine gets, keeps and loses the images of a tracked repository as a real one does. */
class FakeRegistryTest {
    private final FakeSwarms swarms = new FakeSwarms();
    private final FakeRegistry registry = swarms.registry();
    private final FakeEngine engine = new FakeEngine("a", "10.0.0.1", swarms);
    private final EngineApi api = new EngineApi("a", engine);
    private final String first = "web:1@" + registry.push("web:1");
    private final String second = "web:2@" + registry.push("web:2");

    @BeforeEach
    void initializeSwarm() throws Exception {
        api.post(ApiPath.to("/swarm/init"), EngineJson.parse("{\"Spec\":{}}"));
    }

    @Test
    void a_pull_by_digest_gives_one_engine_the_image_without_its_tag() throws Exception {
        api.pull(first, RegistryAuth.NONE);

        assertThat(ImageView.find(api, new ImageName(first))).isPresent();
        assertThat(ImageView.find(api, new ImageName("web:1"))).isEmpty();
        assertThat(new FakeEngine("b", "10.0.0.2", swarms).images().has(first)).isFalse();
        assertThat(registry.pulls()).containsExactly(new Pull("a", first, false, true));
    }

    @Test
    void an_update_stops_the_old_task_before_it_finds_that_the_registry_is_down() throws Exception {
        String id = api.createService(service(first), RegistryAuth.NONE);
        registry.takeDown();

        api.updateService(id, _ -> service(second));

        assertThat(engine.runningTasks()).isEmpty();
        assertThat(SwarmTask.ofService(api, id))
                .anyMatch(task -> FakeTasks.state(task.json()).equals("rejected"));
    }

    @Test
    void a_task_starts_without_a_pull_where_its_digest_is_present() throws Exception {
        api.pull(first, RegistryAuth.NONE);
        registry.removeImage("web:1");

        api.createService(service(first), RegistryAuth.NONE);

        assertThat(engine.runningTasks()).hasSize(1);
        assertThat(registry.pulls()).noneMatch(Pull::byTask);
        assertThatThrownBy(() -> api.pull(first, RegistryAuth.NONE)).hasMessageContaining("manifest unknown");
    }

    @Test
    void a_service_pulls_with_its_stored_login_until_that_expires() throws Exception {
        registry.requireLogin("ci", "one");
        String id = api.createService(service(first), RegistryAuth.of("hub", RegistryCredentials.of("ci", "one")));
        assertThat(engine.runningTasks()).hasSize(1);
        assertThatThrownBy(() -> api.pull(second, RegistryAuth.NONE)).hasMessageContaining("no basic auth");

        registry.requireLogin("ci", "two");
        api.updateService(id, _ -> service(second));

        assertThat(engine.runningTasks()).isEmpty();
    }

    @Test
    void pruning_spares_only_the_images_of_containers() throws Exception {
        api.createService(service(first), RegistryAuth.NONE);
        api.pull(second, RegistryAuth.NONE);

        engine.pruneImages();

        assertThat(engine.images().has(first)).isTrue();
        assertThat(engine.images().has(second)).isFalse();
    }

    private static ObjectNode service(String image) {
        ObjectNode spec = EngineJson.object().put("Name", "web");
        spec.withObject("/TaskTemplate/ContainerSpec").put("Image", image);
        return spec;
    }
}

package io.skep.swarm.service.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Change;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.spec.ServiceDocument;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what an apply says about nodes and images whose platforms its plan could not know. */
class MixedPlatformsTest {
    private static final Address WEB = Address.of("service", "web");
    private static final String IMAGE = "registry.shop/web:1";
    private static final String WARNING =
            "warning: service.web: image " + IMAGE + " supports only linux/amd64, but arm is linux/arm64.";

    private final Fleet fleet = new Fleet("m", "intel", "arm", "arm2");
    private final Entries web = ServiceDocument.normalize(Entries.NONE
            .with("image", Values.text(IMAGE))
            .with("mode", Values.text("replicated"))
            .with("replicas", Values.number(1))
            .with("wait", Values.text("1m")));

    @BeforeEach
    void formSwarm() throws Exception {
        fleet.formSwarm("m=manager");
        installEngine("m", "x86_64", "amd64");
        String digest = "sha256:" + "1".repeat(64);
        fleet.engine("m").registry().stubImage(IMAGE, digest, "linux/amd64");
        fleet.engine("m").registry().stubImage(IMAGE + "@" + digest, digest, "linux/amd64");
    }

    @Test
    void the_first_node_of_another_platform_is_compared_with_the_registry() throws Exception {
        create(web);
        long lookups = lookups();

        join("intel", "x86_64", "amd64");
        assertThat(lookups()).isEqualTo(lookups);
        join("arm", "aarch64", "arm64");
        join("arm2", "aarch64", "arm64");

        assertThat(warnings()).containsExactly(WARNING);
        assertThat(lookups()).isEqualTo(lookups + 1);
    }

    @Test
    void a_service_that_the_same_apply_keeps_off_the_node_is_not_reported() throws Exception {
        create(web);
        fleet.context.setPlannedSpec(WEB, web.with("constraints", Values.texts(List.of("node.role==manager"))));

        join("arm", "aarch64", "arm64");

        assertThat(warnings()).isEmpty();
    }

    @Test
    void a_preloaded_image_is_compared_with_the_nodes_before_its_rollout() throws Exception {
        join("arm", "aarch64", "arm64");
        fleet.context.addPreloadedImage(IMAGE);
        fleet.engine("arm").images().add(IMAGE, "amd64");

        create(web);

        assertThat(warnings()).containsExactly(WARNING);
        assertThat(lookups()).isZero();
    }

    private void create(Entries spec) throws Exception {
        fleet.context.setPlannedSpec(WEB, spec);
        fleet.context.run(new ServiceType().createSteps(new Change.Create(WEB, spec, false), new FakePlanContext()));
    }

    private void join(String host, String machine, String architecture) throws Exception {
        installEngine(host, machine, architecture);
        fleet.context.run(fleet.joinSteps(Fleet.node(host), "worker"));
    }

    private void installEngine(String host, String machine, String architecture) {
        fleet.engine(host).answers(Command.readOnly("uname", "-m"), new CommandResult(0, machine + "\n", ""));
        fleet.context.addOutputs(
                Address.of("engine", host), Entries.NONE.with("architecture", Values.text(architecture)));
    }

    private List<String> warnings() {
        return fleet.context.lines().stream()
                .filter(line -> line.startsWith("warning"))
                .toList();
    }

    private long lookups() {
        return fleet.engine("m").requests().stream()
                .filter(request -> request.contains("/distribution/"))
                .count();
    }
}

package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakePlanContext;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests replacing a network while services are attached to it. */
class NetworkReplacedTest {

    private static final Address NET = Address.of("network", "front");
    private static final Address FORMER = NET.former(1);
    private static final Entries OPEN = spec().with("attachable", Values.bool(true));

    private final NetworkType type = new NetworkType();

    @Test
    void creates_the_replacement_under_a_suffixed_name() throws Exception {
        Fleet fleet = replaced();

        assertThat(names(fleet)).hasSize(2).first().isEqualTo("front");
        assertThat(names(fleet).getLast()).matches("front-[0-9a-f]{8}");
        fleet.world.run(create(OPEN));
        assertThat(names(fleet)).hasSize(2);
    }

    @Test
    void detaches_services_and_then_removes_the_deposed_network() throws Exception {
        Fleet fleet = replaced();
        String former = id(fleet, FORMER);
        service(fleet, List.of(former, id(fleet, NET)), true);

        fleet.world.run(removal(OPEN));

        assertThat(attached(fleet)).containsExactly(id(fleet, NET));
        assertThat(names(fleet)).singleElement().asString().startsWith("front-");
    }

    @Test
    void attaches_a_remaining_service_to_the_replacement_with_its_aliases() throws Exception {
        Fleet fleet = replaced();
        service(fleet, List.of(id(fleet, FORMER)), true);

        fleet.world.run(List.of(new LeaveDeposedNetwork(NET)));

        assertThat(attached(fleet)).containsExactly(id(fleet, NET));
        assertThat(EngineJson.write(fleet.swarmOf("a")
                        .objects("services")
                        .getFirst()
                        .path("Spec")
                        .path("TaskTemplate")
                        .path("Networks")))
                .contains("\"Aliases\":[\"shop\"]");
    }

    @Test
    void an_unmanaged_service_is_not_changed_and_blocks_the_removal() throws Exception {
        Fleet fleet = replaced();
        service(fleet, List.of(id(fleet, FORMER)), false);

        assertThatThrownBy(() -> fleet.world.run(removal(OPEN))).hasMessageContaining("is in use by service web");
        assertThat(attached(fleet)).containsExactly(id(fleet, FORMER));
        assertThat(names(fleet)).hasSize(2);
    }

    @Test
    void a_rolled_back_service_fails_the_removal_and_is_named() throws Exception {
        Fleet fleet = replaced();
        service(fleet, List.of(id(fleet, NET)), true);
        fleet.swarmOf("a").byHand("services", "web", service -> state(service, "updating"));
        fleet.world.everyPause(
                () -> fleet.swarmOf("a").byHand("services", "web", service -> state(service, "rollback_completed")));

        assertThatThrownBy(() -> fleet.world.run(List.of(new LeaveDeposedNetwork(NET))))
                .hasMessageContaining(
                        "Service web did not detach from the deposed network front. Its update state is rollback_completed");
    }

    @Test
    void networks_cannot_coexist_with_overlapping_subnets_or_as_ingress() {
        Entries before = spec().with("subnet", Values.text("10.7.0.0/24"));

        assertThat(type.alone(NET, before, OPEN)).isEmpty();
        assertThat(type.alone(NET, before, OPEN.with("subnet", Values.text("10.7.1.0/24"))))
                .isEmpty();
        assertThat(type.alone(NET, before, OPEN.with("subnet", Values.text("10.7.0.0/16"))))
                .contains("both networks would use the subnet 10.7.0.0/16");
        assertThat(type.alone(NET, before, OPEN.with("ingress", Values.bool(true))))
                .contains("a swarm can have only one ingress network");
    }

    @Test
    void detaches_services_only_from_a_deposed_network() {
        Entries before = spec().with("subnet", Values.text("10.7.0.0/24"));
        Change.Delete delete = new Change.Delete(NET, before, "it is being replaced");

        FakePlanContext first = new FakePlanContext().changes(new Change.Replace(NET, before, OPEN, List.of()));
        assertThat(type.steps(delete, first)).containsExactly(new RemoveNetwork(NET));
        FakePlanContext left = new FakePlanContext().wants(NET, OPEN);
        assertThat(type.steps(delete, left)).containsExactly(new LeaveDeposedNetwork(NET), new RemoveDeposedNetwork(NET));
        FakePlanContext both = new FakePlanContext()
                .changes(new Change.Replace(NET, before.with("subnet", Values.text("10.8.0.0/24")), OPEN, List.of()));
        assertThat(type.steps(delete, both)).containsExactly(new LeaveDeposedNetwork(NET), new RemoveDeposedNetwork(NET));
    }

    /** Returns a swarm with a deposed network and its replacement. */
    private Fleet replaced() throws Exception {
        Fleet fleet = new Fleet("a").formed("a=manager");
        fleet.world.run(create(spec()));
        fleet.world.rename(NET, FORMER);
        fleet.world.run(create(OPEN));
        return fleet;
    }

    private List<Step> create(Entries spec) {
        return type.steps(new Change.Create(NET, spec, false), new FakePlanContext());
    }

    private List<Step> removal(Entries before) {
        return type.steps(new Change.Delete(NET, before, "it was replaced"), new FakePlanContext().wants(NET, OPEN));
    }

    private static void state(ObjectNode service, String state) {
        service.putObject("UpdateStatus").put("State", state);
    }

    private static void service(Fleet fleet, List<String> networks, boolean ours) throws Exception {
        ObjectNode spec = EngineJson.object().put("Name", "web");
        ObjectNode labels = spec.putObject("Labels");
        if (ours) {
            labels.put("io.skep.topology", Fleet.OURS.topology())
                    .put("io.skep.lineage", Fleet.OURS.lineage())
                    .put("io.skep.address", "service.web");
        }
        ObjectNode task = spec.putObject("TaskTemplate");
        networks.forEach(id -> task.withArray("Networks")
                .addObject()
                .put("Target", id)
                .putArray("Aliases")
                .add("shop"));
        spec.putObject("Mode").putObject("Replicated").put("Replicas", 2);
        new EngineApi("a", fleet.engine("a")).post(ApiPath.to("/services/create"), spec);
    }

    private static List<String> attached(Fleet fleet) {
        List<String> ids = new ArrayList<>();
        fleet.swarmOf("a")
                .objects("services")
                .getFirst()
                .path("Spec")
                .path("TaskTemplate")
                .path("Networks")
                .forEach(network -> ids.add(network.path("Target").asString("")));
        return ids;
    }

    private static List<String> names(Fleet fleet) {
        return fleet.swarmOf("a").objects("networks").stream()
                .map(Networks::name)
                .sorted()
                .toList();
    }

    private static String id(Fleet fleet, Address address) {
        return Values.textOf(fleet.world.outputs(address), NetworkType.ID).orElseThrow();
    }

    private static Entries spec() {
        return Entries.NONE.with("driver", Values.text("overlay"));
    }
}

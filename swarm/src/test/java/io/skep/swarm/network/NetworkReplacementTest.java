package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests replacing a network while services are attached to it. */
class NetworkReplacementTest {

    private static final Address NET = Address.of("network", "front");
    private static final Address DEPOSED = NET.deposed(1);
    private static final Entries ATTACHABLE = spec().with("attachable", Values.bool(true));

    private final NetworkType type = new NetworkType();

    @Test
    void creates_the_replacement_under_a_suffixed_name() throws Exception {
        Fleet fleet = fleetWithReplacedNetwork();

        assertThat(networkNames(fleet)).hasSize(2).first().isEqualTo("front");
        assertThat(networkNames(fleet).getLast()).matches("front-[0-9a-f]{8}");
        fleet.context.run(create(ATTACHABLE));
        assertThat(networkNames(fleet)).hasSize(2);
    }

    @Test
    void detaches_services_and_then_removes_the_deposed_network() throws Exception {
        Fleet fleet = fleetWithReplacedNetwork();
        String deposedId = id(fleet, DEPOSED);
        createService(fleet, List.of(deposedId, id(fleet, NET)), true);

        fleet.context.run(removalSteps(ATTACHABLE));

        assertThat(attachedNetworkIds(fleet)).containsExactly(id(fleet, NET));
        assertThat(networkNames(fleet)).singleElement().asString().startsWith("front-");
    }

    @Test
    void attaches_a_remaining_service_to_the_replacement_with_its_aliases() throws Exception {
        Fleet fleet = fleetWithReplacedNetwork();
        createService(fleet, List.of(id(fleet, DEPOSED)), true);

        fleet.context.run(List.of(new LeaveDeposedNetwork(NET)));

        assertThat(attachedNetworkIds(fleet)).containsExactly(id(fleet, NET));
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
        Fleet fleet = fleetWithReplacedNetwork();
        createService(fleet, List.of(id(fleet, DEPOSED)), false);

        assertThatThrownBy(() -> fleet.context.run(removalSteps(ATTACHABLE)))
                .hasMessageContaining("is in use by service web");
        assertThat(attachedNetworkIds(fleet)).containsExactly(id(fleet, DEPOSED));
        assertThat(networkNames(fleet)).hasSize(2);
    }

    @Test
    void a_rolled_back_service_fails_the_removal_and_is_named() throws Exception {
        Fleet fleet = fleetWithReplacedNetwork();
        createService(fleet, List.of(id(fleet, DEPOSED)), true);
        fleet.swarmOf("a").byHand("services", "web", service -> {
            service.withObject("/Spec/UpdateConfig").put("FailureAction", "rollback");
            service.withObject("/Spec/TaskTemplate/ContainerSpec").put("Image", "web:1");
        });
        fleet.swarmOf("a").reconcile();
        fleet.swarmOf("a").lacks("web:1");

        assertThatThrownBy(() -> fleet.context.run(List.of(new LeaveDeposedNetwork(NET))))
                .hasMessageContaining(
                        "Service web did not detach from the deposed network front. Its update state is rollback_paused");
    }

    @Test
    void networks_cannot_coexist_with_overlapping_subnets_or_as_ingress() {
        Entries before = spec().with("subnet", Values.text("10.7.0.0/24"));

        assertThat(type.coexistenceConflict(NET, before, ATTACHABLE)).isEmpty();
        assertThat(type.coexistenceConflict(NET, before, ATTACHABLE.with("subnet", Values.text("10.7.1.0/24"))))
                .isEmpty();
        assertThat(type.coexistenceConflict(NET, before, ATTACHABLE.with("subnet", Values.text("10.7.0.0/16"))))
                .contains("both networks would use the subnet 10.7.0.0/16");
        assertThat(type.coexistenceConflict(NET, before, ATTACHABLE.with("ingress", Values.bool(true))))
                .contains("a swarm can have only one ingress network");
    }

    @Test
    void detaches_services_only_from_a_deposed_network() {
        Entries before = spec().with("subnet", Values.text("10.7.0.0/24"));
        Change.Delete delete = new Change.Delete(NET, before, "it is being replaced");

        FakePlanContext destroyFirst = new FakePlanContext()
                .withChange(new Change.Replace(NET, before, ATTACHABLE, List.of(), false, Change.Cause.DIFFERENCES));
        assertThat(type.deleteSteps(delete, destroyFirst)).containsExactly(new RemoveNetwork(NET));
        FakePlanContext deposedOnly = new FakePlanContext().withDesired(NET, ATTACHABLE);
        assertThat(type.deleteSteps(delete, deposedOnly))
                .containsExactly(new LeaveDeposedNetwork(NET), new RemoveDeposedNetwork(NET));
        FakePlanContext deposedAndReplaced = new FakePlanContext()
                .withChange(new Change.Replace(
                        NET,
                        before.with("subnet", Values.text("10.8.0.0/24")),
                        ATTACHABLE,
                        List.of(),
                        false,
                        Change.Cause.DIFFERENCES));
        assertThat(type.deleteSteps(delete, deposedAndReplaced))
                .containsExactly(new LeaveDeposedNetwork(NET), new RemoveDeposedNetwork(NET));
    }

    /** Returns a swarm with a deposed network and its replacement. */
    private Fleet fleetWithReplacedNetwork() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(create(spec()));
        fleet.context.rename(NET, DEPOSED);
        fleet.context.run(create(ATTACHABLE));
        return fleet;
    }

    private List<Step> create(Entries spec) {
        return type.createSteps(new Change.Create(NET, spec, false), new FakePlanContext());
    }

    private List<Step> removalSteps(Entries before) {
        return type.deleteSteps(
                new Change.Delete(NET, before, "it was replaced"), new FakePlanContext().withDesired(NET, ATTACHABLE));
    }

    private static void createService(Fleet fleet, List<String> networks, boolean managed) throws Exception {
        ObjectNode spec = EngineJson.object().put("Name", "web");
        ObjectNode labels = spec.putObject("Labels");
        if (managed) {
            labels.put("io.skep.topology", Fleet.OWNERSHIP.topology())
                    .put("io.skep.lineage", Fleet.OWNERSHIP.lineage())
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

    private static List<String> attachedNetworkIds(Fleet fleet) {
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

    private static List<String> networkNames(Fleet fleet) {
        return fleet.swarmOf("a").objects("networks").stream()
                .map(network -> new SwarmNetwork(network).name())
                .sorted()
                .toList();
    }

    private static String id(Fleet fleet, Address address) {
        return Values.textOf(fleet.context.outputs(address), SwarmNetwork.ID).orElseThrow();
    }

    private static Entries spec() {
        return Entries.NONE.with("driver", Values.text("overlay"));
    }
}

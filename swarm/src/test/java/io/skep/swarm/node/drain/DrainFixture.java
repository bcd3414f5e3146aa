package io.skep.swarm.node.drain;

import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.OwnerLabels;
import io.skep.swarm.fake.FakeSwarm;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates services on a fleet in memory, and reads what a drain did to them. */
abstract class DrainFixture {

    static final Address A = Fleet.node("a");
    static final Address B = Fleet.node("b");

    static List<Step> drainSteps(Address node, String surge) {
        return List.of(new SnapshotServices(node), new DrainForUpgrade(node, surge));
    }

    static ObjectNode createService(
            Fleet fleet, String name, int replicas, String order, boolean managed, String... constraints) {
        ObjectNode spec = EngineJson.object().put("Name", name);
        ObjectNode labels = EngineJson.object();
        if (managed) {
            OwnerLabels.write(labels, Fleet.OWNERSHIP, Address.of("service", name), Entries.NONE);
        }
        spec.set("Labels", labels);
        spec.set(
                "Mode",
                EngineJson.object().set("Replicated", EngineJson.object().put("Replicas", replicas)));
        spec.set("UpdateConfig", EngineJson.object().put("Order", order));
        ObjectNode template = EngineJson.object();
        template.set("ContainerSpec", EngineJson.object().put("Image", "img:1"));
        ArrayNode constraintArray = EngineJson.array();
        List.of(constraints).forEach(constraintArray::add);
        template.set("Placement", EngineJson.object().set("Constraints", constraintArray));
        spec.set("TaskTemplate", template);
        FakeSwarm swarm = fleet.swarmOf("a");
        swarm.makeByHand("services", spec);
        return spec;
    }

    static List<String> runningTaskNodes(Fleet fleet) {
        return fleet.swarmOf("a").objects("tasks").stream()
                .filter(task -> task.path("Status").path("State").asString("").equals("running"))
                .map(task -> task.path("NodeID").asString(""))
                .toList();
    }

    static int replicas(Fleet fleet, String name) {
        return fleet.swarmOf("a").objects("services").stream()
                .filter(service ->
                        service.path("Spec").path("Name").asString("").equals(name))
                .mapToInt(service -> service.path("Spec")
                        .path("Mode")
                        .path("Replicated")
                        .path("Replicas")
                        .asInt())
                .sum();
    }

    static String availability(Fleet fleet, Address node) {
        return fleet.swarmOf("a").objects("nodes").stream()
                .filter(each -> each.path("ID").asString("").equals(id(fleet, node)))
                .map(each -> each.path("Spec").path("Availability").asString(""))
                .findFirst()
                .orElseThrow();
    }

    static String id(Fleet fleet, Address node) {
        return Values.textOf(fleet.context.outputs(node), "node_id").orElseThrow();
    }
}

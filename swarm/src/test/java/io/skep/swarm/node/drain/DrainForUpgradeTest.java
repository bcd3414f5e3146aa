package io.skep.swarm.node.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.apply.RegistryCredentials;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.document.OwnerLabels;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakePlanContext;
import io.skep.swarm.fake.FakeSwarm;
import io.skep.swarm.node.membership.ApplyNodeSettings;
import io.skep.swarm.node.membership.OverlayProbe;
import io.skep.swarm.node.model.PreDrainSnapshot;
import io.skep.swarm.status.ServiceStatus;
import io.skep.swarm.status.SwarmStatusReader;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests draining a node before its engine is changed, and the checks that follow. */
class DrainForUpgradeTest {

    private static final Address A = Fleet.node("a");
    private static final Address B = Fleet.node("b");

    @Test
    void a_node_is_drained_and_its_tasks_run_elsewhere() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 2, "stop-first", true);

        fleet.context.run(drainSteps(B, "start-first"));

        assertThat(availability(fleet, B)).isEqualTo("drain");
        assertThat(runningTaskNodes(fleet)).hasSize(2).allMatch(node -> node.equals(id(fleet, A)));
        assertThat(replicas(fleet, "web")).isEqualTo(2);
    }

    @Test
    void images_are_pulled_before_the_drain_where_the_tasks_may_go() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=worker", "c=worker");
        TaskEvacuation.setAvailability(fleet.context, id(fleet, A), "pause");
        TaskEvacuation.setAvailability(fleet.context, id(fleet, Fleet.node("c")), "pause");
        createService(fleet, "web", 1, "stop-first", true);
        createService(fleet, "api", 1, "stop-first", true);
        TaskEvacuation.setAvailability(fleet.context, id(fleet, A), "active");
        List.of("a", "b", "c").forEach(name -> fleet.engine(name).containers().markImageUnpulled("img:1"));

        fleet.context.run(drainSteps(B, "none"));

        assertThat(fleet.engine("a").writes()).containsOnlyOnce("POST /images/create");
        assertThat(fleet.engine("b").writes()).doesNotContain("POST /images/create");
        assertThat(fleet.engine("c").writes()).doesNotContain("POST /images/create");
    }

    @Test
    void a_pull_uses_credentials_only_if_the_service_shares_them() throws Exception {
        for (boolean shares : List.of(true, false)) {
            Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
            TaskEvacuation.setAvailability(fleet.context, id(fleet, A), "pause");
            createService(fleet, "web", 1, "stop-first", true);
            TaskEvacuation.setAvailability(fleet.context, id(fleet, A), "active");
            String id =
                    fleet.swarmOf("a").objects("services").getFirst().path("ID").asString("");
            Entries outputs = Entries.NONE.with("service_id", Values.text(id));
            fleet.context.addOutputs(Address.of("service", "web"), outputs);
            fleet.context.setObserved(
                    Address.of("service", "web"),
                    new Observed.Present(Entries.NONE.with("registry_auth", Values.bool(shares)), outputs));
            fleet.context.addCredentials("https://index.docker.io/v1/", RegistryCredentials.of("ann", "s3cret"));
            fleet.engine("a").containers().markImageUnpulled("img:1");

            fleet.context.run(drainSteps(B, "none"));

            assertThat(fleet.engine("a").writes()).contains("POST /images/create");
            assertThat(fleet.engine("a").registry().authHeaders()).hasSize(shares ? 1 : 0);
        }
    }

    @Test
    void a_failed_pull_comes_before_the_drain_and_is_only_a_warning() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        TaskEvacuation.setAvailability(fleet.context, id(fleet, A), "pause");
        createService(fleet, "web", 1, "stop-first", true);
        TaskEvacuation.setAvailability(fleet.context, id(fleet, A), "active");
        fleet.engine("a").containers().markImageMissing("img:1");

        fleet.context.run(drainSteps(B, "none"));

        assertThat(fleet.engine("a").writes())
                .endsWith("POST /images/create", "POST /nodes/" + id(fleet, B) + "/update");
        assertThat(fleet.context.lines())
                .anyMatch(line -> line.contains("warning: the image of service web was not pulled"));
        assertThat(availability(fleet, B)).isEqualTo("drain");
    }

    @Test
    void a_start_first_service_is_scaled_up_before_any_task_is_stopped() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=worker", "c=worker");
        createService(fleet, "web", 3, "start-first", true);

        fleet.context.run(drainSteps(B, "start-first"));

        assertThat(fleet.engine("a").writes().stream()
                        .filter(write -> write.contains("/update"))
                        .skip(3) // the updates from joining the nodes
                        .toList())
                .satisfiesExactly(
                        pause -> assertThat(pause).contains("/nodes/"),
                        scaleUp -> assertThat(scaleUp).contains("/services/"),
                        drain -> assertThat(drain).contains("/nodes/"),
                        scaleDown -> assertThat(scaleDown).contains("/services/"));
        assertThat(fleet.context.lines()).anyMatch(line -> line.contains("scaling up service web by 1"));
        assertThat(replicas(fleet, "web")).isEqualTo(3);
        assertThat(runningTaskNodes(fleet)).hasSize(3).doesNotContain(id(fleet, B));
    }

    @Test
    void overlay_connectivity_must_return_if_it_existed_before() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.engine("a")
                .answers(
                        OverlayProbe.SHOW_ADDRESSES,
                        new CommandResult(0, "7: eth0 inet 10.0.0.2/24\n7: eth0 inet 10.0.0.9/32\n", ""));
        fleet.engine("b").answers(OverlayProbe.SHOW_ADDRESSES, new CommandResult(0, "7: eth0 inet 10.0.0.3/24\n", ""));
        CommandResult refused = new CommandResult(1, "", "bash: connect: Connection refused\n");
        fleet.engine("b").answers(OverlayProbe.connectCommand("10.0.0.2"), refused);
        fleet.context.run(drainSteps(B, "none"));

        fleet.engine("b").answers(OverlayProbe.connectCommand("10.0.0.2"), new CommandResult(124, "", ""));
        assertThatThrownBy(() -> new CheckUpgraded(B, "").run(fleet.context))
                .hasMessageContainingAll("no overlay traffic flows", "The upgrade has stopped");

        fleet.engine("b").answers(OverlayProbe.connectCommand("10.0.0.2"), refused);
        new CheckUpgraded(B, "").run(fleet.context);
        assertThat(fleet.context.lines()).anyMatch(line -> line.contains("overlay traffic flows to and from b"));
    }

    @Test
    void a_surge_left_by_an_interrupted_run_is_undone_first() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=worker", "c=worker");
        createService(fleet, "web", 4, "start-first", true);
        String service =
                fleet.swarmOf("a").objects("services").getFirst().path("ID").asString("");
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        service,
                        object -> ((ObjectNode) object.path("Spec").path("Labels"))
                                .put("io.skep.surge." + id(fleet, B), "1"));

        fleet.context.run(drainSteps(B, "start-first"));

        assertThat(replicas(fleet, "web")).isEqualTo(3);
        assertThat(fleet.swarmOf("a")
                        .objects("services")
                        .getFirst()
                        .path("Spec")
                        .toString())
                .doesNotContain("io.skep.surge");
    }

    @Test
    void does_not_surge_unmanaged_services_or_when_surge_is_none() throws Exception {
        Fleet unmanagedFleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(unmanagedFleet, "theirs", 2, "start-first", false);
        unmanagedFleet.context.run(drainSteps(B, "all"));
        assertThat(unmanagedFleet.engine("a").writes()).noneMatch(write -> write.contains("/services/"));

        Fleet noSurgeFleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(noSurgeFleet, "web", 2, "start-first", true);
        noSurgeFleet.context.run(drainSteps(B, "none"));
        assertThat(noSurgeFleet.engine("a").writes()).noneMatch(write -> write.contains("/services/"));
    }

    @Test
    void an_imported_service_surges_like_a_created_one() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=worker", "c=worker");
        createService(fleet, "web", 3, "start-first", false);
        String service =
                fleet.swarmOf("a").objects("services").getFirst().path("ID").asString("");
        fleet.context.addOutputs(
                Address.of("service", "web"),
                Entries.NONE.with("service_id", Values.text(service)).with(OwnerLabels.IMPORTED, Values.bool(true)));

        fleet.context.run(drainSteps(B, "start-first"));

        assertThat(fleet.context.lines()).anyMatch(line -> line.contains("scaling up service web by 1"));
        assertThat(SwarmStatusReader.read(fleet.context).orElseThrow().services())
                .allMatch(ServiceStatus::managed);
    }

    @Test
    void the_drain_is_refused_if_no_node_can_run_an_extra_task() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        ObjectNode spec = createService(fleet, "web", 1, "start-first", true, "node.role==worker");
        assertThat(spec).isNotNull();

        assertThatThrownBy(() -> fleet.context.run(drainSteps(B, "start-first")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContainingAll(
                        "b was not drained: service web starts new tasks first, but no other node can run an extra task",
                        "no suitable node",
                        "surge = \"none\"");
        assertThat(availability(fleet, B)).isEqualTo("active");
        assertThat(replicas(fleet, "web")).isEqualTo(1);
    }

    @Test
    void a_refused_drain_restores_the_previous_availability() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 1, "start-first", true, "node.role==worker");
        fleet.context.run(List.of(new SnapshotServices(B)));
        PreDrainSnapshot snapshot = PreDrainSnapshot.required(fleet.context, B);
        fleet.context.addOutputs(B, new PreDrainSnapshot("pause", snapshot.running(), List.of(), false).outputs());

        assertThatThrownBy(() -> fleet.context.run(List.of(new DrainForUpgrade(B, "start-first"))))
                .hasMessageContaining("b was not drained");
        assertThat(availability(fleet, B)).isEqualTo("pause");
    }

    @Test
    void unschedulable_tasks_wait_for_their_node_with_a_warning() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 1, "stop-first", true, "node.role==worker");

        fleet.context.run(drainSteps(B, "start-first"));

        assertThat(fleet.context.lines())
                .anyMatch(line -> line.contains("web runs 0 of 1 tasks") && line.contains("until b is back"));
        fleet.context.run(
                List.of(new ApplyNodeSettings(B, Fleet.spec("worker"), Entries.NONE), new CheckUpgraded(B, "10s")));
        assertThat(runningTaskNodes(fleet)).containsExactly(id(fleet, B));
    }

    @Test
    void a_task_that_the_managers_still_list_as_running_needs_its_container() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 1, "stop-first", true, "node.role==worker");
        fleet.context.run(List.of(new SnapshotServices(B)));
        String task = fleet.swarmOf("a").objects("tasks").getFirst().path("ID").asString();
        fleet.swarmOf("a")
                .byHand(
                        "tasks",
                        task,
                        json -> json.withObject("/Status/ContainerStatus").put("ContainerID", "gone"));

        assertThatThrownBy(() -> new CheckUpgraded(B, "").run(fleet.context))
                .hasMessageContaining("the container of a task on the node is not running");
    }

    @Test
    void a_retried_drain_still_waits_for_the_tasks_it_stopped() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 2, "stop-first", true);
        fleet.readNode(A, "manager");
        fleet.swarmOf("a").lacks("img:1");

        for (int run = 1; run <= 2; run++) {
            assertThatThrownBy(() -> fleet.context.run(drainSteps(B, "none")))
                    .isInstanceOfSatisfying(
                            RemoteException.class,
                            timeout -> assertThat(timeout.retryable()).isFalse())
                    .hasMessageContainingAll(
                            "b: the node's tasks did not move to other nodes",
                            "service web runs 1 of 2",
                            "The upgrade has stopped");
        }
        assertThat(availability(fleet, B)).isEqualTo("drain");

        fleet.swarmOf("a").has("img:1");
        fleet.context.run(drainSteps(B, "none"));
        assertThat(runningTaskNodes(fleet)).hasSize(2);
    }

    @Test
    void the_check_waits_for_a_service_degraded_by_an_interrupted_drain() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 2, "stop-first", true);
        fleet.readNode(A, "manager");
        fleet.swarmOf("a").lacks("img:1");
        assertThatThrownBy(() -> fleet.context.run(drainSteps(B, "none"))).isInstanceOf(RemoteException.class);

        assertThatThrownBy(() -> fleet.context.run(List.of(
                        new SnapshotServices(B),
                        new ApplyNodeSettings(B, Fleet.spec("worker"), Entries.NONE),
                        new CheckUpgraded(B, ""))))
                .hasMessageContaining("after the engine restart on b, service web runs 1 of 2");
    }

    @Test
    void a_global_service_whose_task_never_ran_on_the_node_does_not_stop_the_upgrade() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createGlobalService(fleet, "agent", 1L << 40);
        createGlobalService(fleet, "other", 0);

        fleet.context.run(List.of(new SnapshotServices(B)));
        fleet.context.run(List.of(new CheckUpgraded(B, "")));

        assertThat(fleet.context.lines())
                .anyMatch(line -> line.contains("a task of service agent on b is pending")
                        && line.endsWith("even before the node is drained"));

        fleet.context.run(List.of(new SnapshotServices(B)));
        fleet.swarmOf("a").lacks("other:1");
        fleet.engine("b").restart();

        assertThatThrownBy(() -> fleet.context.run(List.of(new CheckUpgraded(B, ""))))
                .hasMessageContaining("after the engine restart on b, a task on the node has ended");
    }

    @Test
    void an_interrupted_change_is_checked_only_if_it_drained_the_node() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        Change.Update change = new Change.Update(B, Fleet.spec("worker"), Fleet.spec("worker"), List.of());
        FakePlanContext planContext = new FakePlanContext().withInterrupted(B);

        assertThat(fleet.node.updateSteps(change, planContext.withObserved(B, fleet.readNode(B, "worker"))))
                .noneMatch(CheckUpgraded.class::isInstance);

        fleet.context.run(drainSteps(B, "none"));
        assertThat(fleet.node.updateSteps(change, planContext.withObserved(B, fleet.readNode(B, "worker"))))
                .last()
                .isInstanceOf(CheckUpgraded.class);

        fleet.context.run(fleet.node.updateSteps(change, planContext));
        assertThat(fleet.node.updateSteps(change, planContext.withObserved(B, fleet.readNode(B, "worker"))))
                .noneMatch(CheckUpgraded.class::isInstance);
    }

    @Test
    void the_only_node_keeps_its_tasks() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        createService(fleet, "web", 1, "stop-first", true);

        fleet.context.run(drainSteps(A, "all"));

        assertThat(availability(fleet, A)).isEqualTo("active");
        assertThat(fleet.context.lines()).anyMatch(line -> line.contains("a is the only node"));
    }

    @Test
    void a_manager_is_not_drained_while_the_others_have_no_quorum() throws Exception {
        Fleet fleet = new Fleet("a", "b", "c").formSwarm("a=manager", "b=manager", "c=manager");
        fleet.engine("c").silence();

        assertThatThrownBy(() -> fleet.context.run(drainSteps(B, "none")))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("b was not changed: the other managers have no quorum without it");
        assertThat(availability(fleet, B)).isEqualTo("active");
    }

    @Test
    void a_service_that_loses_tasks_stops_the_upgrade() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        createService(fleet, "web", 2, "stop-first", true);
        fleet.context.run(drainSteps(B, "none"));
        fleet.swarmOf("a").lacks("img:2");
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        "web",
                        service -> ((ObjectNode) service.path("Spec")
                                        .path("TaskTemplate")
                                        .path("ContainerSpec"))
                                .put("Image", "img:2"));

        assertThatThrownBy(() -> fleet.context.run(List.of(
                        new ApplyNodeSettings(B, Fleet.spec("worker"), Entries.NONE), new CheckUpgraded(B, ""))))
                .isInstanceOf(RemoteException.class)
                .hasMessageContainingAll(
                        "after the engine restart on b, service web runs 0 of 2", "The upgrade has stopped");
    }

    @Test
    void does_not_wait_for_a_service_that_was_already_degraded() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.swarmOf("a").lacks("img:1");
        createService(fleet, "web", 2, "stop-first", true);

        fleet.context.run(List.of(
                new SnapshotServices(B),
                new DrainForUpgrade(B, "none"),
                new ApplyNodeSettings(B, Fleet.spec("worker"), Entries.NONE),
                new CheckUpgraded(B, "")));

        assertThat(fleet.context.lines())
                .anyMatch(line -> line.contains("web runs 0 of 2 tasks even before b is drained"));
        assertThat(availability(fleet, B)).isEqualTo("active");
    }

    @Test
    void an_engine_rollback_is_reported_after_the_node_is_active_again() throws Exception {
        Fleet fleet = new Fleet("a", "b").formSwarm("a=manager", "b=worker");
        fleet.context.run(drainSteps(B, "none"));
        fleet.context.addOutputs(B.as("engine"), Entries.NONE.with("held_back", Values.text("b: it did not start")));

        assertThatThrownBy(() -> fleet.context.run(List.of(
                        new ApplyNodeSettings(B, Fleet.spec("worker"), Entries.NONE), new CheckUpgraded(B, ""))))
                .isInstanceOf(UserError.class)
                .hasMessageContainingAll("b: it did not start", "accepts tasks again", "The upgrade has stopped");
        assertThat(availability(fleet, B)).isEqualTo("active");
    }

    /** Creates a global service with one task on b, and returns the service ID. */
    private static void createGlobalService(Fleet fleet, String name, long reservedMemory) {
        ObjectNode spec = EngineJson.object().put("Name", name);
        spec.withObject("/Mode/Global");
        spec.withObject("/TaskTemplate/ContainerSpec").put("Image", name + ":1");
        spec.withObject("/TaskTemplate/Resources/Reservations").put("MemoryBytes", reservedMemory);
        fleet.swarmOf("a").makeByHand("services", spec);
    }

    private static List<Step> drainSteps(Address node, String surge) {
        return List.of(new SnapshotServices(node), new DrainForUpgrade(node, surge));
    }

    private static ObjectNode createService(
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

    private static List<String> runningTaskNodes(Fleet fleet) {
        return fleet.swarmOf("a").objects("tasks").stream()
                .filter(task -> task.path("Status").path("State").asString("").equals("running"))
                .map(task -> task.path("NodeID").asString(""))
                .toList();
    }

    private static int replicas(Fleet fleet, String name) {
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

    private static String availability(Fleet fleet, Address node) {
        return fleet.swarmOf("a").objects("nodes").stream()
                .filter(each -> each.path("ID").asString("").equals(id(fleet, node)))
                .map(each -> each.path("Spec").path("Availability").asString(""))
                .findFirst()
                .orElseThrow();
    }

    private static String id(Fleet fleet, Address node) {
        return Values.textOf(fleet.context.outputs(node), "node_id").orElseThrow();
    }
}

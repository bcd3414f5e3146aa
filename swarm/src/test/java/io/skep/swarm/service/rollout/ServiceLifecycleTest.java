package io.skep.swarm.service.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.schema.Schema;
import io.skep.plans.testing.ExpectedWarnings;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.plans.warning.ProgressWarnings;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.document.NonDefaultValues;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.service.ServiceType;
import io.skep.swarm.service.spec.ServiceDocument;
import io.skep.swarm.service.spec.ServiceSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ServiceLifecycleTest {

    private static final Address WEB = Address.of("service", "web");
    private final ServiceType type = new ServiceType();

    @Test
    void lists_services_by_ownership_labels_without_a_state() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(1)));

        assertThat(type.listOwned(fleet.context)).singleElement().satisfies(owned -> {
            assertThat(owned.address()).isEqualTo(WEB);
            assertThat(owned.owner()).isEqualTo(Fleet.OWNERSHIP);
        });
    }

    @Test
    void a_service_converges_and_matches_its_spec() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(3)));
        assertThat(refresh(fleet, spec(3)).values()).isEqualTo(spec(3));
        assertThat(fleet.context.lines()).contains("web.1 on a running", "web.2 on b running", "web.3 on a running");
    }

    @Test
    void repeating_an_interrupted_create_yields_one_service() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(2)));
        fleet.context.run(create(spec(3)));
        assertThat(fleet.swarmOf("a").objects("services")).hasSize(1);
        assertThat(refresh(fleet, spec(3)).values()).isEqualTo(spec(3));
    }

    @Test
    void a_missing_network_says_how_to_create_it() throws Exception {
        Fleet fleet = fleet();
        Entries spec = spec(1).with("networks", Values.texts(List.of("edge")));
        assertThatThrownBy(() -> fleet.context.run(create(spec)))
                .hasMessage("Network edge does not exist in the swarm")
                .satisfies(error -> assertThat(NextStep.of(error))
                        .singleElement()
                        .asString()
                        .contains("`docker network create --driver overlay edge`"));
    }

    @Test
    void refresh_makes_no_writes() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(2)));
        int writes = fleet.engine("a").writes().size();
        refresh(fleet, spec(2));
        assertThat(fleet.engine("a").writes()).hasSize(writes);
    }

    @Test
    void detects_and_reverts_manual_scaling() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(3)));
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        "web",
                        service ->
                                ((ObjectNode) service.path("Spec").path("Mode").path("Replicated")).put("Replicas", 7));
        assertThat(refresh(fleet, spec(3)).values().get("replicas")).isEqualTo(Values.number(7));

        fleet.context.run(update(spec(3), List.of()));
        assertThat(refresh(fleet, spec(3)).values()).isEqualTo(withFailureAction(spec(3), "rollback"));
    }

    /** Returns a spec with Swarm's default update settings, but for this action. */
    private static Entries withFailureAction(Entries spec, String action) {
        Schema update = ServiceSchema.SCHEMA.block("update").orElseThrow().schema();
        return spec.with(
                "update",
                NonDefaultValues.withDefaults(update, Entries.NONE.with("failure_action", Values.text(action))));
    }

    @Test
    void removes_deleted_labels_and_keeps_labels_set_by_others() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(1)));
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        "web",
                        service -> ((ObjectNode) service.path("Spec").path("Labels")).put("theirs", "1"));
        Entries unlabeled = spec(1).with("labels", Entries.NONE);
        fleet.context.run(update(
                unlabeled, List.of(new Difference("labels[\"team\"]", Values.text("blue"), Value.NOTHING, false))));
        assertThat(Values.textMapOf(refresh(fleet, unlabeled).values(), "labels"))
                .isEqualTo(Map.of("theirs", "1"));
    }

    @Test
    void fails_fast_with_the_engine_error_for_a_missing_image() throws Exception {
        Fleet fleet = fleet();
        fleet.swarmOf("a").lacks("web:9");
        assertThatThrownBy(() -> fleet.context.run(create(spec(2).with("image", Values.text("web:9")))))
                .isInstanceOfSatisfying(
                        RemoteException.class,
                        error -> assertThat(error.retryable()).isFalse())
                .hasMessageContaining(
                        "Service web did not converge because the same task keeps failing: 0 of 2 tasks are running.")
                .hasMessageContaining("web.1 on a: rejected: No such image: web:9 (3 times)");
    }

    @Test
    void resumes_a_paused_update_once_the_image_is_available() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(2)));
        Entries next = withFailureAction(spec(2), "pause").with("image", Values.text("web:9"));
        fleet.swarmOf("a").lacks("web:9");
        assertThatThrownBy(() -> fleet.context.run(update(next, List.of())))
                .hasMessageContaining("state paused")
                .hasMessageContaining("No such image: web:9");
        fleet.swarmOf("a").has("web:9");

        fleet.context.run(update(next, List.of()));
        assertThat(fleet.swarmOf("a").objects("services")).singleElement().satisfies(service -> {
            assertThat(service.at("/UpdateStatus/State").asString()).isEqualTo("completed");
            assertThat(service.path("Spec")
                            .path("TaskTemplate")
                            .path("ForceUpdate")
                            .asInt(0))
                    .isEqualTo(1);
        });
        assertThat(refresh(fleet, next).values()).isEqualTo(next);
    }

    @Test
    void a_service_rolled_back_to_the_desired_spec_converges_and_keeps_its_tasks() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(2)));
        List<ObjectNode> tasks = fleet.swarmOf("a").objects("tasks");
        setUpdateState(fleet, "rollback_completed");

        fleet.context.run(update(spec(2), List.of()));
        assertThat(fleet.swarmOf("a").objects("services"))
                .singleElement()
                .satisfies(service -> assertThat(service.has("UpdateStatus")).isFalse());
        assertThat(fleet.swarmOf("a").objects("tasks")).isEqualTo(tasks);
    }

    @Test
    void fails_with_the_reason_when_no_node_is_eligible() throws Exception {
        Fleet fleet = fleet();
        Entries spec = spec(1).with("constraints", Values.texts(List.of("node.labels.size==tiny")));
        assertThatThrownBy(() -> fleet.context.run(create(spec)))
                .hasMessageContaining("no node can run its tasks")
                .hasMessageContaining("web.1: no suitable node (scheduling constraints not satisfied on 2 nodes)");
    }

    @Test
    void a_global_service_runs_on_every_eligible_node() throws Exception {
        Fleet fleet = fleet();
        Entries global = ServiceDocument.normalize(spec(1).with("mode", Values.text("global"))
                .with("constraints", Values.texts(List.of("node.role==worker"))));
        fleet.context.run(create(global));
        assertThat(fleet.context.lines()).contains("web on b running").doesNotContain("web on a running");
        assertThat(refresh(fleet, global).values()).isEqualTo(global);
    }

    @Test
    void neither_overwrites_nor_removes_an_unmanaged_service() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(1)));
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        "web",
                        service -> ((ObjectNode) service.path("Spec").path("Labels")).removeAll());
        assertThat(fleet.context.connectReadOnly(type, WEB, Optional.of(spec(1))))
                .isInstanceOf(Observed.Foreign.class);
        assertThatThrownBy(() -> fleet.context.run(create(spec(1)))).hasMessageContaining("it was not created by skep");
        fleet.context.run(type.deleteSteps(new Change.Delete(WEB, spec(1), "gone"), new FakePlanContext()));
        assertThat(fleet.swarmOf("a").objects("services")).hasSize(1);
    }

    @Test
    void imports_an_unmanaged_service_and_labels_it_on_the_next_update() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(1)));
        fleet.context.forget(WEB);
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        "web",
                        service -> ((ObjectNode) service.path("Spec").path("Labels")).removeAll());
        int writes = fleet.engine("a").writes().size();

        Observed found = fleet.context.adopt(type, WEB, spec(1), "web");

        assertThat(found)
                .isInstanceOf(Observed.Present.class)
                .isEqualTo(fleet.context.connectReadOnly(type, WEB, Optional.of(spec(1))));
        assertThat(fleet.engine("a").writes()).hasSize(writes);
        fleet.context.run(type.updateSteps(new Change.Update(WEB, spec(1), spec(2), List.of()), new FakePlanContext()));
        fleet.context.forget(WEB);
        assertThat(refresh(fleet, spec(2)).values()).isEqualTo(withFailureAction(spec(2), "rollback"));
    }

    @Test
    void removes_a_service_and_its_tasks() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(3)));
        fleet.context.run(type.deleteSteps(new Change.Delete(WEB, spec(3), "gone"), new FakePlanContext()));
        assertThat(fleet.swarmOf("a").objects("services")).isEmpty();
        assertThat(fleet.context.connectReadOnly(type, WEB, Optional.of(spec(3))))
                .isEqualTo(new Observed.Absent());
    }

    @Test
    void a_removal_does_not_wait_for_tasks_on_a_node_that_is_down() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(3)));
        fleet.engine("b").silence();
        fleet.context.run(type.deleteSteps(new Change.Delete(WEB, spec(3), "gone"), new FakePlanContext()));
        assertThat(fleet.swarmOf("a").objects("tasks"))
                .extracting(task -> task.at("/Status/State").asString())
                .containsExactly("running");
    }

    @Test
    void writes_networks_by_id_and_reads_them_by_name() throws Exception {
        Fleet fleet = fleet();
        Address net = Address.of("network", "showcase");
        fleet.context.run(new NetworkType()
                .createSteps(
                        new Change.Create(net, Entries.NONE.with("driver", Values.text("overlay")), false),
                        new FakePlanContext()));
        Entries spec =
                spec(1).with("networks", Values.texts(List.of("showcase"))).with("endpoint_mode", Values.text("dnsrr"));
        fleet.context.run(create(spec));
        String id = Values.textOf(fleet.context.outputs(net), "network_id").orElseThrow();
        assertThat(fleet.engine("a").requests().toString()).contains("\"Networks\":[{\"Target\":\"" + id + "\"}]");
        assertThat(refresh(fleet, spec).values()).isEqualTo(spec);
    }

    @Test
    void fails_for_an_ingress_port_when_the_kernel_has_no_ip_vs() throws Exception {
        Fleet fleet = fleet();
        Entries spec = spec(1).with("port", new Items(List.of(port("ingress"))));
        assertThatThrownBy(() -> fleet.context.run(create(spec)))
                .hasMessageContaining("publishes port 8080 through the routing mesh")
                .hasMessageContaining("has no ip_vs")
                .hasMessageContaining("mode = \"host\"");
    }

    @Test
    void accepts_an_ingress_port_that_responds() throws Exception {
        Fleet fleet = fleet();
        fleet.engine("a").answers(ConnectivityCheck.ipvsCheckCommand(), new CommandResult(0, "", ""));
        fleet.engine("a").answers(ConnectivityCheck.tcpProbeCommand("10.0.0.10", 8080), new CommandResult(0, "", ""));
        fleet.context.run(create(spec(1).with("port", new Items(List.of(port("ingress"))))));
        assertThat(fleet.context.lines()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void probes_a_port_with_netcat_on_a_host_without_bash() throws Exception {
        Fleet fleet = fleet();
        CommandResult noBash = new CommandResult(127, "", "timeout: can't execute 'bash'");
        fleet.engine("a").answers(ConnectivityCheck.tcpProbeCommand("10.0.0.10", 8080), noBash);
        fleet.engine("a").answers(ConnectivityCheck.netcatCommand("10.0.0.10", 8080), new CommandResult(0, "", ""));
        fleet.context.run(create(spec(1).with("port", new Items(List.of(port("host"))))));
        assertThat(fleet.context.lines()).noneMatch(line -> line.startsWith("warning"));
    }

    @Test
    void warns_about_a_host_port_that_does_not_respond() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(1).with("port", new Items(List.of(port("host"))))));
        assertThat(fleet.context.lines())
                .contains("warning: service web converged, but port 8080 does not respond on a."
                        + " Check that the application listens on port 80");
        ExpectedWarnings.assertRaised(ProgressWarnings.NETWORK_PROBLEM, fleet.context.shownText());
    }

    @Test
    void blames_the_engine_for_a_host_port_whose_target_another_port_has() throws Exception {
        Fleet fleet = fleet();
        Value other = port("host").with("published", Values.number(8081));
        fleet.engine("a").answers(ConnectivityCheck.tcpProbeCommand("10.0.0.10", 8081), new CommandResult(0, "", ""));
        fleet.context.run(create(spec(1).with("port", new Items(List.of(port("host"), other)))));
        assertThat(fleet.context.lines())
                .filteredOn(line -> line.startsWith("warning"))
                .containsExactly("warning: service web converged, but port 8080 does not respond on a."
                        + " Docker Engine publishes only one host-mode port for the target 80");
    }

    @Test
    void warns_about_a_virtual_ip_without_ip_vs() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(new NetworkType()
                .createSteps(
                        new Change.Create(Address.of("network", "n"), Entries.NONE, false), new FakePlanContext()));
        fleet.context.run(create(spec(1).with("networks", Values.texts(List.of("n")))));
        assertThat(fleet.context.lines())
                .anyMatch(line -> line.startsWith("warning: service web has a virtual IP")
                        && line.contains("endpoint_mode = \"dnsrr\""));
    }

    @Test
    void expects_no_virtual_ip_or_name_on_the_hosts_network() throws Exception {
        Fleet fleet = fleet();
        fleet.context.run(create(spec(1).with("networks", Values.texts(List.of("host")))));
        assertThat(fleet.context.lines()).noneMatch(line -> line.startsWith("warning"));
        assertThat(fleet.engine("a").commands()).noneMatch(line -> line.contains("nsenter"));
    }

    @Test
    void uses_readable_probe_commands() {
        assertThat(ConnectivityCheck.tcpProbeCommand("10.0.0.10", 8080))
                .hasToString("timeout 3 bash -c 'exec 3<>/dev/tcp/10.0.0.10/8080'");
        assertThat(ConnectivityCheck.ipvsCheckCommand())
                .hasToString("test -e /proc/net/ip_vs || test -d /sys/module/ip_vs || modprobe -n -q ip_vs");
        assertThat(ConnectivityCheck.ipvsCheckCommand().mutates()).isFalse();
    }

    private static void setUpdateState(Fleet fleet, String state) {
        fleet.swarmOf("a")
                .byHand(
                        "services",
                        "web",
                        service ->
                                service.set("UpdateStatus", EngineJson.object().put("State", state)));
    }

    private static Fleet fleet() throws Exception {
        return new Fleet("a", "b").formSwarm("a=manager", "b=worker");
    }

    private List<Step> create(Entries spec) {
        return type.createSteps(new Change.Create(WEB, spec, false), new FakePlanContext());
    }

    private List<Step> update(Entries spec, List<Difference> differences) {
        return type.updateSteps(new Change.Update(WEB, spec, spec, differences), new FakePlanContext());
    }

    private Observed.Present refresh(Fleet fleet, Entries spec) throws InterruptedException {
        return (Observed.Present) fleet.context.connectReadOnly(type, WEB, Optional.of(spec));
    }

    private static Entries spec(long replicas) {
        return ServiceDocument.normalize(Entries.NONE
                .with("image", Values.text("web:1"))
                .with("args", Values.texts(List.of()))
                .with("command", Values.texts(List.of()))
                .with("env", Entries.NONE)
                .with("mode", Values.text("replicated"))
                .with("replicas", Values.number(replicas))
                .with("constraints", Values.texts(List.of()))
                .with("networks", Values.texts(List.of()))
                .with("endpoint_mode", Values.text("vip"))
                .with("labels", Values.textEntries(Map.of("team", "blue")))
                .with("container_labels", Entries.NONE)
                .with("tty", Values.bool(false))
                .with("wait", Values.text("1m")));
    }

    private static Entries port(String mode) {
        return Entries.NONE
                .with("target", Values.number(80))
                .with("published", Values.number(8080))
                .with("protocol", Values.text("tcp"))
                .with("mode", Values.text(mode));
    }
}

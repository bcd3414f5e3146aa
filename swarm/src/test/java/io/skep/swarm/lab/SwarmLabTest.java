package io.skep.swarm.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceType;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.swarm.cluster.SwarmType;
import io.skep.swarm.manager.SwarmTeardown;
import io.skep.swarm.network.NetworkType;
import io.skep.swarm.node.NodeType;
import io.skep.swarm.service.ServiceType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Runs ordered scenarios against one swarm of three real engines. */
@Tag("slow")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SwarmLabTest {

    private static final Address SWARM = Address.of("swarm", "cluster");
    private static final Address A = Address.of("node", "a");
    private static final Address B = Address.of("node", "b");
    private static final Address C = Address.of("node", "c");
    private static final Address NET = Address.of("network", "showcase");
    private static final Address WEB = Address.of("service", "web");

    private final ResourceType swarm = new SwarmType();
    private final ResourceType node = new NodeType(_ -> List.of(), SwarmTeardown.NEVER);
    private final ResourceType network = new NetworkType();
    private final ResourceType service = new ServiceType();
    private final Entries swarmSpec = Entries.NONE.with("task_history_limit", Values.number(3));
    private final Map<String, DockerHost> hosts = new java.util.TreeMap<>();
    private LabHosts lab;
    private RealTimeSwarmContext context;

    @BeforeAll
    void start_hosts() throws Exception {
        lab = LabHosts.start("skep-swarm-test", List.of("a", "b", "c"));
        context = new RealTimeSwarmContext();
        for (Map.Entry<String, DockerHost> host : lab.hosts().entrySet()) {
            hosts.put(host.getKey(), host.getValue());
            context.withHost(host.getKey(), host.getValue().address(), host.getValue());
        }
    }

    @AfterAll
    void stop_hosts() throws Exception {
        if (lab != null) {
            lab.stop();
        }
    }

    @Test
    @Order(1)
    void forms_a_swarm_from_three_hosts() throws Exception {
        assertThat(context.connectReadOnly(swarm, SWARM, Optional.empty())).isEqualTo(new Observed.Absent());
        assertThat(context.connectReadOnly(node, A, Optional.empty())).isEqualTo(new Observed.Absent());
        FakePlanContext plan =
                new FakePlanContext().withDesired(A, spec("manager")).withDesired(B, spec("worker"));

        context.run(swarm.createSteps(new Change.Create(SWARM, swarmSpec, false), plan));
        for (Address address : List.of(A, B, C)) {
            context.run(node.createSteps(new Change.Create(address, desiredSpec(address), false), plan));
        }

        String nodes = hosts.get("a")
                .sh("docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'")
                .stdout();
        assertThat(nodes)
                .contains(
                        "skep-swarm-test-a Ready Active Leader",
                        "skep-swarm-test-b Ready Active",
                        "skep-swarm-test-c Ready");
        assertNoDrift(swarm, SWARM, swarmSpec);
        assertNoDrift(node, A, desiredSpec(A));
        assertNoDrift(node, B, desiredSpec(B));
        assertThat(Values.textOf(context.outputs(B), "address"))
                .contains(hosts.get("b").address());
    }

    @Test
    @Order(2)
    void detects_and_reverts_a_manually_changed_label() throws Exception {
        hosts.get("a").sh("docker node update --label-add size=huge --label-add theirs=1 skep-swarm-test-b");

        Observed.Present drifted = (Observed.Present) context.connectReadOnly(node, B, Optional.of(desiredSpec(B)));
        assertThat(Values.textMapOf(drifted.values(), "labels"))
                .containsEntry("size", "huge")
                .containsEntry("theirs", "1");

        context.run(node.updateSteps(
                new Change.Update(B, drifted.values(), desiredSpec(B), List.of()), new FakePlanContext()));
        Observed.Present reverted = (Observed.Present) context.connectReadOnly(node, B, Optional.of(desiredSpec(B)));
        assertThat(Values.textMapOf(reverted.values(), "labels"))
                .containsEntry("size", "medium")
                .containsEntry("theirs", "1");
    }

    @Test
    @Order(3)
    void creates_a_network_once_and_reads_back_its_spec() throws Exception {
        context.run(network.createSteps(new Change.Create(NET, networkSpec(), false), new FakePlanContext()));
        context.run(network.createSteps(new Change.Create(NET, networkSpec(), true), new FakePlanContext()));

        assertNoDrift(network, NET, networkSpec());
        assertThat(hosts.get("a")
                        .sh("docker network ls -q --filter name=showcase")
                        .stdout()
                        .lines())
                .hasSize(1);
    }

    @Test
    @Order(4)
    void a_service_converges_and_matches_its_spec() throws Exception {
        Entries spec = serviceSpec("busybox:1", 3);
        context.run(service.createSteps(new Change.Create(WEB, spec, false), new FakePlanContext()));

        assertNoDrift(service, WEB, spec);
        assertThat(countRunningTasks("web")).isEqualTo(3);
        assertThat(context.lines())
                .anyMatch(line -> line.startsWith("the name web resolves in its task on "))
                .noneMatch(line -> line.contains("does not resolve"));
    }

    @Test
    @Order(5)
    void warns_about_a_vip_on_a_kernel_without_ip_vs() throws Exception {
        boolean hasIpvs = hosts.get("a").sh("test -e /proc/net/ip_vs").isSuccess();
        Entries spec = serviceSpec("busybox:1", 3).with("endpoint_mode", Values.text("vip"));
        update(spec);
        assertThat(context.lines().stream().anyMatch(line -> line.contains("endpoint_mode = \"dnsrr\"")))
                .isEqualTo(!hasIpvs);
        update(serviceSpec("busybox:1", 3));
    }

    @Test
    @Order(6)
    void scaling_changes_nothing_else() throws Exception {
        update(serviceSpec("busybox:1", 1));
        assertThat(countRunningTasks("web")).isEqualTo(1);
    }

    @Test
    @Order(7)
    void reports_a_rolling_update_task_by_task() throws Exception {
        update(serviceSpec("busybox:1", 3));
        int before = context.lines().size();
        update(serviceSpec("busybox:2", 3));

        List<String> progressLines =
                context.lines().subList(before, context.lines().size());
        for (int slot = 1; slot <= 3; slot++) {
            String task = "web." + slot + " on ";
            assertThat(progressLines).anyMatch(line -> line.startsWith(task) && line.endsWith("running"));
        }
        assertThat(countRunningTasks("web")).isEqualTo(3);
        assertNoDrift(service, WEB, serviceSpec("busybox:2", 3));
    }

    @Test
    @Order(8)
    void a_bad_image_fails_with_the_task_error() {
        Address bad = Address.of("service", "bad");
        Entries spec = serviceSpec("nothere:9", 2);
        assertThatThrownBy(() ->
                        context.run(service.createSteps(new Change.Create(bad, spec, false), new FakePlanContext())))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("No such image: nothere:9")
                .hasMessageFindingMatch("bad\\.[12] on [abc]: rejected")
                .hasMessageContaining("0 of 2 tasks are running");
    }

    @Test
    @Order(9)
    void reports_a_service_with_no_suitable_node() {
        Address nowhere = Address.of("service", "nowhere");
        Entries spec = serviceSpec("busybox:1", 1).with("constraints", Values.texts(List.of("node.labels.size==tiny")));
        assertThatThrownBy(() -> context.run(
                        service.createSteps(new Change.Create(nowhere, spec, false), new FakePlanContext())))
                .hasMessageContaining("no suitable node (scheduling constraints not satisfied on 3 nodes)");
    }

    @Test
    @Order(10)
    void a_global_service_runs_on_every_matching_node() throws Exception {
        Address everywhere = Address.of("service", "everywhere");
        Entries spec = serviceSpec("busybox:1", 1)
                .with("mode", Values.text("global"))
                .with("replicas", Value.NOTHING)
                .with("constraints", Values.texts(List.of("node.role==worker")));
        context.run(service.createSteps(new Change.Create(everywhere, spec, false), new FakePlanContext()));

        assertNoDrift(service, everywhere, spec);
        assertThat(countRunningTasks("everywhere")).isEqualTo(2);
    }

    @Test
    @Order(11)
    void removes_services_and_then_the_network() throws Exception {
        for (String name : List.of("web", "bad", "nowhere", "everywhere")) {
            context.run(service.deleteSteps(
                    new Change.Delete(Address.of("service", name), Entries.NONE, "gone"), new FakePlanContext()));
        }
        context.run(network.deleteSteps(new Change.Delete(NET, Entries.NONE, "gone"), new FakePlanContext()));

        assertThat(hosts.get("a").sh("docker service ls -q").stdout()).isBlank();
        for (DockerHost host : hosts.values()) {
            assertThat(host.sh("docker network ls -q --filter name=showcase").stdout())
                    .isBlank();
        }
    }

    @Test
    @Order(12)
    void promotes_and_demotes_two_workers() throws Exception {
        FakePlanContext plan = new FakePlanContext().withDesired(A, spec("manager"));
        for (Address address : List.of(B, C)) {
            changeRole(plan, address, "manager");
        }
        assertThat(countManagers()).isEqualTo(3);
        for (Address address : List.of(C, B)) {
            changeRole(plan, address, "worker");
        }
        assertThat(countManagers()).isEqualTo(1);
        assertNoDrift(node, B, desiredSpec(B));
    }

    @Test
    @Order(13)
    void the_only_manager_is_not_demoted() {
        FakePlanContext plan = new FakePlanContext().withDesired(A, spec("manager"));
        assertThatThrownBy(() -> context.run(
                        node.updateSteps(new Change.Update(A, desiredSpec(A), spec("worker"), List.of()), plan)))
                .hasMessageContaining("Cannot demote a: it is the only manager");
    }

    @Test
    @Order(14)
    void removes_a_node_by_id_when_its_host_is_gone() throws Exception {
        hosts.get("c").remove();
        context.deleteHost("c");
        Observed.Present observed = (Observed.Present) context.connectReadOnly(node, C, Optional.of(desiredSpec(C)));
        assertThat(Values.boolOf(observed.values(), "joined")).contains(false);

        FakePlanContext plan = new FakePlanContext().withDesired(A, spec("manager"));
        context.run(node.deleteSteps(new Change.Delete(C, observed.values(), "its host is gone"), plan));

        assertThat(hosts.get("a").sh("docker node ls --format '{{.Hostname}}'").stdout())
                .doesNotContain("skep-swarm-test-c");
    }

    @Test
    @Order(15)
    void destroys_the_swarm_and_forces_the_last_manager_to_leave() throws Exception {
        for (Address address : List.of(B, A)) {
            context.run(node.deleteSteps(
                    new Change.Delete(address, desiredSpec(address), "destroy"), new FakePlanContext()));
        }
        for (String name : List.of("a", "b")) {
            assertThat(hosts.get(name)
                            .sh("docker info --format '{{.Swarm.LocalNodeState}}'")
                            .stdout()
                            .strip())
                    .isEqualTo("inactive");
        }
        assertThat(context.connectReadOnly(swarm, SWARM, Optional.of(swarmSpec)))
                .isEqualTo(new Observed.Absent());
    }

    private void changeRole(FakePlanContext plan, Address address, String role) throws Exception {
        Observed.Present before =
                (Observed.Present) context.connectReadOnly(node, address, Optional.of(desiredSpec(address)));
        Entries after = desiredSpec(address).with("role", Values.text(role));
        context.run(node.updateSteps(new Change.Update(address, before.values(), after, List.of()), plan));
    }

    private void update(Entries spec) throws Exception {
        Observed.Present before = (Observed.Present) context.connectReadOnly(service, WEB, Optional.of(spec));
        context.run(
                service.updateSteps(new Change.Update(WEB, before.values(), spec, List.of()), new FakePlanContext()));
        assertNoDrift(service, WEB, spec);
    }

    /** Asserts that every attribute of the spec is observed with its desired value, so that the next plan is empty. */
    private void assertNoDrift(ResourceType type, Address address, Entries spec) throws InterruptedException {
        Observed found = context.connectReadOnly(type, address, Optional.of(spec));
        assertThat(found).isInstanceOf(Observed.Present.class);
        Entries values = ((Observed.Present) found).values();
        spec.entries().forEach((name, desired) -> {
            if (!name.equals("labels")) {
                assertThat(values.get(name)).as(address + " " + name).isEqualTo(desired);
            }
        });
        assertThat(Values.textMapOf(values, "labels")).containsAllEntriesOf(Values.textMapOf(spec, "labels"));
    }

    private long countRunningTasks(String service) throws IOException, InterruptedException {
        return hosts.get("a")
                .sh("docker service ps -f desired-state=running --format '{{.CurrentState}}' " + service)
                .stdout()
                .lines()
                .filter(line -> line.startsWith("Running"))
                .count();
    }

    private long countManagers() throws IOException, InterruptedException {
        return hosts.get("a")
                .sh("docker node ls --format '{{.ManagerStatus}}'")
                .stdout()
                .lines()
                .filter(line -> line.equals("Leader") || line.equals("Reachable"))
                .count();
    }

    private static Entries desiredSpec(Address address) {
        return spec(address.equals(A) ? "manager" : "worker");
    }

    private static Entries spec(String role) {
        return Entries.NONE
                .with("role", Values.text(role))
                .with("availability", Values.text("active"))
                .with("labels", Values.textEntries(Map.of("size", "medium")))
                .with("joined", Values.bool(true));
    }

    private static Entries networkSpec() {
        return Entries.NONE
                .with("driver", Values.text("overlay"))
                .with("subnet", Values.text("10.77.0.0/24"))
                .with("attachable", Values.bool(true))
                .with("internal", Values.bool(false))
                .with("encrypted", Values.bool(false))
                .with("options", Entries.NONE)
                .with("labels", Values.textEntries(Map.of("team", "blue")));
    }

    private static Entries serviceSpec(String image, long replicas) {
        List<Value> none = new ArrayList<>();
        return Entries.NONE
                .with("image", Values.text(image))
                .with("args", Values.texts(List.of("sleep", "3000")))
                .with("command", Values.texts(List.of()))
                .with("env", Values.textEntries(Map.of("COLOR", "green", "SIZE", "a=b")))
                .with("mode", Values.text("replicated"))
                .with("replicas", Values.number(replicas))
                .with("constraints", Values.texts(List.of()))
                .with("networks", Values.texts(List.of("showcase")))
                .with("endpoint_mode", Values.text("dnsrr"))
                .with("labels", Values.textEntries(Map.of("team", "blue")))
                .with("container_labels", Entries.NONE)
                .with("stop_grace_period", Values.text("1s"))
                .with("port", new Items(none))
                .with("mount", new Items(none))
                .with("update", updateConfig())
                .with("resources", Entries.NONE.with("limits", Entries.NONE.with("memory", Values.number(67_108_864))))
                .with("wait", Values.text("60s"));
    }

    private static Entries updateConfig() {
        return Entries.NONE
                .with("parallelism", Values.number(1))
                .with("delay", Values.text("1s"))
                .with("failure_action", Values.text("pause"))
                .with("monitor", Values.text("2s"))
                .with("max_failure_ratio", Values.number(0))
                .with("order", Values.text("stop-first"));
    }
}

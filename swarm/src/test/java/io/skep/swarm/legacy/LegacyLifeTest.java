package io.skep.swarm.legacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.Replan;
import io.skep.swarm.document.NonDefaultValues;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.fake.FakeContainers;
import io.skep.swarm.fake.FakePlanContext;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** The containers of a legacy swarm through their life: made, seen, changed, taken up, removed. */
class LegacyLifeTest {

    private static final Address A = Address.of("legacy_swarm", "a");
    private static final String NODES = "nodes://10.0.0.10:2376,10.0.0.11:2376";
    private static final Entries MANAGER = spec("manager");
    private static final Entries AGENT = spec("agent");

    private final LegacyType type = new LegacyType();
    private final Fleet fleet = new Fleet("a");
    private final FakeContainers containers = fleet.engine("a").containers();

    private static Entries spec(String role) {
        Entries block = NonDefaultValues.filled(
                LegacySchema.BLOCK, Entries.NONE.with("role", Values.text(role)).with("discovery", Values.text(NODES)));
        return LegacyType.resource(Address.of("host", "a"), block, new TreeSet<>(), "main.hcl:1:1")
                .spec();
    }

    @Test
    void a_manager_is_made_with_the_words_of_docker_machine() throws Exception {
        fleet.world.run(create(MANAGER));

        assertThat(fleet.engine("a").requests())
                .anySatisfy(request -> assertThat(request)
                        .contains("/containers/create?name=swarm-agent-master ")
                        .endsWith("""
                        {"Image":"swarm:1.2.9","Cmd":["manage","--tlsverify","--tlscacert=/etc/docker/ca.pem",\
                        "--tlscert=/etc/docker/server.pem","--tlskey=/etc/docker/server-key.pem","-H","tcp://0.0.0.0:3376",\
                        "--strategy","spread","--advertise","10.0.0.10:3376","nodes://10.0.0.10:2376,10.0.0.11:2376"],\
                        "Labels":{"io.skep.topology":"shop","io.skep.lineage":"3f0c6f3e-0000-4000-8000-000000000001",\
                        "io.skep.address":"legacy_swarm.a"},"ExposedPorts":{"2375/tcp":{},"3376/tcp":{}},"HostConfig":\
                        {"RestartPolicy":{"Name":"always","MaximumRetryCount":0},"Binds":["/etc/docker:/etc/docker:ro"],\
                        "PortBindings":{"3376/tcp":[{"HostIp":"0.0.0.0","HostPort":"3376"}]}}}\
                        """));
        assertThat(words("swarm-agent")).containsExactly("join", "--advertise", "10.0.0.10:2376", NODES);
        assertThat(containers
                        .named("swarm-agent")
                        .orElseThrow()
                        .at("/HostConfig/Binds")
                        .isMissingNode())
                .isTrue();
        assertThat(Values.textOf(fleet.world.outputs(A), "endpoint")).contains("tcp://10.0.0.10:3376");
        assertThat(fleet.engine("a").writes())
                .containsExactly(
                        "POST /containers/create",
                        "POST /containers/container0001/start",
                        "POST /containers/create",
                        "POST /containers/container0002/start");
    }

    @Test
    void flags_of_a_manager_and_of_an_agent_stand_before_the_discovery() throws Exception {
        fleet.world.run(create(MANAGER.with("options", Values.texts(List.of("replication", "heartbeat=30s")))
                .with("join_options", Values.texts(List.of("ttl=120s")))
                .with("experimental", Values.bool(true))
                .with("strategy", Values.text("binpack"))
                .with("listen", Values.text("tcp://0.0.0.0:4000"))
                .with("engine_port", Values.number(2375))
                .with("tls", Values.bool(false))));

        assertThat(String.join(" ", words("swarm-agent-master")))
                .isEqualTo("--experimental manage -H tcp://0.0.0.0:4000 --strategy binpack --advertise 10.0.0.10:4000"
                        + " --replication --heartbeat=30s " + NODES);
        assertThat(String.join(" ", words("swarm-agent")))
                .isEqualTo("--experimental join --advertise 10.0.0.10:2375 --ttl=120s " + NODES);
    }

    @Test
    void what_was_made_is_seen_as_asked_for_and_made_only_once() throws Exception {
        for (Entries spec : List.of(MANAGER, AGENT, MANAGER.with("agent", Values.bool(false)))) {
            Fleet fresh = new Fleet("a");
            fresh.world.run(create(spec));
            fresh.world.run(create(spec));

            assertThat(new Replan(fresh.world, type, A, spec).differences(spec)).isEmpty();
            assertThat(fresh.engine("a").writes().stream().filter("POST /containers/create"::equals))
                    .hasSize(LegacyRole.of(spec).size());
            assertThat(type.ours(fresh.world))
                    .singleElement()
                    .satisfies(owned -> assertThat(owned.address()).isEqualTo(A));
        }
    }

    @Test
    void every_attribute_that_is_changed_is_carried_out_and_then_seen() throws Exception {
        Replan plan = made(MANAGER);
        Entries wanted = MANAGER;
        for (Entries more : List.of(
                Entries.NONE.with("strategy", Values.text("random")),
                Entries.NONE.with("image", Values.text("swarm:1.2.8")),
                Entries.NONE.with("discovery", Values.text("consul://10.0.0.9:8500/swarm")),
                Entries.NONE.with("listen", Values.text("tcp://0.0.0.0:3377")),
                Entries.NONE.with("options", Values.texts(List.of("cors"))),
                Entries.NONE.with("join_options", Values.texts(List.of("heartbeat=20s"))),
                Entries.NONE.with("experimental", Values.bool(true)),
                Entries.NONE.with("tls", Values.bool(false)),
                Entries.NONE.with("advertise_addr", Values.text("10.9.9.9")),
                Entries.NONE.with("engine_port", Values.number(2375)),
                Entries.NONE.with("agent", Values.bool(false)),
                Entries.NONE.with("role", Values.text("agent")).with("agent", Values.bool(true)))) {
            wanted = wanted.overlaidWith(more);
            assertThat(plan.differences(wanted))
                    .as(more.toString())
                    .isNotEmpty()
                    .noneMatch(Difference::replaces);
            plan.to(wanted);
            assertThat(plan.differences(wanted)).as(more.toString()).isEmpty();
        }
        assertThat(containers.named("swarm-agent-master")).isEmpty();
    }

    @Test
    void only_the_container_that_a_change_is_about_is_made_anew() throws Exception {
        Replan plan = made(MANAGER);

        assertThat(plan.steps(MANAGER.with("strategy", Values.text("random"))))
                .extracting(Step::title)
                .containsExactly("Run swarm-agent-master on a");
        assertThat(plan.steps(MANAGER.with("join_options", Values.texts(List.of("ttl=90s")))))
                .extracting(Step::title)
                .containsExactly("Run swarm-agent on a");
        assertThat(plan.steps(AGENT))
                .extracting(Step::title)
                .containsExactly("Remove swarm-agent-master from a", "Run swarm-agent on a");
    }

    @Test
    void what_is_changed_by_hand_is_seen_and_mended() throws Exception {
        Replan plan = made(MANAGER);
        mended(plan, () -> containers.removeByHand("swarm-agent"), "agent");
        mended(plan, () -> containers.removeByHand("swarm-agent-master"), "role");
        mended(
                plan,
                () -> containers.byHand(
                        "swarm-agent-master", each -> ((ObjectNode) each.path("State")).put("Running", false)),
                "running");
        mended(
                plan,
                () -> containers.byHand(
                        "swarm-agent-master",
                        each -> ((ObjectNode) each.at("/HostConfig/RestartPolicy")).put("Name", "no")),
                "unlike");
        mended(
                plan,
                () -> containers.byHand(
                        "swarm-agent",
                        each -> ((ObjectNode) each.path("Config"))
                                .putArray("Cmd")
                                .add("join")
                                .add("--advertise=10.0.0.77:2376")
                                .add(NODES)),
                "unlike");
        mended(
                plan,
                () -> containers.byHand(
                        "swarm-agent", each -> ((ObjectNode) each.path("Config")).put("Image", "swarm:latest")),
                "unlike");
    }

    private void mended(Replan plan, Runnable byHand, String path) throws Exception {
        byHand.run();
        assertThat(plan.differences(MANAGER)).extracting(Difference::path).containsExactly(path);
        plan.to(MANAGER);
        assertThat(plan.differences(MANAGER)).isEmpty();
    }

    @Test
    void a_container_that_was_made_and_not_started_is_started() throws Exception {
        RunLegacyContainer step = new RunLegacyContainer(A, AGENT, "agent");
        step.run(fleet.world);
        containers.byHand("swarm-agent", each -> ((ObjectNode) each.path("State")).put("Running", false));

        fleet.world.run(List.of(step));

        assertThat(fleet.engine("a").writes())
                .containsExactly(
                        "POST /containers/create",
                        "POST /containers/container0001/start",
                        "POST /containers/container0001/start");
    }

    @Test
    void a_program_that_ends_at_once_is_a_failure_that_says_where_to_look() {
        containers.crash(true);

        assertThatThrownBy(() -> fleet.world.run(create(AGENT)))
                .hasMessage("a: swarm-agent does not go on running (exit code 1). Type there: docker logs swarm-agent");
    }

    @Test
    void an_image_that_no_registry_gives_is_to_be_put_into_an_archive() throws Exception {
        made(MANAGER);
        containers.lacks("swarm:1.2.8");

        assertThatThrownBy(() -> fleet.world.run(create(MANAGER.with("image", Values.text("swarm:1.2.8")))))
                .hasMessageContaining("a: it has no image swarm:1.2.8, and no registry gives it one")
                .hasMessageContaining("manifest for swarm:1.2.8 not found")
                .hasMessageContaining("engine { preload = [\"swarm.tar\"] }");
        assertThat(containers.all())
                .as("the one that runs goes only when there is another")
                .hasSize(2);
    }

    @Test
    void a_container_of_others_is_neither_taken_nor_removed() throws Exception {
        containers.runByHand("swarm-agent-master", dockerMachines("manage"));

        assertThat(fleet.world.look(type, A, java.util.Optional.of(MANAGER)))
                .isInstanceOfSatisfying(
                        Observed.Foreign.class,
                        foreign -> assertThat(foreign.why())
                                .contains(
                                        "a container swarm-agent-master is on a: skep did not make it; take it up (import {"
                                                + " to = legacy_swarm.a, id = \"swarm-agent-master\" }, or skep adopt)"));
        assertThatThrownBy(() -> fleet.world.run(create(MANAGER)))
                .hasMessageContaining("a: a container swarm-agent-master is there already: skep did not make it");
        fleet.world.run(delete(MANAGER));
        assertThat(containers.all()).hasSize(1);
    }

    @Test
    void docker_machines_containers_are_taken_up_without_a_change() throws Exception {
        dockerMachine();
        int before = fleet.engine("a").writes().size();

        Observed seen = fleet.world.adopt(type, A, MANAGER, "swarm-agent-master");

        assertThat(seen).isInstanceOf(Observed.Present.class);
        Replan plan = new Replan(fleet.world, type, A, MANAGER);
        assertThat(plan.differences(MANAGER)).isEmpty();
        assertThat(fleet.engine("a").writes()).hasSize(before);

        plan.to(MANAGER.with("strategy", Values.text("binpack")));
        assertThat(containers.named("swarm-agent-master").orElseThrow().at("/Config/Labels/io.skep.address"))
                .hasToString("\"legacy_swarm.a\"");
        fleet.world.run(delete(MANAGER));
        assertThat(containers.all()).isEmpty();
    }

    @Test
    void what_is_typed_to_take_it_up_must_be_the_name_or_id_of_one_of_its_containers() throws Exception {
        assertThat(fleet.world.adopt(type, A, MANAGER, "swarm-agent")).isInstanceOf(Observed.Absent.class);
        dockerMachine();
        assertThat(fleet.world.adopt(type, A, MANAGER, "other"))
                .isInstanceOfSatisfying(
                        Observed.Foreign.class,
                        foreign -> assertThat(foreign.why()).contains("[swarm-agent-master, swarm-agent]"));
        assertThat(fleet.world.adopt(type, A, MANAGER, "container0002")).isInstanceOf(Observed.Present.class);
        containers.runByHand("second", dockerMachines("join"));
        assertThat(fleet.world.adopt(type, A, MANAGER, "swarm-agent"))
                .isInstanceOfSatisfying(
                        Observed.Foreign.class,
                        foreign -> assertThat(foreign.why())
                                .isEqualTo("several containers are told to join: second, swarm-agent"));
    }

    @Test
    void what_goes_altogether_goes_and_containers_of_users_stay() throws Exception {
        made(MANAGER);
        containers.runByHand("web", EngineJson.object().put("Image", "nginx:1.27"));

        fleet.world.run(delete(MANAGER));
        fleet.world.run(delete(MANAGER));

        assertThat(containers.all())
                .singleElement()
                .satisfies(each -> assertThat(each.path("Name")).hasToString("\"/web\""));
        assertThat(fleet.world.look(type, A, java.util.Optional.of(MANAGER))).isInstanceOf(Observed.Absent.class);
        assertThat(fleet.engine("a").requests())
                .anyMatch(request -> request.contains("DELETE") && request.contains("?force=true&v=true"));
    }

    @Test
    void a_host_that_does_not_answer_is_never_without_them() throws Exception {
        made(MANAGER);
        fleet.engine("a").silence();

        assertThat(fleet.world.look(type, A, java.util.Optional.of(MANAGER))).isInstanceOf(Observed.Unreachable.class);
        fleet.world.vanish("a");
        assertThat(fleet.world.look(type, A, java.util.Optional.of(MANAGER))).isInstanceOf(Observed.Absent.class);
    }

    private Replan made(Entries spec) throws Exception {
        fleet.world.run(create(spec));
        return new Replan(fleet.world, type, A, spec);
    }

    private void dockerMachine() {
        containers.runByHand("swarm-agent-master", dockerMachines("manage"));
        containers.runByHand("swarm-agent", dockerMachines("join"));
    }

    /** What docker-machine asks an engine for. */
    private static ObjectNode dockerMachines(String command) {
        String manage = "manage --tlsverify --tlscacert=/etc/docker/ca.pem --tlscert=/etc/docker/server.pem"
                + " --tlskey=/etc/docker/server-key.pem -H tcp://0.0.0.0:3376 --strategy spread --advertise 10.0.0.10:3376 ";
        ObjectNode body = EngineJson.object().put("Image", "swarm:1.2.9");
        List.of(((command.equals("manage") ? manage : "join --advertise 10.0.0.10:2376 ") + NODES).split(" ", -1))
                .forEach(body.putArray("Cmd")::add);
        ObjectNode host = body.putObject("HostConfig");
        host.putObject("RestartPolicy").put("Name", "always");
        if (command.equals("manage")) {
            host.putArray("Binds").add("/etc/docker:/etc/docker");
            host.putObject("PortBindings")
                    .putArray("3376/tcp")
                    .addObject()
                    .put("HostIp", "0.0.0.0")
                    .put("HostPort", "3376");
        }
        return body;
    }

    private List<String> words(String name) {
        return containers
                .named(name)
                .orElseThrow()
                .at("/Config/Cmd")
                .valueStream()
                .map(word -> word.asString(""))
                .toList();
    }

    private List<Step> create(Entries spec) {
        return type.steps(new Change.Create(A, spec, false), new FakePlanContext());
    }

    private List<Step> delete(Entries spec) {
        return type.steps(new Change.Delete(A, spec, "gone"), new FakePlanContext());
    }
}

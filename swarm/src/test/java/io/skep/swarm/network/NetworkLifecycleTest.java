package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.testing.FakePlanContext;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.engineapi.EngineApi;
import io.skep.swarm.engineapi.EngineJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NetworkLifecycleTest {

    private static final Address NET = Address.of("network", "showcase");
    private static final Entries SPEC = Entries.NONE
            .with("driver", Values.text("overlay"))
            .with("subnet", Values.text("10.7.0.0/24"))
            .with("gateway", Values.text("10.7.0.1"))
            .with("attachable", Values.bool(true))
            .with("internal", Values.bool(false))
            .with("encrypted", Values.bool(true))
            .with("ipam_driver", Values.text("default"))
            .with("ipam_options", Entries.NONE)
            .with("ipv6", Values.bool(false))
            .with("ingress", Values.bool(false))
            .with("mtu", Values.number(1400))
            .with("options", Entries.NONE)
            .with("labels", Values.textEntries(Map.of("team", "blue")));

    private final NetworkType type = new NetworkType();

    @Test
    void builds_the_create_request() {
        assertThat(EngineJson.write(NetworkDocument.createRequest(NET, SPEC, Fleet.OWNERSHIP)))
                .isEqualTo("""
                        {"Name":"showcase","CheckDuplicate":true,"Driver":"overlay","Attachable":true,\
                        "IPAM":{"Driver":"default","Config":[{"Subnet":"10.7.0.0/24","Gateway":"10.7.0.1"}]},\
                        "Options":{"com.docker.network.driver.mtu":"1400","encrypted":""},\
                        "Labels":{"io.skep.topology":"shop","io.skep.lineage":"3f0c6f3e-0000-4000-8000-000000000001",\
                        "io.skep.address":"network.showcase","team":"blue"}}\
                        """);
    }

    @Test
    void creates_a_network_once_and_reads_back_its_spec() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(create());
        fleet.context.run(create());

        assertThat(fleet.engine("a").writes().stream().filter("POST /networks/create"::equals))
                .hasSize(1);
        Observed observed = fleet.context.connectReadOnly(type, NET, Optional.of(SPEC));
        assertThat(((Observed.Present) observed).values()).isEqualTo(SPEC);
    }

    @Test
    void fails_and_removes_a_network_that_gets_no_addresses() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        new EngineApi("a", fleet.engine("a")).post(ApiPath.to("/networks/create"), EngineJson.parse("""
                {"Name":"other","Driver":"overlay","IPAM":{"Config":[{"Subnet":"10.7.0.0/16"}]}}
                """));

        assertThatThrownBy(() -> fleet.context.run(create()))
                .hasMessageContaining("did not allocate addresses for network showcase");

        assertThat(fleet.context.connectReadOnly(type, NET, Optional.of(SPEC))).isInstanceOf(Observed.Absent.class);
    }

    @Test
    void lists_networks_with_ownership_labels_without_a_state() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(create());
        new EngineApi("a", fleet.engine("a"))
                .post(ApiPath.to("/networks/create"), EngineJson.parse("{\"Name\":\"other\",\"Driver\":\"overlay\"}"));

        assertThat(type.listOwned(fleet.context)).singleElement().satisfies(owned -> {
            assertThat(owned.address()).isEqualTo(NET);
            assertThat(owned.owner()).isEqualTo(Fleet.OWNERSHIP);
            assertThat(Values.textOf(owned.outputs(), "name")).contains("showcase");
        });
    }

    @Test
    void every_attribute_forces_replacement() {
        assertThat(NetworkSpec.SCHEMA.attributes()).allMatch(attribute -> attribute.replaces());
        assertThat(NetworkSpec.SCHEMA.blocks())
                .allSatisfy(block -> assertThat(block.schema().attributes()).allMatch(each -> each.replaces()));
    }

    @Test
    void imports_and_then_removes_a_manually_created_network() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        new EngineApi("a", fleet.engine("a"))
                .post(
                        ApiPath.to("/networks/create"),
                        EngineJson.parse("{\"Name\":\"showcase\",\"Driver\":\"overlay\"}"));
        int writes = fleet.engine("a").writes().size();

        assertThat(fleet.context.adopt(type, NET, SPEC, "other")).isInstanceOf(Observed.Foreign.class);
        Observed found = fleet.context.adopt(type, NET, SPEC, "showcase");

        assertThat(found)
                .isInstanceOf(Observed.Present.class)
                .isEqualTo(fleet.context.connectReadOnly(type, NET, Optional.of(SPEC)));
        assertThat(fleet.engine("a").writes()).hasSize(writes);
        fleet.context.run(type.deleteSteps(new Change.Delete(NET, SPEC, "gone"), new FakePlanContext()));
        assertThat(fleet.context.connectReadOnly(type, NET, Optional.of(SPEC))).isInstanceOf(Observed.Absent.class);
    }

    @Test
    void does_not_import_a_missing_network_or_one_from_another_state() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        assertThat(fleet.context.adopt(type, NET, SPEC, "showcase")).isInstanceOf(Observed.Absent.class);
        new EngineApi("a", fleet.engine("a"))
                .post(
                        ApiPath.to("/networks/create"),
                        EngineJson.parse("{\"Name\":\"showcase\",\"Driver\":\"overlay\",\"Labels\":"
                                + "{\"io.skep.topology\":\"shop\",\"io.skep.lineage\":\"other\"}}"));

        assertThat(fleet.context.adopt(type, NET, SPEC, "showcase")).isInstanceOf(Observed.Foreign.class);
    }

    @Test
    void a_network_can_be_moved_only_if_its_name_is_unchanged() {
        assertThat(type.moveRestriction(
                        Address.of("network", "n").instance(0), Address.ofKey("network", "n", "0"), SPEC))
                .isEmpty();
        assertThat(type.moveRestriction(NET, Address.of("network", "other"), SPEC)
                        .orElseThrow())
                .contains("its name in the swarm is showcase");
    }

    @Test
    void neither_adopts_nor_removes_an_unmanaged_network() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        new EngineApi("a", fleet.engine("a"))
                .post(
                        ApiPath.to("/networks/create"),
                        EngineJson.parse("{\"Name\":\"showcase\",\"Driver\":\"overlay\"}"));

        assertThat(fleet.context.connectReadOnly(type, NET, Optional.of(SPEC))).isInstanceOf(Observed.Foreign.class);
        assertThatThrownBy(() -> fleet.context.run(create()))
                .hasMessageContaining("Network showcase already exists in the swarm, but it was not created by skep");
        fleet.context.run(delete());
        assertThat(fleet.swarmOf("a").objects("networks")).hasSize(1);
    }

    @Test
    void removes_a_network_in_use_after_its_tasks_are_gone() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        fleet.context.run(create());
        String id = Values.textOf(fleet.context.outputs(NET), "network_id").orElseThrow();
        EngineApi engine = new EngineApi("a", fleet.engine("a"));
        engine.post(
                ApiPath.to("/services/create"),
                EngineJson.parse("{\"Name\":\"user\",\"TaskTemplate\":{\"Networks\":[{\"Target\":\"" + id
                        + "\"}]},\"Mode\":{\"Replicated\":{\"Replicas\":1}}}"));
        engine.list(ApiPath.to("/tasks"));
        int[] pauses = {0};
        fleet.context.onPause(() -> {
            if (++pauses[0] == 3) {
                removeService(engine);
            }
        });

        fleet.context.run(delete());

        assertThat(pauses[0]).isGreaterThanOrEqualTo(3);
        assertThat(fleet.swarmOf("a").objects("networks")).isEmpty();
    }

    private static void removeService(EngineApi engine) {
        try {
            engine.delete(ApiPath.to("/services", "user"));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private List<Step> create() {
        return type.createSteps(new Change.Create(NET, SPEC, false), new FakePlanContext());
    }

    private List<Step> delete() {
        return type.deleteSteps(new Change.Delete(NET, SPEC, "gone"), new FakePlanContext());
    }
}

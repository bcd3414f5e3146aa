package io.skep.swarm.service.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.ResourceUpdateFixture;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.ServiceType;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests a config that is used as a credential spec instead of a file. */
class CredentialSpecTest {

    private static final Address IIS = Address.of("service", "iis");
    private static final Entries MINIMAL_SPEC =
            Entries.NONE.with("image", Values.text("iis:1")).with("config", new Value.Items(List.of()));

    @Test
    void writes_reads_and_removes_a_credential_spec() throws Exception {
        Fleet fleet = new Fleet("a").formSwarm("a=manager");
        String id = fleet.swarmOf("a").makeByHand("configs", EngineJson.object().put("Name", "gmsa"));
        Entries credentials = Entries.NONE.with("config", Values.text("gmsa"));
        Entries spec = MINIMAL_SPEC.with("privileges", Entries.NONE.with("credential_spec", credentials));

        fleet.context.run(List.of(new CreateService(IIS, spec)));

        assertThat(EngineJson.write(container(fleet).path("Configs")))
                .isEqualTo("[{\"Runtime\":{},\"ConfigID\":\"" + id + "\",\"ConfigName\":\"gmsa\"}]");
        assertThat(EngineJson.write(container(fleet).path("Privileges")))
                .isEqualTo("{\"CredentialSpec\":{\"Config\":\"" + id + "\"}}");
        ResourceUpdateFixture replan = new ResourceUpdateFixture(fleet.context, new ServiceType(), IIS, spec);
        assertThat(replan.differences(spec)).isEmpty();

        fleet.context.run(List.of(replan.steps(MINIMAL_SPEC).getFirst()));

        assertThat(container(fleet).has("Configs")).isFalse();
        assertThat(container(fleet).has("Privileges")).isFalse();
    }

    @Test
    void a_service_depends_on_its_credential_spec_config() {
        Entries credentials = Entries.NONE.with("config", Values.text("gmsa"));

        assertThat(ServiceSpec.of(MINIMAL_SPEC.with("privileges", Entries.NONE.with("credential_spec", credentials)))
                        .contents())
                .containsExactly(Address.of("config", "gmsa"));
    }

    private static JsonNode container(Fleet fleet) {
        return fleet.swarmOf("a").objects("services").getFirst().at("/Spec/TaskTemplate/ContainerSpec");
    }
}

package io.skep.swarm.service.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.Fleet;
import io.skep.swarm.Replan;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.service.CreateService;
import io.skep.swarm.service.ServiceType;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A config that is no file of a task but its credential spec. */
class CredentialSpecMapperTest {

    private static final Address IIS = Address.of("service", "iis");
    private static final Entries BARE =
            Entries.NONE.with("image", Values.text("iis:1")).with("config", new Value.Items(List.of()));

    @Test
    void it_is_handed_over_and_seen_as_asked_for_and_goes_when_it_is_taken_out() throws Exception {
        Fleet fleet = new Fleet("a").formed("a=manager");
        String id = fleet.swarmOf("a").makeByHand("configs", EngineJson.object().put("Name", "gmsa"));
        Entries credentials = Entries.NONE.with("config", Values.text("gmsa"));
        Entries spec = BARE.with("privileges", Entries.NONE.with("credential_spec", credentials));

        fleet.world.run(List.of(new CreateService(IIS, spec)));

        assertThat(EngineJson.write(container(fleet).path("Configs")))
                .isEqualTo("[{\"Runtime\":{},\"ConfigID\":\"" + id + "\",\"ConfigName\":\"gmsa\"}]");
        assertThat(EngineJson.write(container(fleet).path("Privileges")))
                .isEqualTo("{\"CredentialSpec\":{\"Config\":\"" + id + "\"}}");
        Replan replan = new Replan(fleet.world, new ServiceType(), IIS, spec);
        assertThat(replan.differences(spec)).isEmpty();

        fleet.world.run(List.of(replan.steps(BARE).getFirst()));

        assertThat(container(fleet).has("Configs")).isFalse();
        assertThat(container(fleet).has("Privileges")).isFalse();
    }

    @Test
    void a_service_needs_the_config_that_holds_it() {
        Entries credentials = Entries.NONE.with("config", Values.text("gmsa"));

        assertThat(FileMapper.needs(BARE.with("privileges", Entries.NONE.with("credential_spec", credentials))))
                .containsExactly(Address.of("config", "gmsa"));
    }

    private static JsonNode container(Fleet fleet) {
        return fleet.swarmOf("a").objects("services").getFirst().at("/Spec/TaskTemplate/ContainerSpec");
    }
}

package io.skep.swarm.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The fake swarm forgets and refuses what moby's daemon/cluster/convert/container.go does. */
class FakeServicesTest {

    @Test
    void of_a_mount_only_what_swarms_know_is_kept() {
        assertThat(kept("{\"Type\":\"bind\",\"Target\":\"/a\",\"Consistency\":\"cached\",\"BindOptions\":"
                        + "{\"CreateMountpoint\":true,\"ReadOnlyNonRecursive\":true,\"ReadOnlyForceRecursive\":true}}"))
                .isEqualTo("{\"Type\":\"bind\",\"Target\":\"/a\"}");
        assertThat(kept("{\"Type\":\"bind\",\"BindOptions\":{\"NonRecursive\":true,\"CreateMountpoint\":true}}"))
                .isEqualTo("{\"Type\":\"bind\",\"BindOptions\":{\"Propagation\":\"rprivate\",\"NonRecursive\":true}}");
        assertThat(kept("{\"Type\":\"volume\",\"VolumeOptions\":{\"Subpath\":\"a\"}}"))
                .isEqualTo("{\"Type\":\"volume\",\"VolumeOptions\":{\"Subpath\":\"a\"}}");
    }

    @Test
    void images_cannot_be_mounted_and_a_credential_spec_needs_its_config_handed_over() {
        assertThat(refused("{\"Mounts\":[{\"Type\":\"image\"}]}")).contains("invalid MountType: \"image\"");
        assertThat(refused("{\"Mounts\":[{\"Type\":\"npipe\"}]}")).isEmpty();
        String credentials = "\"Privileges\":{\"CredentialSpec\":{\"Config\":\"c1\"}}";
        assertThat(refused("{" + credentials + ",\"Configs\":[{\"File\":{},\"ConfigID\":\"c1\"}]}"))
                .contains("with RuntimeTarget");
        assertThat(refused("{" + credentials + ",\"Configs\":[{\"Runtime\":{},\"ConfigID\":\"c1\"}]}"))
                .isEmpty();
    }

    private static String kept(String mount) {
        return EngineJson.write(
                FakeServices.kept(spec("{\"Mounts\":[" + mount + "]}")).at("/TaskTemplate/ContainerSpec/Mounts/0"));
    }

    /** The words of a refusal; empty where there is none. */
    private static String refused(String container) {
        Optional<FakeResponse> answer = FakeServices.refused(spec(container));
        return answer.map(refusal -> EngineJson.parse(refusal.body()).path("message").asString(""))
                .orElse("");
    }

    private static JsonNode spec(String container) {
        return EngineJson.parse("{\"TaskTemplate\":{\"ContainerSpec\":" + container + "}}");
    }
}

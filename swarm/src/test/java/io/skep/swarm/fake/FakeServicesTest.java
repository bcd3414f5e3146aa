package io.skep.swarm.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.engineapi.EngineJson;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Tests that the fake swarm drops and rejects the same options as moby's daemon/cluster/convert/container.go. */
class FakeServicesTest {

    @Test
    void drops_mount_options_that_swarm_does_not_support() {
        assertThat(normalizedMount("{\"Type\":\"bind\",\"Target\":\"/a\",\"Consistency\":\"cached\",\"BindOptions\":"
                        + "{\"CreateMountpoint\":true,\"ReadOnlyNonRecursive\":true,\"ReadOnlyForceRecursive\":true}}"))
                .isEqualTo("{\"Type\":\"bind\",\"Target\":\"/a\"}");
        assertThat(normalizedMount(
                        "{\"Type\":\"bind\",\"BindOptions\":{\"NonRecursive\":true,\"CreateMountpoint\":true}}"))
                .isEqualTo("{\"Type\":\"bind\",\"BindOptions\":{\"Propagation\":\"rprivate\",\"NonRecursive\":true}}");
        assertThat(normalizedMount("{\"Type\":\"volume\",\"VolumeOptions\":{\"Subpath\":\"a\"}}"))
                .isEqualTo("{\"Type\":\"volume\",\"VolumeOptions\":{\"Subpath\":\"a\"}}");
    }

    @Test
    void rejects_image_mounts_and_credential_specs_without_a_runtime_config() {
        assertThat(validationError("{\"Mounts\":[{\"Type\":\"image\"}]}")).contains("invalid MountType: \"image\"");
        assertThat(validationError("{\"Mounts\":[{\"Type\":\"npipe\"}]}")).isEmpty();
        String credentials = "\"Privileges\":{\"CredentialSpec\":{\"Config\":\"c1\"}}";
        assertThat(validationError("{" + credentials + ",\"Configs\":[{\"File\":{},\"ConfigID\":\"c1\"}]}"))
                .contains("with RuntimeTarget");
        assertThat(validationError("{" + credentials + ",\"Configs\":[{\"Runtime\":{},\"ConfigID\":\"c1\"}]}"))
                .isEmpty();
    }

    private static String normalizedMount(String mount) {
        return EngineJson.write(FakeServices.normalize(spec("{\"Mounts\":[" + mount + "]}"))
                .at("/TaskTemplate/ContainerSpec/Mounts/0"));
    }

    /** Returns the validation error message, or an empty string if the spec is valid. */
    private static String validationError(String container) {
        Optional<FakeResponse> response = FakeServices.validate(spec(container));
        return response.map(
                        error -> EngineJson.parse(error.body()).path("message").asString(""))
                .orElse("");
    }

    private static JsonNode spec(String container) {
        return EngineJson.parse("{\"Name\":\"web\",\"TaskTemplate\":{\"ContainerSpec\":" + container + "}}");
    }
}

package io.skep.swarm.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageNameTest {

    @ParameterizedTest
    @CsvSource({
        "redis, https://index.docker.io/v1/",
        "library/redis:7, https://index.docker.io/v1/",
        "docker.io/library/redis, https://index.docker.io/v1/",
        "registry.shop/web:2, registry.shop",
        "10.0.0.1:5000/web, 10.0.0.1:5000",
        "localhost/web, localhost"
    })
    void derives_the_credential_server_from_the_image_name(String image, String server) {
        assertThat(new ImageName(image).server()).isEqualTo(server);
    }

    @Test
    void replaces_an_existing_digest() {
        ImageName image = new ImageName("registry.shop:5000/web:2@sha256:aa");

        assertThat(image.hasDigest()).isTrue();
        assertThat(image.withoutDigest().text()).isEqualTo("registry.shop:5000/web:2");
        assertThat(image.withDigest("sha256:bb").text()).isEqualTo("registry.shop:5000/web:2@sha256:bb");
        assertThat(image.withoutDigest().hasDigest()).isFalse();
    }

    @Test
    void includes_the_full_name_in_the_distribution_path() {
        assertThat(new ImageName("registry.shop:5000/web:2").distributionPath().path())
                .isEqualTo("/distribution/registry.shop%3A5000/web%3A2/json");
    }
}

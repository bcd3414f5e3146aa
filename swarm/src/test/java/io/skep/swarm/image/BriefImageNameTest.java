package io.skep.swarm.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BriefImageNameTest {
    private static final String OLD = "@sha256:" + "a".repeat(64);
    private static final String NEW = "@sha256:" + "b".repeat(64);

    @Test
    void a_tag_stands_for_its_digest() {
        assertThat(ImageName.brief(List.of("shop:5000/web:1" + OLD, "shop:5000/web:2" + NEW, "db")))
                .containsExactly("shop:5000/web:1", "shop:5000/web:2", "db");
    }

    @Test
    void a_short_digest_stays_where_no_tag_tells_the_image() {
        assertThat(ImageName.brief(List.of("shop:5000/web" + OLD)))
                .containsExactly("shop:5000/web@sha256:aaaaaaaaaaaa");
        assertThat(ImageName.brief(List.of("web:latest" + OLD, "web:latest" + NEW)))
                .containsExactly("web:latest@sha256:aaaaaaaaaaaa", "web:latest@sha256:bbbbbbbbbbbb");
    }
}

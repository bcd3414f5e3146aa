package io.skep.swarm.image.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.swarm.image.ImageName;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ParentImagesTest {

    @Test
    void finds_every_image_that_a_build_may_pull_and_no_stage() {
        String dockerfile = """
                # syntax=a.test/frontend:1
                ARG REGISTRY=unused.test TAG="2"
                ARG MIRROR
                from --platform=$BUILDPLATFORM \\
                  # a comment
                  ${REGISTRY}/base:$TAG as Build
                RUN --mount=type=bind,from=c.test/tools,target=/t echo --from=no.test/x
                RUN <<EOF
                from os import path
                EOF
                FROM ${MIRROR:-d.test}/runtime
                FROM build
                FROM scratch
                FROM localhost:0/shop/base:1
                COPY --from=0 /a /a
                COPY --chown=1 --from=e.test/files:1 /b /b
                """;

        assertThat(ParentImages.in(dockerfile, Map.of("REGISTRY", "b.test")).values())
                .map(ImageName::text)
                .containsExactly(
                        "a.test/frontend:1", "b.test/base:2", "c.test/tools", "d.test/runtime", "e.test/files:1");
    }
}

package io.skep.provision.engine.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import org.junit.jupiter.api.Test;

class DataRootWarningTest {
    private static final Entries MOVED = Entries.NONE.with("data_root", Values.text("/opt/docker"));
    private static final Entries DOCKER = MOVED.with("source", Values.text("docker"));

    @Test
    void applies_to_engines_that_use_the_system_containerd() {
        assertThat(new Entries[] {DOCKER, MOVED.with("version", Values.text("~> 29.1"))})
                .allMatch(DataRootWarning::storesImagesElsewhere);
    }

    @Test
    void does_not_apply_to_engines_that_keep_images_in_the_data_root() {
        assertThat(new Entries[] {
                    DOCKER.with("version", Values.text("28.5.29")),
                    DOCKER.with("storage_driver", Values.text("overlay2")),
                    DOCKER.with("rootless", Values.text("app")),
                    Entries.NONE.with("source", Values.text("docker"))
                })
                .noneMatch(DataRootWarning::storesImagesElsewhere);
    }
}

package io.skep.drivers.virtualbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VBoxArchitectureTest {
    @Test
    void arm_is_refused_with_an_alternative() throws Exception {
        assertThat(new VBoxProcess("true", "aarch64").unavailableReason().orElseThrow())
                .contains("cannot run on aarch64", "qemu driver");
        assertThat(new VBoxProcess("true", "x86_64").unavailableReason()).isEmpty();
    }
}

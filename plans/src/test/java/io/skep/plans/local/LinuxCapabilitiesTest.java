package io.skep.plans.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LinuxCapabilitiesTest {

    @Test
    void capabilities_are_read_from_a_mask() {
        assertThat(LinuxCapabilities.decodeMask("1fffeffffff"))
                .hasSize(37)
                .doesNotContain("SYS_RESOURCE")
                .contains("SYS_ADMIN");
        assertThat(LinuxCapabilities.decodeMask("0000000000000005")).containsExactly("CHOWN", "DAC_READ_SEARCH");
        assertThat(LinuxCapabilities.decodeMask("0")).isEmpty();
    }

    @Test
    void the_bounding_set_is_a_non_empty_subset_of_the_known_names() throws Exception {
        assertThat(LinuxCapabilities.boundingSet()).isNotEmpty().isSubsetOf(LinuxCapabilities.NAMES);
    }
}

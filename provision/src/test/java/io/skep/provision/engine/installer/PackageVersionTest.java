package io.skep.provision.engine.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PackageVersionTest {

    @Test
    void sorts_versions_numerically_newest_first() {
        assertThat(
                        List.of("9.1-1", "28.5.2-1.el9", "28.5.10-1.el9", "28.5.2-10.el9", "29.0.0~rc1-1", "29.0.0-1")
                                .stream()
                                .sorted(PackageVersion.NEWEST_FIRST))
                .containsExactly("29.0.0-1", "29.0.0~rc1-1", "28.5.10-1.el9", "28.5.2-10.el9", "28.5.2-1.el9", "9.1-1");
    }

    @Test
    void an_apk_release_candidate_is_older_than_its_release() {
        assertThat(List.of("29.0.0_rc2-r0", "29.0.0-r1", "28.5.2-r9").stream().sorted(PackageVersion.NEWEST_FIRST))
                .containsExactly("29.0.0-r1", "29.0.0_rc2-r0", "28.5.2-r9");
    }
}

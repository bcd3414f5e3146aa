package io.skep.provision.engine.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PackageVersionTest {

    @Test
    void the_newest_comes_first_by_numbers_and_not_by_letters() {
        assertThat(
                        List.of("9.1-1", "28.5.2-1.el9", "28.5.10-1.el9", "28.5.2-10.el9", "29.0.0~rc1-1", "29.0.0-1")
                                .stream()
                                .sorted(PackageVersion.NEWEST_FIRST))
                .containsExactly("29.0.0-1", "29.0.0~rc1-1", "28.5.10-1.el9", "28.5.2-10.el9", "28.5.2-1.el9", "9.1-1");
    }

    @Test
    void apks_candidates_come_before_what_they_become() {
        assertThat(List.of("29.0.0_rc2-r0", "29.0.0-r1", "28.5.2-r9").stream().sorted(PackageVersion.NEWEST_FIRST))
                .containsExactly("29.0.0-r1", "29.0.0_rc2-r0", "28.5.2-r9");
    }
}

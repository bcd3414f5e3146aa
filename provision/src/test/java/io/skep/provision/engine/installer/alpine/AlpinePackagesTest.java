package io.skep.provision.engine.installer.alpine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With what apk 2.14 prints. */
class AlpinePackagesTest {

    private static final String POLICY = """
            docker policy:
              28.3.3-r1:
                lib/apk/db/installed
                https://dl-cdn.alpinelinux.org/alpine/v3.22/community
              28.3.3-r4:
                https://dl-cdn.alpinelinux.org/alpine/v3.22/community
            """;

    private final AlpinePackages packages = new AlpinePackages();

    @Test
    void versions_are_the_headings_of_where_they_come_from() {
        assertThat(packages.versions(POLICY)).containsExactly("28.3.3-r4", "28.3.3-r1");
        assertThat(packages.versions("")).isEmpty();
        assertThat(packages.fits("28.3", "28.3.3-r4")).isTrue();
        assertThat(packages.fits("28.3.30", "28.3.3-r4")).isFalse();
    }

    @Test
    void a_version_that_is_written_down_is_a_hold_so_there_always_is_one() {
        assertThat(packages.install(Optional.of("28.3.3-r1"), POLICY).line())
                .isEqualTo(
                        "sh -c 'apk --wait 600 add docker=28.3.3-r1 docker-engine=28.3.3-r1 docker-cli=28.3.3-r1\n'");
        assertThat(packages.install(Optional.empty(), POLICY).line()).contains("add docker=28.3.3-r4 ");
        assertThat(packages.release().line())
                .isEqualTo("sed -i -E 's/^(docker|docker-engine|docker-cli)=.*/\\1/' /etc/apk/world");
    }

    @Test
    void only_reading_commands_read() {
        HostFacts alpine =
                new HostFacts("alpine", "3.22.1", "", "x86_64", "openrc", 2, "apk", "6.12", 1, 1, false, true);

        assertThat(packages.prepare(alpine, false).line())
                .contains("cloud-init status --wait", "apk --wait 600 update");
        assertThat(packages.offer().line()).isEqualTo("apk policy docker");
        assertThat(packages.offer().changes()).isFalse();
        assertThat(packages.came().line()).isEqualTo("apk info -e docker");
    }
}

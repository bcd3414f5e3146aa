package io.skep.provision.engine.installer.alpine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the installer against output from apk 2.14. */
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
    void parses_versions_from_apk_policy() {
        assertThat(packages.parseVersions(POLICY)).containsExactly("28.3.3-r4", "28.3.3-r1");
        assertThat(packages.parseVersions("")).isEmpty();
        assertThat(packages.satisfies("28.3", "28.3.3-r4")).isTrue();
        assertThat(packages.satisfies("28.3.30", "28.3.3-r4")).isFalse();
    }

    @Test
    void always_pins_an_exact_version() {
        assertThat(packages.install(Optional.of("28.3.3-r1"), POLICY).line())
                .isEqualTo("sh -c '" + PackageScript.ENVIRONMENT
                        + "apk --wait 600 add docker=28.3.3-r1 docker-engine=28.3.3-r1 docker-cli=28.3.3-r1\n'");
        assertThat(packages.install(Optional.empty(), POLICY).line()).contains("add docker=28.3.3-r4 ");
        assertThat(packages.releaseHold().line())
                .isEqualTo("sed -i -E 's/^(docker|docker-engine|docker-cli)=.*/\\1/' /etc/apk/world");
    }

    @Test
    void queries_are_read_only() {
        HostFacts alpine =
                new HostFacts("alpine", "3.22.1", "", "x86_64", "openrc", 2, "apk", "6.12", 1, 1, false, true);

        assertThat(packages.prepare(alpine, false).line())
                .contains("cloud-init status --wait", "apk --wait 600 update");
        assertThat(packages.listVersions().line()).isEqualTo("apk policy docker");
        assertThat(packages.listVersions().mutates()).isFalse();
        assertThat(packages.checkOrigin().line()).isEqualTo("apk info -e docker");
    }
}

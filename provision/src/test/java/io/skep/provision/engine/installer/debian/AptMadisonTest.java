package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AptMadisonTest {

    @Test
    void lists_distinct_versions_by_package_and_ignores_source_packages() {
        String output = """
                 docker.io | 26.1.5+dfsg1-9+b11 | http://deb.debian.org/debian trixie/main amd64 Packages
                 docker.io | 20.10.24+dfsg1-1+deb12u1 | http://deb.debian.org/debian-security bookworm-security/main amd64 Packages
                 docker.io | 20.10.24+dfsg1-1+deb12u1 | http://deb.debian.org/debian bookworm/main amd64 Packages
                docker-cli | 26.1.5+dfsg1-9+b11 | http://deb.debian.org/debian trixie/main amd64 Packages
                 docker.io | 26.1.5+dfsg1-9 | http://deb.debian.org/debian trixie/main Sources
                """;

        assertThat(AptPackages.parseMadison(output))
                .isEqualTo(Map.of(
                        "docker.io",
                        List.of("26.1.5+dfsg1-9+b11", "20.10.24+dfsg1-1+deb12u1"),
                        "docker-cli",
                        List.of("26.1.5+dfsg1-9+b11")));
    }

    @Test
    void returns_no_versions_if_no_package_is_listed() {
        assertThat(AptPackages.parseMadison("")).isEmpty();
        assertThat(AptPackages.parseMadison("N: Unable to locate package docker.io\n"))
                .isEmpty();
    }
}

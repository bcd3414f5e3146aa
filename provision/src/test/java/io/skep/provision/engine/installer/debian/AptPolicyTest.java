package io.skep.provision.engine.installer.debian;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.provision.engine.installer.PackageOffer;
import io.skep.provision.engine.installer.PackageOffers;
import org.junit.jupiter.api.Test;

class AptPolicyTest {

    /** A server whose engine was superseded, with backports that no pin selects. */
    private static final String UBUNTU = """
            docker.io:
              Installed: 28.2.2-0ubuntu1~24.04.1
              Candidate: 29.1.3-0ubuntu3~24.04.1
              Version table:
                 29.1.3-0ubuntu3~24.04.1 500 (phased 40%)
                    500 http://mirror noble-updates/universe amd64 Packages
                    500 http://mirror noble-security/universe amd64 Packages
             *** 28.2.2-0ubuntu1~24.04.1 100
                    100 /var/lib/dpkg/status
                 24.0.7-0ubuntu4 500
                    500 http://mirror noble/universe amd64 Packages
            containerd:
              Installed: 1.7.27-0ubuntu1~24.04.1
              Candidate: 2.2.1-0ubuntu1~24.04.1
              Version table:
                 2.3.0-1~bpo24.04 100
                    100 http://mirror noble-backports/main amd64 Packages
                 2.2.1-0ubuntu1~24.04.1 500
                    500 http://mirror noble-updates/main amd64 Packages
                 1.7.30-1~bpo24.04 100
                    100 http://mirror noble-backports/main amd64 Packages
                 1.7.28-0ubuntu1~24.04.2 500
                    500 http://mirror noble-security/main amd64 Packages
             *** 1.7.27-0ubuntu1~24.04.1 100
                    100 /var/lib/dpkg/status
                 1.7.12-0ubuntu4 500
                    500 http://mirror noble/main amd64 Packages
            containerd.io:
              Installed: (none)
              Candidate: (none)
              Version table:
            runc:
              Installed: 1.2.5-0ubuntu1
              Candidate: 1.2.5-0ubuntu1
              Version table:
                 1.3.4-0ubuntu1 -1
                    500 http://mirror noble-updates/main amd64 Packages
             *** 1.2.5-0ubuntu1 500
                    500 http://mirror noble/main amd64 Packages
                    100 /var/lib/dpkg/status
            """;

    private final PackageOffers offers = new DebianPackages().parseOffers(UBUNTU);

    @Test
    void a_version_that_is_only_installed_is_not_on_offer() {
        assertThat(offers.engine().installed()).hasValue("28.2.2-0ubuntu1~24.04.1");
        assertThat(offers.engine().versions()).containsExactly("29.1.3-0ubuntu3~24.04.1", "24.0.7-0ubuntu4");
        assertThat(offers.engine().candidate()).hasValue("29.1.3-0ubuntu3~24.04.1");
    }

    @Test
    void updates_follow_the_hosts_pins() {
        assertThat(offers.installedRuntime()).extracting(PackageOffer::name).containsExactly("containerd", "runc");
        assertThat(offers.installedRuntime().getFirst().updates())
                .containsExactly("2.2.1-0ubuntu1~24.04.1", "1.7.28-0ubuntu1~24.04.2");
        assertThat(offers.installedRuntime().getFirst().updateWithinMajor()).hasValue("1.7.28-0ubuntu1~24.04.2");
        assertThat(offers.installedRuntime().getLast().updates()).isEmpty();
    }

    @Test
    void a_host_without_indexes_offers_nothing() {
        PackageOffers none = new DebianPackages().parseOffers("indexes outdated\n");

        assertThat(none.engine().candidate()).isEmpty();
        assertThat(none.outdated()).isTrue();
        assertThat(offers.outdated()).isFalse();
    }
}

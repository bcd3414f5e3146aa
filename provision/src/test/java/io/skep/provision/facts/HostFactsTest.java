package io.skep.provision.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.fake.FakeHost;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HostFactsTest {

    private static final String DEBIAN = """
            system=debian
            version=12
            codename=bookworm
            architecture=x86_64
            kernel=6.1.0-18-amd64
            init=systemd
            cgroups=2
            packages=apt-get
            memory=2030404
            cpus=2
            ip_vs=yes
            cloud_init=yes
            """;

    @Test
    void reads_all_facts_with_one_read_only_command() throws Exception {
        FakeHost host = new FakeHost().stub("os-release", 0, DEBIAN);

        HostFacts facts = HostFacts.of(host);

        assertThat(facts)
                .isEqualTo(new HostFacts(
                        "debian",
                        "12",
                        "bookworm",
                        "x86_64",
                        "systemd",
                        2,
                        "apt-get",
                        "6.1.0-18-amd64",
                        2_079_133_696L,
                        2,
                        true,
                        true));
        assertThat(facts.displayName()).isEqualTo("debian 12");
        assertThat(host.changes()).isEmpty();
        assertThat(HostFacts.COMMAND.mutates()).isFalse();
    }

    @Test
    void caches_facts_until_they_are_invalidated() throws Exception {
        AtomicInteger readCount = new AtomicInteger();
        FakeHost host = new FakeHost()
                .stub(
                        "os-release",
                        () -> new CommandResult(
                                0, readCount.incrementAndGet() == 1 ? DEBIAN : DEBIAN.replace("ip_vs=yes\n", ""), ""));

        HostFacts first = HostFacts.of(host);
        assertThat(HostFacts.of(host)).isSameAs(first);
        assertThat(first.ipVs()).isTrue();
        assertThat(readCount).hasValue(1);

        HostFacts.invalidate(host);
        assertThat(HostFacts.of(host).ipVs()).isFalse();
        assertThat(readCount).hasValue(2);
    }

    @Test
    void caches_facts_separately_for_each_host() throws Exception {
        FakeHost old = new FakeHost().stub("os-release", 0, DEBIAN);
        FakeHost other = new FakeHost().stub("os-release", 0, DEBIAN.replace("version=12", "version=13"));

        assertThat(HostFacts.of(old).version()).isEqualTo("12");
        assertThat(HostFacts.of(other).version()).isEqualTo("13");
    }

    @Test
    void does_not_cache_a_failed_read() throws Exception {
        FakeHost host = new FakeHost().stub("os-release", 2, "");
        assertThatThrownBy(() -> HostFacts.of(host)).isInstanceOf(RemoteException.class);

        host.stub("os-release", 0, DEBIAN);
        assertThat(HostFacts.of(host).system()).isEqualTo("debian");
    }

    @Test
    void leaves_unreported_facts_empty() {
        HostFacts facts = HostFacts.parse("system=\nversion=\ncgroups=1\nmemory=\nnoise\n=odd\n");

        assertThat(facts).isEqualTo(new HostFacts("", "", "", "", "", 1, "", "", 0, 0, false, false));
        assertThat(facts.displayName()).isEqualTo("an unknown system");
        assertThat(facts.usesSystemd()).isFalse();
    }

    @Test
    void the_command_reads_the_source_of_each_fact() {
        assertThat(HostFacts.COMMAND.line())
                .startsWith("sh -c '")
                .contains(
                        ". /etc/os-release",
                        "/proc/1/comm",
                        "/proc/1/cgroup",
                        "for tool in apt-get dnf yum zypper apk pacman",
                        "[ -e /proc/net/ip_vs ] || [ -d /sys/module/ip_vs ] || modprobe -n -q ip_vs",
                        "/lib/modules/$(uname -r)/modules.dep",
                        "command -v cloud-init");
    }

    @Test
    void throws_if_the_command_fails() {
        FakeHost host = new FakeHost().stub("os-release", 2, "");

        assertThatThrownBy(() -> HostFacts.of(host))
                .isInstanceOf(RemoteException.class)
                .hasMessageContaining("cannot detect the host's operating system");
    }
}

package io.skep.cli.acceptance.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.OwnKernelHost;
import io.skep.plans.testing.TestNameServer;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Test hosts ask only the name server that {@code ./dev} starts, which passes on no name but those of the package mirrors. */
@Tag("lab")
class NameLookupsTest {

    private static final String NAME = "name-lookups";

    /** The bridge is that of an engine on the host, and would hide a name server in Docker's first range. */
    private static final String LOOK_UP_MIRROR = """
            ip link add docker0 type bridge && ip address add 172.17.0.1/16 dev docker0 && ip link set docker0 up &&
            getent ahosts deb.debian.org""";

    private final Lab lab = new Lab(NAME);
    private final String outsideName = UUID.randomUUID() + ".example.com";

    @TempDir
    private Path root;

    @AfterEach
    void removeHosts() throws InterruptedException {
        lab.removeAll();
    }

    @Test
    void a_host_finds_the_mirror_and_no_other_name() throws Exception {
        create("shared");

        assertThat(lab.exec("a", "sh", "-c", LOOK_UP_MIRROR)).isNotEmpty();
        assertThat(lab.exec("a", "sh", "-c", "getent ahosts " + outsideName + " || echo unknown"))
                .containsExactly("unknown");
        assertNotForwarded();
    }

    @Test
    @Tag("slow")
    @Tag("kernels")
    void a_host_with_its_own_kernel_has_no_other_name_server() throws Exception {
        OwnKernelHost host = new OwnKernelHost(create("own"), "a");

        assertThat(host.exec("cat /etc/resolv.conf")).containsExactly("nameserver " + TestNameServer.address());
        assertThat(host.exec(LOOK_UP_MIRROR)).isNotEmpty();
        assertThat(host.tryExec("getent ahosts " + outsideName).exitCode()).isEqualTo(2);
        assertNotForwarded();
    }

    private Example create(String kernel) throws Exception {
        String topology = """
                skep { name = "%s" }

                host "a" {
                  driver "lab" {
                    system = "debian:trixie"
                    kernel = "%s"
                  }
                }
                """.formatted(NAME, kernel);
        Example example = Example.fromText(topology, NAME, root);
        example.skep().succeed("apply", "-auto-approve");
        return example;
    }

    private void assertNotForwarded() throws InterruptedException {
        List<String> log = lab.docker("logs", "skep-test-name-server");
        assertThat(log)
                .filteredOn(line -> line.contains(outsideName))
                .anyMatch(line -> line.endsWith(" is NXDOMAIN"))
                .noneMatch(line -> line.contains("forwarded"));
    }
}

package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.Lab;
import io.skep.cli.acceptance.harness.LocalCommand;
import io.skep.cli.acceptance.harness.LocalCommand.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that two real hosts without any package repository become a swarm with a service, using only bundles. One host
 * installs its engine from a static archive, and the other from packages.
 */
@Tag("slow")
@Tag("engines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BundleTest {

    private static final String IMAGE = "skep-bundled:1";

    private static final String HOSTS = """
            skep {
              name = "bundle"
            }

            host "alpha" {
              driver "lab" { system = "debian:bookworm" }
            }

            host "beta" {
              driver "lab" { system = "debian:bookworm" }
            }
            """;

    private static final String SITE = """
            skep {
              name = "bundle"
            }

            host "alpha" {
              driver "lab" { system = "debian:bookworm" }
              engine {
                source = "bundle"
                bundle { file = "archive.skepbundle" }
              }
              swarm { role = "manager" }
            }

            host "beta" {
              driver "lab" { system = "debian:bookworm" }
              engine {
                source = "bundle"
                bundle { file = "packages.skepbundle" }
              }
              swarm { role = "worker" }
            }

            service "every" {
              image         = "skep-bundled:1"
              mode          = "global"
              args          = ["sleep", "100000"]
              resolve_image = "never"
            }
            """;

    /** Builds an archive in the layout of Docker's static binaries from the packages cached on lab hosts. */
    private static final String BUILD_ARCHIVE_SCRIPT = """
            cd /root
            mkdir all docker
            for package in /var/cache/apt/archives/*.deb; do dpkg-deb -x $package all; done
            for program in dockerd docker docker-proxy containerd containerd-shim-runc-v2 runc; do
              cp $(find all -type f -path "*bin/$program" | head -n 1) docker/
            done
            tar -czf docker.tgz docker
            rm -r all docker
            """;

    private static final String REMOVE_PACKAGE_SOURCES_SCRIPT =
            "rm -rf /etc/apt/sources.list /etc/apt/sources.list.d/* /var/lib/apt/lists/* /var/cache/apt/archives/*.deb /root/docker.tgz";

    @TempDir
    private static Path root;

    private Example site = new Example(Path.of("."), "bundle");

    @BeforeAll
    void prepareOfflineHostsAndBundleInputs() throws Exception {
        site = Example.fromText(HOSTS, "bundle", root);
        site.skep().succeed("apply", "-auto-approve");
        Lab lab = site.lab();
        lab.exec("alpha", "sh", "-c", BUILD_ARCHIVE_SCRIPT);
        lab.docker("cp", "bundle-alpha:/root/docker.tgz", site.directory().toString());
        lab.docker(
                "cp",
                "bundle-beta:/var/cache/apt/archives",
                site.directory().resolve("packages").toString());
        for (String host : List.of("alpha", "beta")) {
            lab.exec(host, "sh", "-c", REMOVE_PACKAGE_SOURCES_SCRIPT);
        }
        Result image = new LocalCommand(
                        site.directory(), "sh", "../images/make-image.sh", "image.tar", IMAGE, "busybox-static")
                .run();
        assertThat(image.exitCode()).as(image.text()).isZero();
        lab.docker("load", "-i", site.directory().resolve("image.tar").toString());
        Files.writeString(site.directory().resolve("main.hcl"), SITE);
    }

    @AfterAll
    void removeHostsAndImage() throws InterruptedException {
        site.lab().removeAll();
        site.lab().docker("image", "rm", "-f", IMAGE);
    }

    @Test
    @Order(1)
    void builds_bundles_from_an_archive_and_from_packages() throws Exception {
        assertThat(site.skep().succeed("bundle", "-out=archive.skepbundle", "-archive=docker.tgz"))
                .contains("saving " + IMAGE, "the engine from docker.tgz and 1 image for ");
        assertThat(site.skep().succeed("bundle", "-out=packages.skepbundle", "-packages=packages"))
                .contains("the engine from docker.io 20.10.", " and 1 image for ");
    }

    @Test
    @Order(2)
    void rejects_a_truncated_bundle_before_changing_any_host() throws Exception {
        Path bundle = site.directory().resolve("packages.skepbundle");
        byte[] bytes = Files.readAllBytes(bundle);
        Files.write(bundle, Arrays.copyOf(bytes, bytes.length / 2));

        Result refused = site.skep().run("apply", "-auto-approve");
        Files.write(bundle, bytes);

        assertThat(refused.exitCode()).as(refused.text()).isEqualTo(1);
        // Line wrapping depends on the length of the directory name.
        assertThat(refused.text().replaceAll("\\s+", " "))
                .contains("engine.beta (main.hcl:16:3)", "or it is truncated");
        for (String host : List.of("alpha", "beta")) {
            assertThat(site.lab().exec(host, "sh", "-c", "ls /etc/docker /var/lib/skep 2> /dev/null || true"))
                    .isEmpty();
        }
    }

    @Test
    @Order(3)
    void creates_a_swarm_and_runs_the_image_from_bundles_alone() throws Exception {
        site.skep().succeed("apply", "-auto-approve");

        Lab lab = site.lab();
        lab.awaitReplicas("alpha", "every", "2/2");
        assertThat(lab.exec("alpha", "readlink", "/usr/bin/dockerd"))
                .containsExactly("/usr/local/libexec/skep-docker/current/dockerd");
        assertThat(lab.exec("beta", "apt-mark", "showhold")).contains("docker.io");
        for (String host : List.of("alpha", "beta")) {
            assertThat(lab.exec(host, "docker", "image", "ls", "--format", "{{.Repository}}:{{.Tag}}"))
                    .containsExactly(IMAGE);
            assertThat(lab.exec(host, "sh", "-c", "ls -A /var/lib/skep/archives"))
                    .isEmpty();
        }
        Result plan = site.skep().run("plan", "-detailed-exitcode");
        assertThat(plan.exitCode()).as(plan.text()).isZero();
    }
}

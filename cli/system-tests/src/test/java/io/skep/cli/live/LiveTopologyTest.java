package io.skep.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.drivers.registry.Drivers;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.ValuePrinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topology of a live run means in its own directory what the user's settings mean in theirs. */
class LiveTopologyTest {

    @TempDir
    private Path user;

    @TempDir
    private Path work;

    @ParameterizedTest
    @ValueSource(strings = {"aws", "digitalocean", "google", "hetzner", "jclouds", "openstack"})
    void keeps_the_settings_of_an_example(String driver) throws IOException {
        Path example = Path.of(System.getProperty("skep.home"), "examples", driver);

        carryOver(driver, example, Map.of("SKEP_VAR_ssh_from", "[\"198.51.100.7/32\"]", "SKEP_VAR_project", "acme"));
    }

    @Test
    void keeps_an_engine_and_resolves_paths_against_the_users_directory() throws IOException {
        Files.writeString(user.resolve("main.hcl"), """
                archive "web" {
                  file  = "images/web.tar"
                  build = ["make", "web"]
                }
                engine "pinned" {
                  source = "archive"
                  archive {
                    file   = "docker.tgz"
                    sha256 = sha256("docker")
                  }
                }
                host "a" {
                  driver "openstack" {
                    image    = "debian $${x} %%{y}"
                    memory   = "4g"
                    ssh_from = ["198.51.100.7/32"]
                    jump {
                      address = "198.51.100.9"
                      key     = "../keys/jump"
                    }
                  }
                  engine {
                    profile   = engine.pinned
                    preload   = [archive.web.file]
                    hardening = "cis"
                    tls {
                      listen = "0.0.0.0:2376"
                      valid  = "48h"
                    }
                    proxy {
                      https    = "http://proxy.test:3128"
                      no_proxy = ["localhost"]
                    }
                  }
                }
                """);

        assertThat(carryOver("openstack", user, Map.of()))
                .contains(quoted("../keys/jump"), quoted("docker.tgz"), "preload = [" + quoted("images/web.tar"))
                .contains(quoted(".") + ", \"make\", \"web\"]", "depends_on = [archive.image_1]");
    }

    @Test
    void resolves_the_image_of_a_vm_only_if_it_is_a_file() throws IOException {
        Files.createFile(user.resolve("disk.qcow2"));
        Files.writeString(user.resolve("main.hcl"), """
                host "a" {
                  driver "qemu" {
                    image    = "disk.qcow2"
                    checksum = "%s"
                  }
                }
                """.formatted("a".repeat(64)));

        assertThat(carryOver("qemu", user, Map.of())).contains(quoted("disk.qcow2"), "checksum = \"aaaa");
    }

    @Test
    void passes_sensitive_values_of_every_type_in_variables() throws IOException {
        Files.writeString(user.resolve("main.hcl"), """
                variable "given" {
                  type      = object({ cpus = number, ranges = list(string), metadata = map(string) })
                  sensitive = true
                }
                host "a" {
                  driver "openstack" {
                    image     = "debian"
                    cpus      = var.given.cpus
                    ssh_from  = var.given.ranges
                    metadata  = var.given.metadata
                    user_data = "#!/bin/sh\\necho \\"planted\\"\\n"
                  }
                  engine {
                    log_opts = { splunk-token = "planted-token" }
                  }
                }
                """);

        String given = "{ cpus = 4711, ranges = [\"198.51.100.77/32\"], metadata = { team = \"planted-team\" } }";

        assertThat(carryOver("openstack", user, Map.of("SKEP_VAR_given", given)))
                .doesNotContain("planted", "4711", "198.51.100.77");
    }

    /** Asserts that the live topology has the same settings as the user's, and returns its text. */
    private String carryOver(String driver, Path directory, Map<String, String> environment) throws IOException {
        LiveSettings given = LiveSettings.read(driver, directory, environment, new LiveSecrets());
        LiveTopology topology = new LiveTopology("live", Drivers.named(driver), given, "busybox:1");
        String text = topology.answering("hello");
        Files.writeString(work.resolve("main.hcl"), text);

        LiveSettings written = LiveSettings.read(driver, work, topology.variables(), new LiveSecrets());

        assertThat(inClear(written.driver())).isEqualTo(inClear(given.driver()));
        assertThat(inClear(written.engine())).isEqualTo(inClear(given.engine()));
        return text;
    }

    private static String inClear(Value value) {
        return ValuePrinter.print(OpaqueValues.reveal(value));
    }

    private String quoted(String path) {
        return ValuePrinter.quote(user.resolve(path).normalize().toString());
    }
}

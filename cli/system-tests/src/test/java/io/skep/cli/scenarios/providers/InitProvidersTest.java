package io.skep.cli.scenarios.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FakeFleetCli;
import io.skep.cli.scenarios.harness.FakeFleetCli.Result;
import io.skep.plans.local.LocalDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code skep init} on a filesystem mirror whose providers never start. */
class InitProvidersTest {

    private static final String LOCK = ".terraform.lock.hcl";

    @TempDir
    private Path root;

    private FakeFleetCli cli;

    @BeforeEach
    void setUp() throws IOException {
        cli = new FakeFleetCli(Files.createDirectory(root.resolve("topology")));
        cli.setEnvironment("HOME", root.toString());
        cli.setEnvironment("SKEP_PLUGIN_DIR", root.resolve("mirror").toString());
        // A download fails on this before it sends a request.
        cli.setEnvironment("SKEP_PLUGIN_MIRROR", "none");
        publish("1.0.0");
    }

    private void publish(String version) throws IOException {
        for (String platform : List.of("linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64")) {
            Path files = root.resolve("mirror/registry.opentofu.org/hashicorp/dns", version, platform);
            Path executable =
                    Files.writeString(Files.createDirectories(files).resolve("terraform-provider-dns"), version);
            assertThat(executable.toFile().setExecutable(true)).isTrue();
        }
    }

    private String run(int exit, String... arguments) {
        Result result = cli.expect(exit, arguments);
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    @Test
    void init_locks_the_providers_of_all_modules() throws IOException {
        Files.createDirectory(cli.file("records"));
        cli.write("records/main.hcl", """
                terraform {
                  required_providers {
                    dns = { source = "hashicorp/dns", version = "< 2" }
                  }
                }
                """);
        cli.write("main.hcl", """
                module "records" { source = "./records" }
                resource "dns_a_record_set" "www" {}
                """);
        assertThat(run(1, "init", "-lockfile=readonly")).contains("does not lock provider hashicorp/dns");
        assertThat(run(0, "init")).contains("Using hashicorp/dns 1.0.0", "Wrote " + LOCK, "providers are ready");

        publish("1.1.0");
        publish("2.0.0");
        assertThat(run(0, "init")).contains("1.0.0").doesNotContain("Wrote");
        assertThat(run(0, "init", "-upgrade")).contains("1.1.0 instead of 1.0.0");
        assertThat(cli.file(LOCK)).content().contains("constraints = \"< 2.0.0\"");
    }

    @Test
    void a_topology_without_providers_leaves_even_a_damaged_lock_file_alone() {
        cli.write("main.hcl", "thing \"a\" { color = \"red\" }\n").write(LOCK, "provider {");

        assertThat(run(0, "init", "-upgrade")).contains("needs no init");
        assertThat(cli.file(LOCK)).hasContent("provider {");
    }

    @Test
    void init_fails_on_an_error_in_a_topology_with_providers() {
        cli.write("main.hcl", "terraform {\n  required_providers {\n");

        assertThat(run(1, "init")).contains("main.hcl");
    }

    @Test
    void what_terraform_installed_is_used_if_the_lock_file_vouches_for_it() throws IOException {
        cli.write("main.hcl", "resource \"dns_a_record_set\" \"www\" {}\n");
        run(0, "init");
        String lock = Files.readString(cli.file(LOCK)).replace("  hashes", "  constraints = \">= 1\"\n  hashes");
        cli.write(LOCK, lock).setEnvironment("SKEP_PLUGIN_DIR", "");
        Path cached = root.resolve("mirror/registry.opentofu.org/hashicorp/dns/1.0.0");
        Path installed =
                Files.createDirectories(cli.file(".terraform/providers/registry.opentofu.org/hashicorp/dns/1.0.0"));
        for (String platform : LocalDirectory.subdirectoryNames(cached)) {
            Files.createSymbolicLink(installed.resolve(platform), cached.resolve(platform));
        }

        assertThat(run(0, "init")).contains("Using hashicorp/dns 1.0.0 from .terraform/providers");
        assertThat(cli.file(LOCK)).hasContent(lock);

        cli.write(LOCK, lock.replace("h1:", "h1:other"));
        assertThat(run(1, "init")).contains("Installing hashicorp/dns 1.0.0");
        assertThat(run(1, "validate")).contains("is not installed");
    }
}

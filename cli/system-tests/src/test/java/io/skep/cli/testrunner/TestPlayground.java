package io.skep.cli.testrunner;

import io.skep.cli.simulated.SimulatedSkep;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.plans.fake.FakePace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A topology directory in which tests can write test files and run skep. */
public final class TestPlayground {

    /** A topology with two hosts that use a real driver but have unreachable addresses. */
    static final String CLUSTER = """
            variable "workers" {
              type    = number
              default = 1
              validation {
                condition     = var.workers < 5
                error_message = "At most four."
              }
            }
            variable "key" {
              type      = string
              sensitive = true
            }
            locals { all = var.workers + 1 }
            host "manager" {
              driver "generic" {
                address = "192.0.2.1"
                user    = "root"
                key     = "~/.ssh/no-such-key"
              }
              engine {}
              swarm { role = "manager" }
            }
            host "worker" {
              count = var.workers
              driver "generic" {
                address = "192.0.2.${count.index + 2}"
                user    = "root"
                key     = "~/.ssh/no-such-key"
              }
              engine {}
              swarm { role = "worker" }
            }
            service "web" {
              image    = "nginx:1.27"
              replicas = local.all
            }
            check "few" {
              assert {
                condition     = var.workers < 3
                error_message = "Rather many."
              }
            }
            policy "no_four" {
              condition     = !contains([for c in plan.resource_changes : c.address], "host.worker[3]")
              error_message = "Not four."
            }
            output "first" { value = host.manager.address }
            output "names" { value = [for w in host.worker : w.name] }
            """;

    private final Path directory;
    private final SimulatedSkep skep;

    public TestPlayground(Path directory) {
        this.directory = directory;
        this.skep = new SimulatedSkep(directory, new FakePace());
    }

    public TestPlayground withCluster() throws IOException {
        return write("main.hcl", CLUSTER);
    }

    public TestPlayground write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return this;
    }

    /** Writes a test file with the given content and runs it. Sets the one variable that has no default. */
    public RunResult runTest(String text) throws IOException {
        write("tests/one.skeptest.hcl", "variables { key = \"hush-hush\" }\n" + text);
        return skep.run("test");
    }

    public RunResult run(String... args) {
        return skep.run(args);
    }
}

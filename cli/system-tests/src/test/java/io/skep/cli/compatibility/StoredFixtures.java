package io.skep.cli.compatibility;

import io.skep.cli.scenarios.language.FakeModuleRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Writes the four projects of {@code stored.tar.gz} for {@link RecordRelease}. Add new kinds of resources here. */
final class StoredFixtures {
    private static final String TOPOLOGY = """
            skep {
              name          = "shop"
              expires_after = "876000h"
            }

            host "manager" {
              driver "simulated" {}
              engine {
                tls { listen = "0.0.0.0:2376" }
                prune { keep = ["tools/*"] }
              }
              swarm { role = "manager" }
              firewall {
                allow { ports = ["80"] }
              }
            }

            host "worker" {
              count = 2
              driver "simulated" {}
              engine { labels = { size = "small" } }
              swarm { role = "worker" }
            }

            swarm {
              autolock          = true
              encrypt_data_path = true
              restrict_ports    = true
            }

            ssh {
              rotate { key = 1 }
            }

            package "tools" { names = ["jq"] }
            package "pinned" {
              hosts = ["host.manager"]
              names = ["curl"]
              hold  = true
            }
            group "team" { hosts = ["host.manager"] }
            user "deploy" {
              hosts  = ["host.manager"]
              groups = ["team"]
              sudo   = true
            }
            sysctl "search" {
              hosts  = ["host.manager"]
              values = { "vm.max_map_count" = "262144" }
            }
            swap "extra" {
              hosts = ["host.manager"]
              size  = "1g"
            }
            mount "data" {
              hosts  = ["host.manager"]
              path   = "/data"
              device = "/dev/sdb"
            }
            directory "media" {
              hosts = ["host.manager"]
              path  = "/srv/media"
              owner = "deploy"
            }
            unit "agent" {
              hosts   = ["host.manager"]
              content = "[Service]\\nExecStart=/bin/sleep infinity\\n[Install]\\nWantedBy=multi-user.target\\n"
            }
            file "agent" {
              hosts   = ["host.manager"]
              path    = "/etc/agent.conf"
              content = "name=${self.name}\\n"
              restart = ["agent.service"]
            }
            file "greeting" {
              hosts  = ["host.manager"]
              path   = "/etc/motd"
              absent = true
            }
            line "registry" {
              hosts   = ["host.manager"]
              path    = "/etc/hosts"
              content = "192.0.2.7 registry"
            }
            link "agent" {
              hosts  = ["host.manager"]
              path   = "/etc/agent.link"
              target = "/etc/agent.conf"
            }
            download "tool" {
              hosts  = ["host.manager"]
              path   = "/usr/local/bin/tool"
              url    = "https://example.org/tool-1.2"
              sha256 = sha256("tool")
            }
            command "ready" {
              hosts = ["host.manager"]
              check = ["test", "-e", "/etc/ready"]
              run   = ["touch", "/etc/ready"]
            }

            volume "db" {
              host = host.worker[0]
              backup {
                repository = "s3:https://s3.example.org/backups/shop"
                password   = sensitive(file("token.txt"))
                schedule   = "0 3 * * *"
                keep       = { daily = 7 }
                drill { command = ["test", "-e", "/data"] }
              }
            }

            network "front" {
              lifecycle { prevent_destroy = true }
            }
            secret "token" { value = sensitive(file("token.txt")) }
            config "page" { value = file("app/page") }
            image "app" { context = "./app" }

            service "app" {
              image    = image.app.name
              networks = [network.front]
              secret { source = secret.token }
              mount {
                source = volume.db.name
                target = "/data"
              }
            }

            service "report" {
              image    = "busybox:1.37"
              mode     = "replicated-job"
              schedule = "0 4 * * *"
              host     = host.manager
              ping { success = sensitive("https://ping.example.org/${file("token.txt")}") }
            }

            stack "shop" {
              compose         = "compose.yaml"
              sensitive       = ["CACHE_PASSWORD"]
              accept_warnings = { port-on-all-addresses = "The firewall closes the port." }
              keep_image      = true
              adapt { version = 2 }
              update { failure_action = "rollback" }
            }

            module "vpn" { source = "skep/wireguard" }
            module "proxy" { source = "git::REPOSITORY" }
            module "queue" {
              source  = "team/queue/any"
              version = "~> 1.0"
            }

            resource "terraform_data" "release" { input = "one" }

            output "release" {
              type  = string
              value = terraform_data.release.output
            }

            hook "kill" {
              on    = ["after_join"]
              local = ["sh", "-c", "test ! -e pid || kill -9 $(cat pid)"]
            }
            """;

    private static final String COMPOSE = """
            services:
              cache:
                image: redis:7
                ports: ["127.0.0.1:6379:6379"]
                environment: { PASSWORD: "${CACHE_PASSWORD}" }
                deploy: { replicas: 2 }
              uploads:
                image: nginx:1.27
                restart: always
                volumes: ["uploads:/uploads"]
            volumes:
              uploads:
            """;

    private static final int EXIT_AFTER_SIGKILL = 137;

    private StoredFixtures() {}

    /** Writes the projects, and returns the addresses that each of them has once it is applied. */
    static List<String> write(Path projects, Path scratch) throws IOException, InterruptedException {
        String topology = TOPOLOGY.replace("REPOSITORY", writeModule(new Project(scratch.resolve("module"))));

        Project clear = project(projects.resolve("clear"), topology);
        clear.run("apply", "-auto-approve");

        // Only an encrypted state may hold a generated host key.
        Project sealed = project(projects.resolve("sealed"), topology + "\ncloud_init \"web\" {}\n");
        sealed.setEnv("SKEP_STATE_PASSPHRASE", Project.PASSPHRASE);
        sealed.run("apply", "-auto-approve");

        project(projects.resolve("saved-plan"), topology).run("plan", "-out=next.plan");
        applyUntilKilled(project(projects.resolve("killed"), topology));
        return clear.run("state", "list").lines().toList();
    }

    /** Commits a module to a new repository, and returns its URL. */
    private static String writeModule(Project module) throws IOException, InterruptedException {
        module.write("main.hcl", "service \"proxy\" { image = \"nginx:1.27\" }\n");
        String commit = "git init -q && git add . && git -c user.name=ann -c user.email=ann@example.org commit -qm Add";
        expectExit(0, start(module, List.of("sh", "-c", commit)));
        return "file://" + module.directory();
    }

    private static Project project(Path directory, String topology) throws IOException, InterruptedException {
        Project project = new Project(directory, Instant.now());
        project.write("main.hcl", topology);
        project.write("compose.yaml", COMPOSE);
        project.write(".env", "CACHE_PASSWORD=fixture-password\n");
        project.write("token.txt", "fixture-token");
        project.write("app/page", "hello\n");
        project.write("app/Dockerfile", "FROM nginx:1.27\nCOPY page /\n");
        try (FakeModuleRegistry registry = new FakeModuleRegistry()) {
            registry.publish("team/queue/any", "1.0.0", Map.of("main.hcl", "network \"queue\" {}\n"));
            project.setEnv("SKEP_MODULE_MIRROR", "http://" + registry.host());
            project.run("init");
        }
        return project;
    }

    /** Applies in a process of its own, which the hook kills after the first join. */
    private static void applyUntilKilled(Project project) throws IOException, InterruptedException {
        Process apply = start(project, Project.processArguments("apply", "-auto-approve"));
        project.write("pid", String.valueOf(apply.pid()));
        expectExit(EXIT_AFTER_SIGKILL, apply);
        Files.delete(project.file("pid"));
    }

    private static Process start(Project project, List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .directory(project.directory().toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static void expectExit(int code, Process process) throws IOException, InterruptedException {
        String output = process.inputReader().readAllAsString();
        if (process.waitFor() != code) {
            throw new IOException("Expected exit code " + code + ", but got " + process.exitValue() + ":\n" + output);
        }
    }
}

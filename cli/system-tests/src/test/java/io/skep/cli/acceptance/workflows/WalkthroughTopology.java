package io.skep.cli.acceptance.workflows;

/** The topology that {@link SwarmWalkthroughTest} starts from, and the blocks that its scenarios add or edit. */
final class WalkthroughTopology {

    static final String TOPOLOGY = """
            skep {
              name = "scenes"
            }

            archive "all" {
              file  = "images/all.tar"
              build = ["sh", "../images/make-image.sh", "images/all.tar", join(",", local.images), "busybox"]
            }

            locals {
              images = ["alpine:latest", "busybox:latest", "redis:3.0.6", "redis:3.0.7", "nginx:latest", "postgres:14", "drupal:9", "drupal:10"]
              serve  = ["sh", "-c", "mkdir /www && hostname > /www/index.html && exec httpd -f -p 80 -h /www"]
            }

            engine "stack" {
              storage_driver = "overlay2"
              data_root      = "/opt/docker"
              preload        = [archive.all.file]
            }

            host "bravo" {
              driver "lab" { with_engine = true }
              engine {
                profile = engine.stack
                labels  = { size = "small", role = "manager" }
              }
              swarm { role = "manager" }
            }
            %s%s%s
            swarm {}

            network "showcase" {}

            service "hello-global" {
              mode  = "global"
              image = "alpine"
              args  = ["ping", "localhost"]
              stop_grace_period = "1s"
            }

            service "hello-replicated" {
              image    = "alpine"
              replicas = 2
              args     = ["ping", "localhost"]
              stop_grace_period = "1s"
            }

            service "hello-constrained" {
              image       = "alpine"
              replicas    = 3
              constraints = ["node.role==worker"]
              args        = ["ping", "localhost"]
              stop_grace_period = "1s"
            }

            service "redis" {
              image    = "redis:3.0.6"
              args     = ["sleep", "100000"]
              replicas = 4
              networks = [network.showcase]
              stop_grace_period = "1s"
              update {
                delay   = "3s"
                monitor = "1s"
              }
            }
            """.formatted(workerBlock("charlie"), workerBlock("delta"), workerBlock("echo"));

    static final String DISCOVERY = """
            service "nginx" {
              image         = "nginx:latest"
              args          = local.serve
              replicas      = 3
              networks      = [network.showcase]
              endpoint_mode = "dnsrr"
              stop_grace_period = "1s"
            }

            service "nginx-lb" {
              image    = "nginx:latest"
              args     = local.serve
              replicas = 3
              networks = [network.showcase]
              stop_grace_period = "1s"
            }

            service "busybox" {
              image    = "busybox:latest"
              args     = ["sleep", "3000"]
              networks = [network.showcase]
              stop_grace_period = "1s"
            }
            """;

    static final String SITE = """
            network "mydrupal" {}

            secret "psql_pass" { value = sensitive(file("psql_pass.txt")) }

            service "psql" {
              image    = "postgres:14"
              args     = ["sleep", "100000"]
              env      = { POSTGRES_PASSWORD_FILE = "/run/secrets/psql_pass" }
              networks = [network.mydrupal]
              stop_grace_period = "1s"
              secret { source = secret.psql_pass }
            }

            service "drupal" {
              image         = "drupal:9"
              args          = local.serve
              networks      = [network.mydrupal]
              endpoint_mode = "dnsrr"
              stop_grace_period = "1s"
              port {
                target    = 80
                published = 8822
                mode      = "host"
              }
              health {
                command  = ["CMD-SHELL", "wget -q -O - http://127.0.0.1/ || exit 1"]
                interval = "1s"
                retries  = 2
                timeout  = "5s"
              }
              update { monitor = "1s" }
            }
            """;

    private WalkthroughTopology() {}

    private static String workerBlock(String name) {
        return """

                host "%1$s" {
                  driver "lab" { with_engine = true }
                  engine {
                    profile = engine.stack
                    labels  = { size = "medium", role = "worker" }
                  }
                  %2$s
                }
                """.formatted(name, swarmBlock(name, "worker", ""));
    }

    /** Returns a host's {@code swarm} block. The trailing comment makes it unique in the topology's text. */
    static String swarmBlock(String name, String role, String extraAttributes) {
        return "swarm { role = \"" + role + "\" " + extraAttributes + "} # " + name;
    }
}

package io.skep.cli.acceptance.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.acceptance.harness.Example;
import io.skep.cli.acceptance.harness.HttpTraffic;
import io.skep.plans.testing.Await;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code skep/caddy} with the Caddy of Debian sid. {@code HttpsExampleTest} has 2.6, which reloads differently. */
@Tag("slow")
@Tag("services")
class NewestCaddyTest {

    private static final String HOST = """
            skep { name = "newest-caddy" }
            host "edge" {
              driver "lab" { with_engine = true }
              engine {}
              swarm { role = "manager" }
            }
            """;

    private static final String MAKE_IMAGE = """
            printf 'Package: *\\nPin: release n=sid\\nPin-Priority: 990\\n' > /etc/apt/preferences.d/all-of-sid
            sh /root/make-image.sh /root/edge.tar edge:1 caddy,pebble,openssl,busybox-static
            rm /etc/apt/preferences.d/all-of-sid
            docker load --input /root/edge.tar
            """;

    /** One Pebble under two names is the staging server and the production server. */
    private static final String SERVICES = """
            network "web" {}
            service "app" {
              image         = "edge:1"
              resolve_image = "never"
              endpoint_mode = "dnsrr"
              env           = { PEBBLE_VA_ALWAYS_VALID = "1", PEBBLE_VA_NOSLEEP = "1", PEBBLE_WFE_NONCEREJECT = "0" }
              command = ["sh", "-ec", <<-EOT
                cd /ca && echo hello > index.html && busybox httpd -p 80
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble \\
                  -addext subjectAltName=DNS:staging,DNS:production -keyout key.pem -out ca.pem
                echo '{"pebble": {"listenAddress": ":443", "certificate": "ca.pem", "privateKey": "key.pem"}}' > settings
                exec pebble -config settings
              EOT
              ]
              network {
                source  = network.web
                aliases = ["staging", "production"]
              }
              mount {
                source = "ca"
                target = "/ca"
              }
              health {
                command      = ["CMD-SHELL", "netstat -ltn | grep -q :443"]
                interval     = "1s"
                start_period = "2m"
              }
            }
            module "caddy" {
              source        = "skep/caddy"
              image         = "edge:1"
              resolve_image = "never"
              networks      = [network.web]
              constraints   = ["node.role==manager"]
              sites         = { "app.example.test" = { service = "app", directives = "header Visitor {vars.skep_client}\\n@near remote_ip private_ranges\\nheader @near Near yes" } }
              acme          = { directory = "https://staging/dir", ca_root = "/acme/ca.pem" }
              volumes       = { "/acme" = "ca" }
              options       = "servers {\\ntrusted_proxies static private_ranges\\n}"
              depends_on    = [service.app]
            }
            """;

    @Test
    void serves_with_the_users_server_options_and_leaves_a_staging_certificate_behind(@TempDir Path root)
            throws Exception {
        Example example = Example.fromText(HOST, "newest-caddy", root);
        try {
            example.skep().succeed("apply", "-auto-approve");
            example.lab().docker("cp", root.resolve("images/make-image.sh").toString(), "newest-caddy-edge:/root/");
            example.lab().exec("edge", "sh", "-ec", MAKE_IMAGE);
            example.append(SERVICES);
            example.skep().succeed("apply", "-auto-approve");

            assertThat(awaitReply(example, "--include"))
                    .contains("hello")
                    .anyMatch(line -> line.startsWith("near: yes"))
                    .noneMatch(line -> line.contains("h3="));
            assertThat(example.lab()
                            .exec(
                                    "edge",
                                    "curl",
                                    "-ksI",
                                    "--noproxy",
                                    "*",
                                    "--resolve",
                                    "app.example.test:443:127.0.0.1",
                                    "https://app.example.test/"))
                    .as("the address of a client that Docker relays")
                    .anyMatch(line -> line.startsWith("visitor: 2000::"))
                    .noneMatch(line -> line.startsWith("near:"));
            List<String> staging = awaitReply(example, "--write-out", "%{certs}");
            assertThat(staging).contains("-----BEGIN CERTIFICATE-----");

            example.edit("https://staging", "https://production");
            example.skep().succeed("apply", "-auto-approve");

            assertThat(awaitReply(example, "--write-out", "%{certs}")).isNotEqualTo(staging);
            example.skep().succeed("plan", "-detailed-exitcode");
        } finally {
            example.lab().removeAll();
        }
    }

    /** Pebble's root is new at each start, so the certificate is compared and not verified. */
    private static List<String> awaitReply(Example example, String... options) throws InterruptedException {
        List<String> all = new ArrayList<>(List.of(options));
        all.addAll(List.of(
                "--insecure",
                "--resolve",
                "app.example.test:443:" + example.lab().address("edge")));
        return Await.that("Caddy has its certificate")
                .until(
                        () -> HttpTraffic.get("https://app.example.test/", all.toArray(String[]::new)),
                        lines -> lines.contains("hello"));
    }
}

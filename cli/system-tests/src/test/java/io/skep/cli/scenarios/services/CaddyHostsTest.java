package io.skep.cli.scenarios.services;

import static io.skep.plans.testing.ExpectedWarnings.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.FleetFixture;
import io.skep.cli.simulated.SimulatedSkep.RunResult;
import io.skep.swarm.warning.ServiceWarnings;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code skep/caddy} on several hosts. {@code AnyServerDiesTest} runs it with Caddy. */
@Tag("long")
class CaddyHostsTest extends FleetFixture {

    private static final String THREE = "hosts = [host.n.a, host.n.b, host.n.c]";

    private String topology = """
            host "n" {
              for_each = { a = "manager", b = "manager", c = "manager", d = "worker", e = "worker" }
              name     = each.key
              driver "simulated" {}
              engine { version = "28.5" }
              swarm { role = each.value }
            }
            network "front" {}
            service "web" {
              image    = "web:1"
              networks = [network.front]
            }
            module "caddy" {
              source = "skep/caddy"
              hosts = [host.n.a, host.n.b, host.n.c]
              sites = { "shop.example.org" = { service = service.web } }
            }
            """;

    @Test
    void more_hosts_leave_the_first_proxy_running() throws IOException {
        change(THREE, "host = host.n.a");
        deploy();
        change("host = host.n.a", THREE);

        assertThat(deploy()).contains("import peer_challenges").doesNotContain("Warning", "service.proxy (rolling");
        assertThat(run(0, "status", "-full")).contains("caddy-proxy global 3/3", "caddy-sync global 3/3");
        run(0, "plan", "-detailed-exitcode");

        change(", host.n.c", "");
        assertThat(deploy()).doesNotContain("Warning", "service.proxy (rolling");
        assertThat(run(0, "status", "-full")).contains("caddy-proxy global 2/2");
        run(0, "plan", "-detailed-exitcode");
    }

    @Test
    void a_release_a_site_a_new_caddy_and_another_host_go_out_while_a_proxy_is_down() throws Exception {
        deploy();
        takeDown("a");
        change("web:1", "web:2");
        change("sites = {", "image = \"caddy:2.11\"\nsites = { \"api.example.org\" = { service = service.web },");
        assertThat(deploy()).contains("Update service web", "Update service caddy-proxy");

        change("host.n.c", "host.n.c, host.n.d");
        deploy();
        assertThat(run(0, "status", "-full")).contains("caddy-proxy global 3/3");
    }

    @Test
    void the_way_out_of_status_gives_up_one_proxy() throws Exception {
        deploy();
        takeDown("a");

        assertThat(run(0, "status")).contains("is served by the other proxies", "and its entry in each list of hosts");

        change("a = \"manager\", ", "");
        change("d = \"worker\"", "d = \"manager\"");
        change("host.n.a", "host.n.d");
        assertThat(run(0, "apply", "-auto-approve", "-lost=host.n[\"a\"]")).contains("will order 1 certificate");
        assertThat(run(0, "status", "-full")).contains("caddy-proxy global 3/3");
        run(0, "plan", "-detailed-exitcode");
    }

    @Test
    void status_asks_for_another_host_if_all_proxies_are_down() throws Exception {
        change(THREE, "hosts = [host.n.d, host.n.e]");
        deploy();
        takeDown("d");
        takeDown("e");

        assertThat(run(0, "status"))
                .contains("Add host.n[\"a\"] to the list of hosts of module.caddy")
                .doesNotContain("served by the other", "without its data");

        change("[host.n.d", "[host.n.a, host.n.d");
        deploy();
        assertThat(run(0, "status", "-full")).contains("caddy-proxy global 1/1");
    }

    @Test
    void a_replacement_a_rebuild_and_six_proxies_are_told_of_the_rate_limit() throws IOException {
        assertThat(deploy()).doesNotContain("Warning");

        assertRaised(ServiceWarnings.CERTIFICATE_LIMIT, run(0, "plan", "-replace=host.n[\"b\"]"));
        assertThat(run(0, "plan", "-replace=host.n[\"d\"]")).doesNotContain("certificate-rate-limit");
        assertThat(run(0, "plan", "-destroy")).contains("a rebuild orders 3 more");

        change(THREE, "hosts = host.n");
        assertThat(run(0, "plan")).doesNotContain("certificate-rate-limit");
        change("e = \"worker\"", "e = \"worker\", f = \"worker\"");
        assertThat(run(0, "plan")).contains("will order 3 certificates");
        change("sites =", "data = \"other\"\nsites =");
        assertThat(run(0, "plan")).contains("will order 6 certificates");
        change("sites =", "acme = { directory = \"https://ca.example.org/dir\" }\nsites =");
        assertThat(run(0, "plan")).doesNotContain("certificate-rate-limit");
    }

    @Test
    void handwritten_sites_get_their_challenges_passed_on_over_a_network_of_the_proxies() throws IOException {
        change("sites = { \"shop.example.org\" = { service = service.web } }", """
                caddyfile = "a.example.org, https://b.example.org c.example.org {\\n}\\nc.example.org:80 {\\n}"
                """);

        assertThat(run(0, "plan", "-full"))
                .contains("http://a.example.org { import", "http://b.example.org { import", "caddy.network.peers")
                .doesNotContain("http://c.example.org");
        deploy();
    }

    @Test
    void a_domain_may_be_unknown_until_apply() throws IOException {
        change("shop.example.org", "${host.n.a.address}.example.org");
        change("sites =", "networks = [network.front]\nsites =");

        deploy();

        run(0, "plan", "-detailed-exitcode");
    }

    @Test
    void sensitive_lines_stay_hidden() throws IOException {
        write("lines", "hidden.example.org {\n}");
        write("proxy", "header_up Token hidden-token");
        change("sites =", "caddyfile = sensitive(file(\"lines\"))\nsites =");
        change("service.web }", "service.web, proxy = sensitive(file(\"proxy\")) }");

        assertThat(deploy()).doesNotContain("hidden.example", "hidden-token");
        run(0, "plan", "-detailed-exitcode");
    }

    @Test
    void wrong_hosts_and_secrets_are_refused() throws IOException {
        assertRefused("hosts = []", "one or more references");
        assertRefused("hosts = [\"a\"]", "one or more references");
        assertRefused("host = host.n.a\n" + THREE, "either host or hosts");
        assertRefused("secrets = { key = \"text\" }\n" + THREE, "references without quotes");

        change("\"web:1\"", "\"web:1\"\non_hosts = []");
        assertThat(run(1, "validate")).contains("Service has no host");
        change("on_hosts = []", "on_hosts = [host.n.a]\nhost = host.n.b");
        assertThat(run(1, "validate")).contains("Set either \"host\" or \"on_hosts\"");
    }

    private void assertRefused(String lines, String message) throws IOException {
        change(THREE, lines);
        assertThat(run(1, "validate")).contains(message);
        change(lines, THREE);
    }

    private void takeDown(String host) throws InterruptedException {
        world.takeDown(host);
        clock.pause(Duration.ofMinutes(5));
    }

    private void change(String before, String after) {
        assertThat(topology).contains(before);
        topology = topology.replace(before, after);
    }

    private String deploy() throws IOException {
        return run(0, "apply", "-auto-approve");
    }

    private String run(int exit, String... arguments) throws IOException {
        write("main.hcl", topology);
        RunResult result = skep.run(arguments);
        String output = result.out() + result.err();
        assertThat(result.exit()).as(output).isEqualTo(exit);
        return output.replaceAll("\\s+", " ");
    }
}

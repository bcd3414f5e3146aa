package io.skep.cli.scenarios.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.scenarios.harness.Fleet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code skep/caddy} plans. {@code HttpsExampleTest} and {@code NewestCaddyTest} run it with Caddy. */
@Tag("long")
class CaddyModuleTest {

    private static final String SITE = "\"app.example.org\" = { service = \"api\", port = 8080 }";

    private Fleet fleet;

    @BeforeEach
    void applyOneSite(@TempDir Path directory) throws IOException {
        fleet = new Fleet(directory, """
            network "web" {}
            service "api" {
              image = "app:1"
              network {
                source  = network.web
                aliases = ["shop_api"]
              }
            }
            module "caddy" {
              source      = "skep/caddy"
              networks    = [network.web]
              constraints = ["node.role==manager"]
              sites       = { %s }
            }
            """.formatted(SITE));
    }

    @Test
    void a_new_site_runs_the_job_and_leaves_the_proxy_alone() throws IOException {
        fleet.edit(SITE, SITE + ", \"api.example.org\" = { service = \"shop_api\", directives = \"encode gzip\" }");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("+ api.example.org { + encode gzip", "reverse_proxy tasks.shop_api.:80 {")
                .contains("Update service caddy-reload")
                .doesNotContain("proxy:", "service.proxy", "Warning");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_new_image_validates_the_caddyfile_before_the_proxy_restarts() throws IOException {
        fleet.edit("sites ", "image = \"caddy:2.10\"\n sites ");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsSubsequence("caddy-reload to converge: done", "Update service caddy-proxy ...");
    }

    @Test
    void the_proxy_restarts_when_it_leaves_a_staging_server() throws IOException {
        fleet.edit("sites ", "acme = { directory = \"https://acme-staging-v02.example.org/dir\" }\n sites ");
        fleet.runSuccessfully("apply", "-auto-approve");
        fleet.edit("acme-staging-v02", "acme-v02");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .containsSubsequence("caddy-reload to converge: done", "Update service caddy-proxy ...");
    }

    @Test
    void a_servers_block_replaces_the_modules_own_and_keeps_http3_off() throws IOException {
        fleet.edit("sites ", "options = \"servers {\\ntrusted_proxies static private_ranges\\n}\"\n sites ");
        assertThat(appliedCaddyfile()).containsOnlyOnce("servers {").contains("servers { protocols h1 h2 trusted");

        fleet.edit("servers {", "servers :443 {");
        assertThat(appliedCaddyfile())
                .contains("servers { protocols h1 h2 }", "servers :443 { protocols h1 h2 trusted");

        fleet.edit("trusted_proxies static private_ranges", "protocols h1");
        assertThat(appliedCaddyfile()).contains("servers :443 { protocols h1 }");

        fleet.edit("{\\nprotocols h1", "{ # behind HAProxy");
        assertThat(appliedCaddyfile()).contains("# behind HAProxy protocols h1 h2 }");
    }

    @Test
    void only_a_caddyfile_with_address_ranges_makes_the_loaders_exclude_the_gateway() throws IOException {
        assertThat(fleet.runSuccessfully("show")).doesNotContain("without_gateway");

        fleet.edit("8080", "8080, directives = \"@far not remote_ip private_ranges\\nabort @far\"");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("without_gateway", "Update service caddy-reload")
                .doesNotContain("service.proxy", "Warning");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_range_may_be_unknown_until_apply() throws IOException {
        fleet.edit("module \"caddy\"", "host \"office\" {\ndriver \"simulated\" {}\n}\nmodule \"caddy\"");
        fleet.edit("8080", "8080, directives = \"@far not remote_ip private_ranges ${host.office.address}\"");

        fleet.runSuccessfully("apply", "-auto-approve");

        assertThat(fleet.runSuccessfully("show")).contains("without_gateway");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void a_sites_transport_joins_the_modules_and_only_some_settings_list_the_tasks() throws IOException {
        fleet.edit("8080", "8080, proxy = \"transport http {\\nread_timeout 1m\\n}\"");
        assertThat(appliedCaddyfile())
                .containsOnlyOnce("transport ")
                .contains("keepalive off keepalive_interval 2s read_timeout 1m }")
                .doesNotContain("dynamic");

        fleet.edit("read_timeout", "keepalive");
        assertThat(appliedCaddyfile()).contains("dynamic a tasks.api. 8080").doesNotContain("keepalive off");

        fleet.edit("http {\\nkeepalive 1m", "fastcgi {\\nsplit .php");
        assertThat(appliedCaddyfile()).containsOnlyOnce("transport ").contains("fastcgi { split .php }");
    }

    @Test
    void a_sites_own_lines_follow_the_delay_for_websockets_and_the_host_header_for_tls() throws IOException {
        fleet.edit("8080", "8080, proxy = \"stream_close_delay 8h\"");
        assertThat(appliedCaddyfile())
                .containsSubsequence("stream_close_delay 1h", "stream_close_delay 8h")
                .doesNotContain("header_up Host");

        fleet.edit("stream_close_delay 8h", "transport http {\\ntls_server_name api\\n}");
        assertThat(appliedCaddyfile()).containsSubsequence("header_up Host {hostport}", "tls_server_name api");
    }

    @Test
    void a_wildcard_needs_its_own_way_to_a_certificate() throws IOException {
        assertRefused("app.example.org", "*.example.org", "A wildcard site gets no certificate");

        fleet.edit("app.example.org", "*.app.localhost");
        fleet.runSuccessfully("validate");
        fleet.edit("*.app.localhost", "http://*.example.org");
        fleet.runSuccessfully("validate");
        fleet.edit("http://", "");
        fleet.edit("8080", "8080, directives = \"tls internal\"");
        fleet.runSuccessfully("validate");
    }

    @Test
    void a_sensitive_directive_stays_hidden() throws IOException {
        fleet.edit("8080", "8080, directives = \"header X-Token ${program(\"expr\", \"4000000\", \"+\", \"711\")}\"");

        assertThat(fleet.runSuccessfully("apply", "-auto-approve"))
                .contains("(sensitive value)", "Update service caddy-reload")
                .doesNotContain("4000711");
        fleet.runSuccessfully("plan", "-detailed-exitcode");
    }

    @Test
    void wrong_values_and_caddyfile_syntax_in_plain_values_are_refused() throws IOException {
        assertRefused("app.example.org", "app.example.org { respond hi }", "must be one domain");
        assertRefused("app.example.org", "{$HOME}", "must be one domain");
        assertRefused("= \"api\",", "= \"app:8080\",", "a service's name in the swarm");
        assertRefused("8080", "80.5", "whole number from 1 to 65535");
        assertRefused("{ " + SITE + " }", "{}  ", "nothing to serve");
        assertRefused("[network.web]", "[\"web\"]", "references without quotes");
        assertRefused("sites ", "acme = { email = \"a@b.org\\ndebug\" }\n sites ", "must be one address");
        assertRefused("sites ", "acme = { directory = \"https://a b\" }\n sites ", "must be an HTTPS URL");
        assertRefused("sites ", "acme = { ca_root = \"/ca.pem\" }\n sites ", "in one of the volumes");
        assertRefused("sites ", "volumes = { \"/data\" = \"files\" }\n sites ", "outside /config and /data");
        assertRefused("sites ", "data = \"./certificates\"\n sites ", "a volume's name or an absolute path");
    }

    private String appliedCaddyfile() {
        fleet.runSuccessfully("apply", "-auto-approve");
        String data = fleet.swarm().objects("configs").stream()
                .filter(config -> config.at("/Spec/Name").asString().startsWith("caddy-caddyfile"))
                .toList()
                .getLast()
                .at("/Spec/Data")
                .asString();
        return new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    }

    private void assertRefused(String right, String wrong, String message) throws IOException {
        fleet.edit(right, wrong);
        assertThat(fleet.runExpecting(1, "validate")).contains(message);
        fleet.edit(wrong, right);
    }
}

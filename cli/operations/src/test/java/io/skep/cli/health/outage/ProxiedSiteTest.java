package io.skep.cli.health.outage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProxiedSiteTest {
    @Test
    void lists_every_domain_once_and_takes_no_directive_for_one() {
        String caddyfile = """
                {
                  servers {
                  }
                }
                http://127.0.0.1:2020 {
                }
                (snippet) {
                }
                http://shop.example.org {
                }
                old.example.org, https://www.example.org:443 { # moved {
                  redir https://shop.example.org{uri}
                }
                shop.example.org {
                basicauth {
                }
                  reverse_proxy tasks.shop_web.:80 {
                  }
                }
                """;

        assertThat(ProxiedSite.parse(caddyfile, "proxy"))
                .containsExactly(
                        new ProxiedSite("shop.example.org", "proxy", "shop_web"),
                        new ProxiedSite("old.example.org", "proxy", ""),
                        new ProxiedSite("www.example.org", "proxy", ""));
    }
}

package io.skep.cli.health.outage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProxiedSiteTest {
    @Test
    void lists_every_domain_once() {
        assertThat(ProxiedSite.parse("shop.example.org= old.example.org= shop.example.org=shop_web", "proxy"))
                .containsExactly(
                        new ProxiedSite("shop.example.org", "proxy", "shop_web"),
                        new ProxiedSite("old.example.org", "proxy", ""));
    }

    @Test
    void a_service_without_the_label_has_no_sites() {
        assertThat(ProxiedSite.parse("", "proxy")).isEmpty();
    }
}

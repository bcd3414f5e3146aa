package io.skep.provision.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LimitRulesTest {

    @Test
    void rules_that_count_connections_are_limits() {
        assertThat(List.of(
                        "-A ufw-user-input -p tcp -m tcp --dport 22 -m conntrack --ctstate NEW -m recent --set",
                        "-A INPUT -p tcp --dport 22 -m hashlimit --hashlimit-above 3/min -j DROP",
                        "tcp dport 22 ct state new add @flood { ip saddr limit rate over 3/minute } drop",
                        "tcp dport 22 limit rate over 3/minute log prefix \"ssh\" drop"))
                .allMatch(LimitRules::hasLimit);
    }

    @Test
    void rules_that_only_limit_logging_are_not() {
        assertThat(List.of(
                        "",
                        ":ufw-user-limit - [0:0]",
                        "-A ufw-user-limit -m limit --limit 3/min -j LOG --log-prefix \"[UFW LIMIT BLOCK] \"",
                        "limit rate 3/minute burst 10 packets counter packets 0 bytes 0 log prefix \"[UFW BLOCK] \""))
                .noneMatch(LimitRules::hasLimit);
    }
}

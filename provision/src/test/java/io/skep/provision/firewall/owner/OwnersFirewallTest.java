package io.skep.provision.firewall.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Scripts;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Judges ports by what {@link OwnersFirewall#COMMAND} printed on Debian 13 hosts. */
class OwnersFirewallTest {

    private static String recording(String name) {
        return Scripts.loadVerbatim(OwnersFirewallTest.class, "/packet-filters/" + name + ".txt");
    }

    /** Each firewall opens 80, 443 and 6005/udp to all, and 5432 only to a private network. */
    @ParameterizedTest
    @ValueSource(strings = {"ufw", "firewalld", "nftables"})
    void a_port_that_is_not_open_to_all_would_be_bypassed(String name) {
        OwnersFirewall firewall = OwnersFirewall.parse(recording(name));

        assertThat(List.of(22, 80, 443))
                .allMatch(port -> firewall.bypassedBy("tcp", port).isEmpty());
        assertThat(firewall.bypassedBy("udp", 6005)).isEmpty();
        assertThat(List.of(5432, 6005, 8000, 9100))
                .allSatisfy(port -> assertThat(firewall.bypassedBy("tcp", port)).contains(name));
        assertThat(firewall.bypassedBy("udp", 80)).contains(name);
    }

    @Test
    void a_rate_limit_and_the_advised_rule_open_a_port_in_ufw() {
        OwnersFirewall firewall = OwnersFirewall.parse(recording("ufw"));

        assertThat(firewall.bypassedBy("tcp", 2222)).isEmpty();
        assertThat(firewall.bypassedBy("tcp", 8001)).isEmpty();
    }

    @Test
    void dockers_own_rules_deny_nothing() {
        assertThat(OwnersFirewall.parse(recording("docker")).bypassedBy("tcp", 8000))
                .isEmpty();
        assertThat(OwnersFirewall.parse("").bypassedBy("tcp", 8000)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DROP   | -A INPUT -m state --state RELATED,ESTABLISHED -j ACCEPT                | true
            DROP   | -A INPUT -p tcp -m tcp --dport 7000:9000 -m comment --comment "-j DROP" -j ACCEPT | false
            DROP   | -A INPUT -i eth+ -j ACCEPT                                             | false
            DROP   | -A INPUT -i wg0 -j ACCEPT                                              | true
            ACCEPT | -A INPUT -j REJECT --reject-with icmp-host-prohibited                  | true
            ACCEPT | -A INPUT ! -s 10.0.0.0/8 -p tcp -m tcp --dport 8000 -j DROP            | true
            ACCEPT | -A INPUT -d 192.0.2.1/32 -p tcp -m tcp --dport 8000 -j DROP            | true
            ACCEPT | -A INPUT -s 192.0.2.9/32 -j DROP                                       | false
            ACCEPT | -A INPUT -p tcp -m tcp ! --tcp-flags FIN,SYN,RST,ACK SYN -j DROP       | false
            DROP   | -A DOCKER-USER -i eth0 ! -s 10.0.0.0/8 -j DROP                         | false
            DROP   | -A DOCKER-USER -d 172.16.0.0/12 -p tcp -m tcp --tcp-flags FIN,SYN,RST,ACK SYN -j DROP | false
            DROP   | -A DOCKER-USER -p tcp -m conntrack --ctorigdstport 9000 -j DROP        | true
            """)
    void plain_rules_are_judged_for_an_arbitrary_client(String policy, String rule, boolean isBypassed) {
        OwnersFirewall firewall = OwnersFirewall.parse("device eth0\n*filter\n:INPUT " + policy + " [0:0]\n" + rule);

        assertThat(firewall.bypassedBy("tcp", 8000).isPresent()).isEqualTo(isBypassed);
    }
}

package io.skep.swarm.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.remote.Command;
import io.skep.plans.resource.Address;
import org.junit.jupiter.api.Test;

class AddressRedirectTest {

    private static final Address NODE = Address.of("node", "n");

    @Test
    void redirects_the_stale_address_to_the_current_one() {
        StaleAddress stale = new StaleAddress(NODE, "10.0.0.1", "2377", "10.9.0.1");

        assertThat(AddressRedirect.ruleCommand("-I", stale, true).line())
                .isEqualTo(
                        "iptables -w 10 -t nat -I OUTPUT -p tcp -d 10.0.0.1 --dport 2377 -m comment --comment skep-detour"
                                + " -j DNAT --to-destination 10.9.0.1:2377");
        assertThat(AddressRedirect.ruleCommand("-C", stale, false).mutates()).isFalse();
        assertThat(AddressRedirect.ruleCommand("-I", new StaleAddress(NODE, "fd00::1", "2377", "fd00::2"), true)
                        .line())
                .startsWith("ip6tables ")
                .endsWith("--to-destination '[fd00::2]:2377'");
    }

    @Test
    void deletes_only_its_own_rules_exactly_as_listed() {
        String listing = """
                -P OUTPUT ACCEPT
                -A OUTPUT -d 10.0.0.1/32 -p tcp -m tcp --dport 2377 -m comment --comment skep-detour -j DNAT --to-destination 10.9.0.1:2377
                -A OUTPUT ! -d 127.0.0.0/8 -m addrtype --dst-type LOCAL -j DOCKER
                """;

        assertThat(AddressRedirect.deleteCommands("iptables", listing))
                .extracting(Command::line)
                .containsExactly(
                        "iptables -w 10 -t nat -D OUTPUT -d 10.0.0.1/32 -p tcp -m tcp --dport 2377 -m comment --comment"
                                + " skep-detour -j DNAT --to-destination 10.9.0.1:2377");
    }
}

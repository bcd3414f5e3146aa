package io.skep.swarm.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkValidatorTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.7.0.0/24 |           |               |
            10.7.0/24   |           |               | has the subnet "10.7.0/24"; one looks like 10.7.0.0/24.
            10.7.0.0/33 |           |               | has the subnet "10.7.0.0/33"; one looks like 10.7.0.0/24.
            10.7.0.5/24 |           |               | has the subnet "10.7.0.5/24", which does not begin there. Write 10.7.0.0/24.
            10.7.0.0/24 | 10.7.0.1  |               |
            10.7.0.0/24 | 10.8.0.1  |               | has the gateway 10.8.0.1, which is not in its subnet 10.7.0.0/24.
            10.7.0.0/24 | 10.7.0.1/8|               | has the gateway "10.7.0.1/8"; it is one address, such as 10.7.0.1.
                        | 10.8.0.1  |               | has a gateway but no subnet. Write the subnet it is in.
            10.7.0.0/24 |           | 10.7.0.128/25 |
            10.7.0.0/24 |           | 10.7.1.0/25   | has the ip_range 10.7.1.0/25, which is not in its subnet 10.7.0.0/24.
            fd00::/64   |           |               | has an IPv6 subnet but not ipv6 = true.
            """)
    void addresses_are_some_and_fit_each_other(String subnet, String gateway, String range, String wrong) {
        TreeMap<String, String> texts = new TreeMap<>();
        put(texts, "subnet", subnet);
        put(texts, "gateway", gateway);
        put(texts, "ip_range", range);

        assertThat(problems(Values.textEntries(texts)))
                .isEqualTo(wrong == null ? List.of() : List.of("network.n " + wrong));
    }

    @Test
    void auxiliary_addresses_are_in_their_subnet() {
        Entries body = Values.textEntries(Map.of("subnet", "10.7.0.0/24"));

        assertThat(problems(body.with("aux_addresses", Values.textEntries(Map.of("a", "10.7.0.9")))))
                .isEmpty();
        assertThat(problems(body.with("aux_addresses", Values.textEntries(Map.of("a", "10.8.0.9")))))
                .containsExactly("network.n has the aux_addresses 10.8.0.9, which is not in its subnet 10.7.0.0/24.");
    }

    private static void put(Map<String, String> texts, String key, String text) {
        if (text != null) {
            texts.put(key, text);
        }
    }

    @Test
    void pools_do_not_overlap_and_ipv6_needs_one_of_its_own() {
        assertThat(problems(pools("10.7.0.0/16", "10.7.3.0/24")))
                .containsExactly("network.n has pools that overlap: 10.7.0.0/16 and 10.7.3.0/24.");
        assertThat(problems(pools("10.7.0.0/24", "fd00:7::/64").with("ipv6", Values.bool(true))))
                .isEmpty();
        assertThat(problems(pools("10.7.0.0/24").with("ipv6", Values.bool(true))))
                .singleElement()
                .asString()
                .contains("has ipv6 but no IPv6 subnet");
        assertThat(problems(pools("10.7.0.0/24").with("subnet", Values.text("10.9.0.0/24"))))
                .singleElement()
                .asString()
                .contains("has both subnet and a block pool");
    }

    @Test
    void what_is_wrong_in_a_pool_is_shown_where_it_is_written() {
        SourceRange second = new SourceRange("main.hcl", new SourcePosition(9, 5, 90), new SourcePosition(9, 9, 94));
        EvaluatedBlock item = item(pools("10.7.0.0/24", "nothing"));
        item.written().put("pool[1].subnet", second);

        new NetworkValidator().accept(item);

        assertThat(item.problems().list())
                .singleElement()
                .satisfies(problem -> assertThat(problem.subject()).contains(second));
    }

    @Test
    void packets_have_a_size_that_can_be() {
        assertThat(problems(Entries.NONE.with("mtu", Values.number(50))))
                .containsExactly("network.n has an mtu of 50; it is from 68 to 65535.");
        assertThat(problems(Entries.NONE
                        .with("mtu", Values.number(1400))
                        .with("options", Values.textEntries(Map.of(NetworkValidator.MTU, "1300")))))
                .singleElement()
                .asString()
                .contains("Take the option out");
    }

    @Test
    void the_routing_mesh_is_an_overlay_of_its_own() {
        Entries mesh = Entries.NONE.with("ingress", Values.bool(true));
        assertThat(problems(mesh.with("driver", Values.text("overlay")))).isEmpty();
        assertThat(problems(mesh.with("driver", Values.text("macvlan")).with("attachable", Values.bool(true))))
                .containsExactly(
                        "network.n carries the routing mesh, which only the driver overlay does.",
                        "network.n carries the routing mesh and cannot be attachable.");
    }

    @Test
    void a_network_that_takes_its_settings_from_each_node_has_none_of_its_own() {
        Entries taker = Entries.NONE
                .with("config_from", Values.text("lan"))
                .with("driver", Values.text("macvlan"))
                .with("encrypted", Values.bool(false))
                .with("labels", Entries.NONE)
                .with("pool", new Items(List.of()));
        assertThat(problems(taker)).isEmpty();
        assertThat(problems(taker.with("subnet", Values.text("10.7.0.0/24"))
                        .with("labels", Values.textEntries(Map.of("a", "b")))
                        .with("driver", Values.text("overlay"))))
                .containsExactly(
                        "network.n has config_from, and with it no subnet. Write that in the network that config_from names.",
                        "network.n has config_from, and with it no labels. Write that in the network that config_from names.",
                        "network.n has config_from, which overlays cannot have. Write another driver, such as macvlan.");
    }

    private static Entries pools(String... subnets) {
        return Entries.NONE.with(
                "pool",
                new Items(List.of(subnets).stream()
                        .map(subnet -> Values.textEntries(Map.of("subnet", subnet)))
                        .<Value>map(each -> each)
                        .toList()));
    }

    private static List<String> problems(Entries body) {
        EvaluatedBlock item = item(body);
        new NetworkValidator().accept(item);
        return item.problems().list().stream().map(Diagnostic::detail).toList();
    }

    private static EvaluatedBlock item(Entries body) {
        SourcePosition start = SourcePosition.START;
        return new EvaluatedBlock(
                Address.of("network", "n"),
                body,
                new TreeMap<>(),
                new TreeSet<>(),
                new SourceRange("main.hcl", start, start),
                new Diagnostics(),
                Beside.NOTHING);
    }
}

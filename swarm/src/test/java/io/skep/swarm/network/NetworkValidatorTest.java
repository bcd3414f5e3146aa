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
            10.7.0/24   |           |               | has an invalid subnet "10.7.0/24". Use CIDR notation, such as 10.7.0.0/24.
            10.7.0.0/33 |           |               | has an invalid subnet "10.7.0.0/33". Use CIDR notation, such as 10.7.0.0/24.
            10.7.0.5/24 |           |               | has the subnet "10.7.0.5/24", which does not start at a network address. Use 10.7.0.0/24.
            10.7.0.0/24 | 10.7.0.1  |               |
            10.7.0.0/24 | 10.8.0.1  |               | sets gateway to 10.8.0.1, which is outside its subnet 10.7.0.0/24.
            10.7.0.0/24 | 10.7.0.1/8|               | has an invalid gateway "10.7.0.1/8". Use a single address, such as 10.7.0.1.
                        | 10.8.0.1  |               | sets gateway without a subnet. Add the subnet that contains it.
            10.7.0.0/24 |           | 10.7.0.128/25 |
            10.7.0.0/24 |           | 10.7.1.0/25   | sets ip_range to 10.7.1.0/25, which is outside its subnet 10.7.0.0/24.
            fd00::/64   |           |               | has an IPv6 subnet but does not set ipv6 = true.
            """)
    void addresses_must_be_valid_and_consistent(String subnet, String gateway, String range, String expectedError) {
        TreeMap<String, String> attributes = new TreeMap<>();
        put(attributes, "subnet", subnet);
        put(attributes, "gateway", gateway);
        put(attributes, "ip_range", range);

        assertThat(validate(Values.textEntries(attributes)))
                .isEqualTo(expectedError == null ? List.of() : List.of("network.n " + expectedError));
    }

    @Test
    void auxiliary_addresses_must_be_in_their_subnet() {
        Entries body = Values.textEntries(Map.of("subnet", "10.7.0.0/24"));

        assertThat(validate(body.with("aux_addresses", Values.textEntries(Map.of("a", "10.7.0.9")))))
                .isEmpty();
        assertThat(validate(body.with("aux_addresses", Values.textEntries(Map.of("a", "10.8.0.9")))))
                .containsExactly("network.n sets aux_addresses to 10.8.0.9, which is outside its subnet 10.7.0.0/24.");
    }

    private static void put(Map<String, String> attributes, String key, String text) {
        if (text != null) {
            attributes.put(key, text);
        }
    }

    @Test
    void pools_must_not_overlap_and_ipv6_without_an_ipv6_pool_is_reported() {
        assertThat(validate(pools("10.7.0.0/16", "10.7.3.0/24")))
                .containsExactly("network.n has overlapping pools: 10.7.0.0/16 and 10.7.3.0/24.");
        assertThat(validate(pools("10.7.0.0/24", "fd00:7::/64").with("ipv6", Values.bool(true))))
                .isEmpty();
        assertThat(validate(pools("10.7.0.0/24").with("ipv6", Values.bool(true))))
                .singleElement()
                .asString()
                .contains("enables ipv6 but has no IPv6 subnet");
        assertThat(validate(pools("10.7.0.0/24").with("subnet", Values.text("10.9.0.0/24"))))
                .singleElement()
                .asString()
                .contains("has both a subnet attribute and a pool block");
    }

    @Test
    void reports_a_pool_error_at_its_source_range() {
        SourceRange second = new SourceRange("main.hcl", new SourcePosition(9, 5, 90), new SourcePosition(9, 9, 94));
        EvaluatedBlock block = evaluatedBlock(pools("10.7.0.0/24", "nothing"));
        block.sourceRanges().put("pool[1].subnet", second);

        new NetworkValidator().accept(block);

        assertThat(block.diagnostics().list())
                .singleElement()
                .satisfies(problem -> assertThat(problem.subject()).contains(second));
    }

    @Test
    void rejects_an_mtu_that_is_out_of_range_or_set_twice() {
        assertThat(validate(Entries.NONE.with("mtu", Values.number(50))))
                .containsExactly("network.n has an mtu of 50. It must be between 68 and 65535.");
        assertThat(validate(Entries.NONE
                        .with("mtu", Values.number(1400))
                        .with("options", Values.textEntries(Map.of(NetworkValidator.MTU_OPTION, "1300")))))
                .singleElement()
                .asString()
                .contains("Remove the option");
    }

    @Test
    void an_ingress_network_must_be_a_non_attachable_overlay() {
        Entries ingress = Entries.NONE.with("ingress", Values.bool(true));
        assertThat(validate(ingress.with("driver", Values.text("overlay")))).isEmpty();
        assertThat(validate(ingress.with("driver", Values.text("macvlan")).with("attachable", Values.bool(true))))
                .containsExactly(
                        "network.n is an ingress network, which requires the overlay driver.",
                        "network.n is an ingress network and cannot be attachable.");
    }

    @Test
    void a_config_from_network_cannot_have_its_own_settings() {
        Entries configFromSpec = Entries.NONE
                .with("config_from", Values.text("lan"))
                .with("driver", Values.text("macvlan"))
                .with("encrypted", Values.bool(false))
                .with("labels", Entries.NONE)
                .with("pool", new Items(List.of()));
        assertThat(validate(configFromSpec)).isEmpty();
        assertThat(validate(configFromSpec
                        .with("subnet", Values.text("10.7.0.0/24"))
                        .with("labels", Values.textEntries(Map.of("a", "b")))
                        .with("driver", Values.text("overlay"))))
                .containsExactly(
                        "network.n cannot set subnet together with config_from. Set it on the network that config_from refers to.",
                        "network.n cannot set labels together with config_from. Set it on the network that config_from refers to.",
                        "network.n sets config_from, which the overlay driver does not support. Use another driver, such as macvlan.");
    }

    @Test
    void settings_that_a_swarm_drops_get_a_warning() {
        Entries macvlan = Entries.NONE.with("driver", Values.text("macvlan"));
        Entries settings = Entries.NONE
                .with("subnet", Values.text("10.7.0.0/24"))
                .with("options", Values.textEntries(Map.of("parent", "eth1")));

        assertThat(validate(macvlan.overlaidWith(settings)))
                .containsExactly("network.n sets subnet, options, which a swarm drops from a macvlan network.");
        assertThat(validate(macvlan.with("labels", Values.textEntries(Map.of("a", "b")))))
                .isEmpty();
        assertThat(validate(settings)).isEmpty();
    }

    private static Entries pools(String... subnets) {
        return Entries.NONE.with(
                "pool",
                new Items(List.of(subnets).stream()
                        .map(subnet -> Values.textEntries(Map.of("subnet", subnet)))
                        .<Value>map(each -> each)
                        .toList()));
    }

    private static List<String> validate(Entries body) {
        EvaluatedBlock block = evaluatedBlock(body);
        new NetworkValidator().accept(block);
        return block.diagnostics().list().stream().map(Diagnostic::detail).toList();
    }

    private static EvaluatedBlock evaluatedBlock(Entries body) {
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

package io.skep.plans.provider.object;

import static io.skep.plans.provider.object.SampleSchema.MACHINE;
import static io.skep.plans.provider.object.SampleSchema.machine;
import static io.skep.plans.provider.object.SampleSchema.paths;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposedValuesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            computed values stay | id = 'i', zone = 'z', name = 'old' | name = 'new' | id = 'i', zone = 'z', name = 'new'
            an optional value goes | name = 'old', zone = 'z' | zone = 'y' | zone = 'y'
            unknown wins | zone = 'z', disk = [{id = 'd'}] | zone = unknown, disk = unknown | zone = unknown, disk = unknown
            lists pair by index | disk = [{name = 'a', id = '1'}] | disk = [{name = 'b'}, {name = 'a'}] | disk = [{name = 'b', id = '1'}, {name = 'a'}]
            maps pair by key | users = {a = {id = '1'}, b = {id = '2'}} | users = {b = {}, c = {}} | users = {b = {id = '2'}, c = {}}
            sets pair by content | rule = [{name = 'a', id = '1'}, {name = 'b', id = '2'}] | rule = [{name = 'b'}, {name = 'c'}] | rule = [{name = 'b', id = '2'}, {name = 'c'}]
            a removed block goes | boot = {id = '1'}, id = 'i' | name = null | id = 'i'
            a computed object stays | nic = {id = '1'} | name = null | nic = {id = '1'}
            an object that was set goes | nic = {id = '1', name = 'a'} | name = null | name = null
            """)
    void proposes_the_configuration_with_prior_computed_values(
            String rule, String prior, String config, String proposed) {
        assertThat(ProposedValues.propose(MACHINE, machine(prior), machine(config)))
                .as(rule)
                .isEqualTo(machine(proposed));
    }

    @Test
    void assumes_that_computed_values_are_unknown_and_stores_unknown_ones_as_unset() {
        Value config = machine("zone = 'z', disk = [{name = 'a'}]");
        Value assumed = ProposedValues.assume(MACHINE, config);

        assertThat(assumed)
                .isEqualTo(machine("id = unknown, nic = unknown, zone = 'z', disk = [{name = 'a', id = unknown}]"));
        assertThat(ProposedValues.withoutUnknown(MACHINE, assumed)).isEqualTo(config);
        assertThat(ProposedValues.withoutUnknown(MACHINE, machine("rule = unknown")))
                .isEqualTo(machine("rule = []"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id = unknown, tags = {a = unknown} | id = 'i', tags = {a = '1'} |
            names = ['a', unknown] | names = ['a'] |
            name = 'a' | name = 'b' | name
            name = null | name = 'b' | name
            name = 'a' | name = unknown | name
            names = ['a'] | names = ['a', 'b'] | names
            tags = {a = unknown} | tags = {b = '1'} | tags
            tags = {a = unknown, b = '1'} | tags = {a = '1', b = '2'} | tags["b"]
            disk = [{id = unknown}] | disk = [] | disk
            disk = [{id = unknown, name = 'a'}] | disk = [{id = '1', name = 'b'}] | disk[0].name
            """)
    void only_a_known_value_can_deviate(String planned, String actual, String path) {
        assertThat(ProposedValues.deviation(MACHINE, machine(planned), machine(actual), ""))
                .isEqualTo(Optional.ofNullable(path));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name = 'a', zone = 'z' | name = 'a', zone = 'y' | name |
            name = 'a' | name = unknown | name zone | name
            name = 'a' | name = 'a' | token | token
            tags = {a = '1', b = '1'} | tags = {a = '1'} | tags.a tags.b | tags["b"]
            disk = [] | disk = [{name = 'a'}] | disk.0.name | disk[0].name
            disk = [{name = 'a'}] | disk = unknown | disk.0.name | disk[0].name
            rule = [{name = 'a'}] | rule = [{name = 'b'}] | rule.0.name | rule
            """)
    void a_listed_path_forces_replacement_if_it_differs_or_is_write_only(
            String prior, String planned, String listed, String forcing) {
        Reply reply = new Reply(machine(planned), "", paths(listed), false, List.of(), List.of());

        assertThat(ProposedValues.forcingReplacement(MACHINE, machine(prior), reply))
                .isEqualTo(Stream.ofNullable(forcing).toList());
    }
}

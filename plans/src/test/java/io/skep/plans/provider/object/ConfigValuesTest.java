package io.skep.plans.provider.object;

import static io.skep.plans.provider.object.SampleSchema.MACHINE;
import static io.skep.plans.provider.object.SampleSchema.entries;
import static io.skep.plans.provider.object.SampleSchema.machine;
import static io.skep.plans.provider.object.SampleSchema.paths;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name = 1.5, tags = {a = true, b = null} | name = '1.5', tags = {a = 'true', b = null}
            ports = ['443', 80, 80], names = toset(['b', 'a']) | ports = [80, 443], names = ['a', 'b']
            names = [unknown, unknown] | names = [unknown, unknown]
            password = secret | password = 'hunter2'
            disk = {name = 'a'}, rule = null | disk = [{name = 'a'}], rule = []
            boot = [{name = 'a'}] | boot = {name = 'a'}
            boot = [] | boot = null
            extra = {a = [1]} | extra = {type = ['object', {a = ['tuple', ['number']]}], value = {a = [1]}}
            """)
    void converts_to_the_schema(String given, String converted) {
        assertThat(ConfigValues.convert(MACHINE, entries(given), "")).isEqualTo(machine(converted));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ports = [secret] | "ports[0]" must be of type number
            tags = {a = []} | "tags["a"]" must be of type string
            disk = [{id = '1'}] | "disk[0].id" is read-only
            nic = {nmae = 'a'} | There is no attribute "nic.nmae". Did you mean "name"?
            boot = [{}, {}] | There can be only one "boot" block.
            """)
    void names_what_does_not_fit_and_quotes_no_value(String given, String message) {
        assertThatThrownBy(() -> ConfigValues.convert(MACHINE, entries(given), ""))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            name | name = 'a', zone = 'y' | name = unknown, zone = 'z' | name = 'a', zone = 'z'
            * | id = 'i', zone = 'y', disk = [{id = '1'}] | name = 'b' | zone = 'y', disk = [{}]
            tags.a tags.b | tags = {a = '1', c = '1'} | tags = {b = '2', c = '2'} | tags = {a = '1', c = '2'}
            tags.a | tags = {a = '1'} | tags = null | tags = {a = '1'}
            tags.a | tags = {b = '1'} | tags = null | tags = null
            tags.a | tags = {a = '1'} | tags = unknown | tags = unknown
            disk.0.name | disk = [{name = 'a'}, {name = 'b'}] | disk = [{name = 'c'}, {name = 'd'}] | disk = [{name = 'a'}, {name = 'd'}]
            disk.0.name boot.name | disk = [] | disk = [{name = 'a'}], boot = {name = 'b'} | disk = [{name = 'a'}], boot = {name = 'b'}
            disk.0 | disk = [] | disk = [{name = 'a'}] | disk = [{name = 'a'}]
            rule | rule = [{name = 'a', id = '1'}] | rule = [] | rule = [{name = 'a'}]
            """)
    void ignore_changes_takes_the_prior_value_where_there_is_one(
            String ignored, String prior, String config, String sent) {
        assertThat(ConfigValues.ignoring(MACHINE, machine(config), machine(prior), paths(ignored)))
                .isEqualTo(machine(sent));
    }

    @Test
    void a_plan_gets_back_the_prior_values_that_only_the_provider_sets() {
        Value prior = machine("id = 'i', disk = [{name = 'a', id = '1'}]");
        Value planned = machine("id = 'i', name = 'default', disk = [{name = 'A', id = unknown}]");

        assertThat(ConfigValues.restoring(MACHINE, planned, prior, paths("name disk")))
                .isEqualTo(prior);
    }
}

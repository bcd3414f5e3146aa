package io.skep.plans.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Unique;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AttributeConversionTest {

    private static final SourceRange RANGE =
            new SourceRange("main.hcl", new SourcePosition(3, 7, 0), new SourcePosition(3, 9, 2));
    private static final Source SOURCE = new Source("var.x", Entries.NONE);

    @ParameterizedTest
    @CsvSource({
        "10s, 10s",
        "90s, 1m30s",
        "1m30s, 1m30s",
        "60m, 1h",
        "3600s, 1h",
        "500ms, 500ms",
        "1500ms, 1.5s",
        "0s, 0s",
        "0, 0s",
        "1h0m0s, 1h",
        "1.5h, 1h30m",
        "100us, 100us",
        "1000us, 1ms",
        "7ns, 7ns",
        "61.25s, 1m1.25s",
    })
    void normalizes_a_duration_to_its_shortest_form(String input, String expected) {
        assertThat(convertAndPrint(Values.text(input), new Type.Duration())).isEqualTo("\"" + expected + "\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "10", "s", "-5s", "1 s", "10x", "1m 30s", "99999999999h"})
    void rejects_an_invalid_duration(String input) {
        assertThat(conversionError(Values.text(input), new Type.Duration()))
                .startsWith("main.hcl:3:7: Wrong type of value; \"delay\" must be a duration such as \"10s\"");
    }

    @ParameterizedTest
    @CsvSource({
        "1024, 1024",
        "512m, 536870912",
        "2g, 2147483648",
        "2G, 2147483648",
        "1.5k, 1536",
        "1KiB, 1024",
        "10b, 10",
        "1 mb, 1048576",
    })
    void converts_a_size_to_bytes(String input, String expected) {
        assertThat(convertAndPrint(Values.text(input), new Type.Size())).isEqualTo(expected);
    }

    @Test
    void accepts_a_number_as_a_size_and_rejects_other_text() {
        assertThat(convertAndPrint(Values.number(7), new Type.Size())).isEqualTo("7");
        assertThat(conversionError(Values.text("big"), new Type.Size()))
                .contains("\"512m\"")
                .contains("a string, \"big\"");
    }

    @Test
    void converts_primitives_to_the_attribute_type() {
        assertThat(convertAndPrint(Values.number(5), new Type.Text())).isEqualTo("\"5\"");
        assertThat(convertAndPrint(Values.bool(true), new Type.Text())).isEqualTo("\"true\"");
        assertThat(convertAndPrint(Values.text("5"), new Type.Number(true))).isEqualTo("5");
        assertThat(convertAndPrint(Values.text("5.5"), new Type.Number(false))).isEqualTo("5.5");
        assertThat(convertAndPrint(Values.text("true"), new Type.Bool())).isEqualTo("true");
    }

    @Test
    void reports_the_expected_and_actual_types() {
        assertThat(conversionError(Values.text("5.5"), new Type.Number(true)))
                .isEqualTo("main.hcl:3:7: Wrong type of value; \"delay\" must be a whole number, but it is a string,"
                        + " \"5.5\".");
        assertThat(conversionError(Entries.NONE, new Type.Text())).contains("must be a string, but it is an object.");
        assertThat(conversionError(Values.number(1), new Type.Bool()))
                .contains("must be true or false")
                .contains("a number, 1");
    }

    @Test
    void suggests_a_correction_for_an_invalid_choice() {
        Type choices = new Type.OneOf(List.of("overlay", "bridge"));

        assertThat(convertAndPrint(Values.text("bridge"), choices)).isEqualTo("\"bridge\"");
        assertThat(conversionError(Values.text("overlya"), choices))
                .contains("one of \"overlay\", \"bridge\"")
                .endsWith("Did you mean \"overlay\"?");
    }

    @Test
    void converts_a_reference_to_its_address_without_the_kind_and_keeps_a_string() {
        Type network = new Type.Reference("network");
        Entries instance = Entries.of(Map.of("resource", Values.text("network.net[\"a\"]"), "name", Values.text("x")));

        assertThat(Values.textOf(new Entries(new TreeMap<>(Map.of("n", convert(instance, network)))), "n"))
                .contains("net[\"a\"]");
        assertThat(convertAndPrint(Values.text("front"), network)).isEqualTo("\"front\"");
        assertThat(conversionError(Entries.of(Map.of("resource", Values.text("host.web"))), network))
                .contains("Wrong kind of reference")
                .contains("it is host.web");
        assertThat(conversionError(Values.number(3), network)).contains("network.NAME");
    }

    @Test
    void sorts_and_deduplicates_an_unordered_list() {
        Items list = Values.texts(List.of("b", "a", "b"));

        assertThat(convertAndPrint(list, new Type.ListOf(new Type.Text(), false)))
                .isEqualTo("[\"a\", \"b\"]");
        assertThat(convertAndPrint(list, new Type.ListOf(new Type.Text(), true)))
                .isEqualTo("[\"b\", \"a\", \"b\"]");
        assertThat(convertAndPrint(new Unique(new TreeSet<>(Set.of("y", "x"))), new Type.ListOf(new Type.Text(), true)))
                .isEqualTo("[\"x\", \"y\"]");
    }

    @Test
    void reports_every_invalid_element() {
        Diagnostics diagnostics = new Diagnostics();
        Items list = new Items(List.of(Values.number(1), Values.text("x"), Values.bool(true)));

        AttributeConversion.convert(list, new Type.ListOf(new Type.Number(true), true), "ports", RANGE, diagnostics);

        assertThat(diagnostics.list())
                .extracting(diagnostic -> diagnostic.detail().replaceFirst(" must.*", ""))
                .containsExactly("\"ports[1]\"", "\"ports[2]\"");
    }

    @Test
    void drops_null_values_from_a_map() {
        Entries map = Entries.of(Map.of("a", Value.NOTHING, "b", Values.number(1)));

        assertThat(convertAndPrint(map, new Type.MapOf(new Type.Text(), false))).isEqualTo("{b = \"1\"}");
    }

    @Test
    void passes_unknown_values_through_and_converts_the_content_of_secrets() {
        Later unknown = new Later(SOURCE, new TreeSet<>());
        Secret secret = new Secret(Values.text("5"), SOURCE);

        assertThat(convert(unknown, new Type.Number(true))).isEqualTo(unknown);
        assertThat(convert(secret, new Type.Number(true)))
                .isInstanceOfSatisfying(
                        Value.Secret.class,
                        converted -> assertThat(converted.inner()).isEqualTo(Values.number(5)));
        assertThat(conversionError(new Secret(Values.text("hunter2"), SOURCE), new Type.Number(true)))
                .contains("a sensitive value")
                .doesNotContain("hunter2");
        assertThat(conversionError(new Secret(Values.text("hunter2"), SOURCE), new Type.OneOf(List.of("hunter1"))))
                .doesNotContain("hunter2")
                .doesNotContain("Did you mean");
    }

    private static String convertAndPrint(Value value, Type type) {
        return ValuePrinter.print(convert(value, type));
    }

    private static Value convert(Value value, Type type) {
        Diagnostics diagnostics = new Diagnostics();
        return AttributeConversion.convert(value, type, "delay", RANGE, diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.list()));
    }

    private static String conversionError(Value value, Type type) {
        Diagnostics diagnostics = new Diagnostics();
        assertThat(AttributeConversion.convert(value, type, "delay", RANGE, diagnostics))
                .isEmpty();
        return diagnostics.list().getFirst().toString();
    }
}

package io.skep.plans.core.config.eval.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.eval.Example;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests re-evaluating values from the expressions stored in a saved plan. */
class ExpressionResolverTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "host.db.address | \"address-of-host.db\"",
                "\"${host.db.address}:${var.port}\" | \"address-of-host.db:80\"",
                "upper(host.web[\"a\"].address) | \"ADDRESS-OF-HOST.WEB[\"A\"]\"",
                "[for k, h in host.web : \"${k}@${h.id}\"] |"
                        + " [\"a@id-of-host.web[\"a\"]\", \"b@id-of-host.web[\"b\"]\"]",
                "join(\",\", [for h in host.web : h.id]) | \"id-of-host.web[\"a\"],id-of-host.web[\"b\"]\"",
                "host.db.address == \"x\" ? 1 : length(host.db.id) | 13",
                "[for part in split(\"-\", host.db.id) : upper(part) if part != \"of\"] | [\"ID\", \"HOST.DB\"]",
                "{for part in split(\"-\", host.db.id) : part => var.port}.id | 80",
                "split(\"-\", host.db.id)[*][0] | never",
                "try(tonumber(host.db.id), -1) | -1",
                "can(tonumber(host.db.id)) | false",
                "\"%{if host.db.id != \"\"}yes%{else}no%{endif}\" | \"yes\"",
                "{a = {b = [host.db.id]}} | {a = {b = [\"id-of-host.db\"]}}",
                "split(\"-\", host.db.id)[*] | [\"id\", \"of\", \"host.db\"]",
            })
    void resolves_an_unknown_value_once_the_outputs_exist(String expression, String result) {
        Value unknown = evaluateOutput(expression, false);
        assertThat(ValuePrinter.print(unknown)).contains("(known after apply)");

        if (result.equals("never")) {
            assertThatThrownBy(() -> resolver().resolve(roundTrip(unknown)))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining("cannot be evaluated: Invalid index");
            return;
        }
        assertThat(ValuePrinter.print(resolver().resolve(roundTrip(unknown))).replace("\\\"", "\""))
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "var.password | \"hunter2\"",
                "\"x://${var.password}@db:${var.port}\" | \"x://hunter2@db:80\"",
                "\"${var.password}@${host.db.address}\" | \"hunter2@address-of-host.db\"",
                "var.tokens.a | \"swordfish\"",
                "[for k, v in var.tokens : \"${k}=${v}@${host.db.id}\"] | [\"a=swordfish@id-of-host.db\"]",
                "{for k, v in var.tokens : k => upper(v)} | {a = \"SWORDFISH\"}",
                "var.password == \"hunter2\" ? \"yes\" : \"no\" | \"yes\"",
                "sensitive(\"${local.key}-${host.db.id}\") | \"k-id-of-host.db\"",
                "\"${local.hide}!\" | \"k!\"",
                "upper(sensitive(\"${local.key}${pathexpand(\"\")}\")) | \"K\"",
                "sensitive(host.db.id) | \"id-of-host.db\"",
            })
    void re_evaluates_a_sensitive_value_and_keeps_it_sensitive(String expression, String result) {
        Value saved = roundTrip(evaluateOutput(expression, true));
        assertThat(saved.toString()).doesNotContain("hunter2", "swordfish");

        Value resolved = resolver().resolve(saved);

        assertThat(resolved).isInstanceOf(Secret.class);
        assertThat(ValuePrinter.print(((Secret) resolved).inner())).isEqualTo(result);
    }

    @Test
    void explains_how_to_set_a_missing_sensitive_variable() {
        Value saved = roundTrip(evaluateOutput("\"a${var.password}\"", true));
        ExpressionResolver emptyResolver = new ExpressionResolver((_, _) -> Optional.empty(), Map.of(), functions());

        assertThatThrownBy(() -> emptyResolver.resolve(saved))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("\"password\"")
                .hasMessageContaining("-var password=... or SKEP_VAR_password");
    }

    @Test
    void a_source_stays_unknown_until_its_outputs_exist() {
        Source reference = ((Later) evaluateOutput("host.web[\"a\"].address", false)).source();
        Source text = ((Later) evaluateOutput("\"${var.password}@${host.db.id}\"", true)).source();
        ExpressionResolver resolver = resolver();

        assertThat(resolver.resolve(reference, _ -> Optional.of(Values.text("10.0.0.1"))))
                .contains(Values.text("10.0.0.1"));
        assertThat(resolver.resolve(roundTrip(text), _ -> Optional.of(Values.text("x"))))
                .get()
                .isInstanceOf(Secret.class);
        assertThat(resolver.resolve(reference, _ -> Optional.empty())).isEmpty();
        assertThat(resolver.resolve(roundTrip(text), _ -> Optional.empty()))
                .get()
                .isInstanceOf(Later.class);
        assertThat(resolver.resolve(new Source("var.password", Entries.NONE), _ -> Optional.empty()))
                .get()
                .isInstanceOf(Secret.class);
    }

    @Test
    void names_a_missing_output() {
        ExpressionResolver emptyResolver = new ExpressionResolver((_, _) -> Optional.empty(), Map.of(), functions());

        assertThatThrownBy(() -> emptyResolver.resolve(evaluateOutput("host.db.address", false)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("The output \"address\" of host.db");
    }

    @Test
    void reads_sensitive_variables_from_the_current_inputs() {
        Topology topology = Example.of("""
                        variable "a" { sensitive = true }
                        variable "b" { sensitive = true }
                        variable "c" { default = 1 }
                        variable "d" {
                          type      = map(string)
                          sensitive = true
                        }
                        """)
                .var("a", "one")
                .var("b", "first")
                .var("d", "{ x = \"y\" }")
                .topology();
        Diagnostics diagnostics = new Diagnostics();

        SortedMap<String, Value> plaintext = new TopologyReader(Example.TYPES, Map.of("SKEP_VAR_a", "two"), diagnostics)
                .readSensitiveVariables(
                        Path.of("demo"),
                        topology.sources(),
                        topology.variables(),
                        List.of(
                                new VariableInput.Flag("b", "from file"),
                                new VariableInput.Flag("d", "{ x = \"y\" }")));

        assertThat(ValuePrinter.print(new Entries(plaintext)))
                .isEqualTo("{a = \"two\", b = \"from file\", d = {x = \"y\"}}");
        assertThat(diagnostics.list()).isEmpty();
    }

    private static Value evaluateOutput(String expression, boolean sensitive) {
        Topology topology = Example.of("""
            variable "password" { sensitive = true }
            variable "tokens" {
              type      = map(string)
              sensitive = true
            }
            variable "port" { default = 80 }
            locals {
              key  = "k"
              hide = sensitive("${local.key}${pathexpand("")}")
            }
            host "web" {
              for_each = { a = 1, b = 2 }
              driver "lab" {}
            }
            host "db" {
              driver "lab" {}
            }
            output "value" {
              value     = %s
              sensitive = %s
            }
            """.formatted(expression, sensitive))
                .var("password", "hunter2")
                .var("tokens", "{ a = \"swordfish\" }")
                .topology();
        return topology.outputs().getOrDefault("value", Value.NOTHING);
    }

    /** Simulates writing a value to a file and reading it back. Only the source of a sensitive value survives. */
    private static Value roundTrip(Value value) {
        return switch (value) {
            case Secret(var _, Source source) -> new Masked("digest", roundTrip(source));
            case Later(Source source, var origins, var _) -> new Later(roundTrip(source), origins);
            case Items(var items) ->
                new Items(items.stream().map(ExpressionResolverTest::roundTrip).toList());
            case Entries entries -> roundTrip(entries);
            case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Unique _, Masked _ -> value;
        };
    }

    private static Source roundTrip(Source source) {
        return new Source(source.expression(), roundTrip(source.captured()));
    }

    private static Entries roundTrip(Entries entries) {
        TreeMap<String, Value> copy = new TreeMap<>();
        entries.entries().forEach((key, value) -> copy.put(key, roundTrip(value)));
        return new Entries(copy);
    }

    private static ExpressionResolver resolver() {
        return new ExpressionResolver(
                ExpressionResolverTest::fakeOutput,
                Map.of("password", Values.text("hunter2"), "tokens", Values.textEntries(Map.of("a", "swordfish"))),
                functions());
    }

    private static Optional<Value> fakeOutput(Address resource, String name) {
        return Optional.of(Values.text(name + "-of-" + resource));
    }

    private static Functions functions() {
        return Functions.in(Path.of("demo"));
    }
}

package io.skep.plans.core.config.eval;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests input that the HCL specification rejects but that only loading a whole topology detects: static analysis and
 * evaluated JSON.
 */
class SpecifiedRejectionsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "##", quoteCharacter = '`', textBlock = """
            variable "v" { type = 5 } ## 1:23: Invalid type; This is not a type
            variable "v" { type = object(string) } ## 1:23: Invalid type; The type "object" does not accept this argument
            network "a" { depends_on = [upper(network.b.id)] } ## 1:29: Invalid depends_on; Expected a reference
            network "a" { depends_on = [network.b[1 - 1]] } ## 1:29: Invalid depends_on; Expected a reference
            """)
    void rejects_invalid_native_syntax(String text, String problem) {
        assertThat(Example.of(text).problems()).first().asString().startsWith("main.hcl:" + problem);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "##", quoteCharacter = '`', textBlock = """
            {"variable": {"v": {"type": "list("}}} ## 1:29: Invalid type; "list(" is not a type
            {"variable": {"v": {"type": 5}}} ## 1:29: Invalid type; This is not a type
            {"network": {"a": {"depends_on": "network.b"}}} ## 1:34: Invalid depends_on; "depends_on" must be a list
            {"network": {"a": {"depends_on": [1]}}} ## 1:35: Invalid depends_on; Expected a reference
            {"network": {"a": {"depends_on": ["host."]}}} ## 1:35: Invalid depends_on; Expected a reference
            {"locals": {"a": {"${[]}": 1}}} ## 1:19: Invalid object key; An object key must be a string
            {"locals": {"a": {"${null}": 1}}} ## 1:19: Invalid object key; An object key must be a string
            {"locals": {"a": {"${1}": 1, "1": 2}}} ## 1:30: Duplicate object key; Two elements produce the key "1". Each key
            """)
    void rejects_invalid_json_syntax(String text, String problem) {
        assertThat(new Example().with("topology.json", text).problems())
                .first()
                .asString()
                .startsWith("topology.json:" + problem);
    }
}

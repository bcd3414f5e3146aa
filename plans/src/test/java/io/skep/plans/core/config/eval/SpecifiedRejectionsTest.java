package io.skep.plans.core.config.eval;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What HCL's specification rejects and only a whole topology shows: static analysis, and JSON that is evaluated. */
class SpecifiedRejectionsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = "##", quoteCharacter = '`', textBlock = """
            variable "v" { type = 5 } ## 1:23: Invalid type; This is not a type
            variable "v" { type = object(string) } ## 1:23: Invalid type; The type "object" cannot be written like this
            network "a" { depends_on = [upper(network.b.id)] } ## 1:29: Invalid depends_on; Here must be a reference
            network "a" { depends_on = [network.b[1 - 1]] } ## 1:29: Invalid depends_on; Here must be a reference
            """)
    void in_the_native_syntax(String text, String problem) {
        assertThat(Example.of(text).problems()).first().asString().startsWith("main.hcl:" + problem);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "##", quoteCharacter = '`', textBlock = """
            {"variable": {"v": {"type": "list("}}} ## 1:29: Invalid type; "list(" is not a type
            {"variable": {"v": {"type": 5}}} ## 1:29: Invalid type; This is not a type
            {"network": {"a": {"depends_on": "network.b"}}} ## 1:34: Invalid depends_on; "depends_on" must be a list
            {"network": {"a": {"depends_on": [1]}}} ## 1:35: Invalid depends_on; Here must be a reference
            {"network": {"a": {"depends_on": ["host."]}}} ## 1:35: Invalid depends_on; Here must be a reference
            {"locals": {"a": {"${[]}": 1}}} ## 1:19: Invalid object key; The key of an object must be a string
            {"locals": {"a": {"${null}": 1}}} ## 1:19: Invalid object key; The key of an object must be a string
            {"locals": {"a": {"${1}": 1, "1": 2}}} ## 1:30: Duplicate object key; Two elements give the key "1". Each key
            """)
    void in_json(String text, String problem) {
        assertThat(new Example().with("t.json", text).problems())
                .first()
                .asString()
                .startsWith("t.json:" + problem);
    }
}

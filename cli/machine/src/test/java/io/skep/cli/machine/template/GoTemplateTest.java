package io.skep.cli.machine.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.cli.machine.args.MachineError;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoTemplateTest {
    private static final Map<String, @Nullable Object> MACHINE = machine();

    private static Map<String, @Nullable Object> machine() {
        Map<String, @Nullable Object> driver = new LinkedHashMap<>();
        driver.put("SSHPort", 22);
        driver.put("IPAddress", "10.0.0.1");
        driver.put("Key", null);
        driver.put("Master", false);
        Map<String, @Nullable Object> machine = new LinkedHashMap<>();
        machine.put("Name", "m1");
        machine.put("Driver", driver);
        machine.put("Labels", List.of("a=b", "c<d"));
        machine.put("None", List.of());
        machine.put("Mixed", Arrays.asList(1, null, true));
        return machine;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            ignoreLeadingAndTrailingWhitespace = true,
            value = {
                "{{.Name}} ~ m1",
                "{{ .Driver.IPAddress }}:{{.Driver.SSHPort}} ~ 10.0.0.1:22",
                "{{.Missing}} ~ <no value>",
                "{{.Driver.Key}} ~ <no value>",
                "{{.Labels}} ~ [a=b c<d]",
                "{{.Mixed}} ~ [1 <nil> true]",
                "{{.Driver}} ~ map[IPAddress:10.0.0.1 Key:<nil> Master:false SSHPort:22]",
                "{{json .Labels}} ~ [\"a=b\",\"c\\u003cd\"]",
                "{{json .Driver}} ~ {\"IPAddress\":\"10.0.0.1\",\"Key\":null,\"Master\":false,\"SSHPort\":22}",
                "{{.Name | json}} ~ \"m1\"",
                "{{index .Labels 1}} ~ c<d",
                "{{index .Driver \"SSHPort\"}} ~ 22",
                "{{len .Labels}} ~ 2",
                "{{range .Labels}}<{{.}}>{{end}} ~ <a=b><c<d>",
                "{{range $i, $l := .Labels}}{{$i}}{{$l}};{{end}} ~ 0a=b;1c<d;",
                "{{range .None}}x{{else}}none{{end}} ~ none",
                "{{if .Driver.Master}}yes{{else}}no{{end}} ~ no",
                "{{if eq .Name \"m1\"}}one{{else if eq .Name \"m2\"}}two{{end}} ~ one",
                "{{with .Driver}}{{.SSHPort}}{{$.Name}}{{end}} ~ 22m1",
                "{{$n := .Name}}[{{$n}}] ~ [m1]",
                "a {{- .Name -}} b ~ am1b",
                "{{/* nothing */}}{{.Name}} ~ m1",
                "{{printf \"%s-%d %q %%\" .Name .Driver.SSHPort .Name}} ~ m1-22 \"m1\" %",
                "{{(index .Labels 0)}} ~ a=b",
                "{{if and .Name (not .None)}}both{{end}} ~ both",
                "{{if gt .Driver.SSHPort 21}}high{{end}} ~ high",
                "{{upper .Name}} ~ M1",
                "{{join .Labels \",\"}} ~ a=b,c<d",
            })
    void renders_the_same_output_as_go(String template, String text) {
        assertThat(GoTemplate.parseLenient(template).render(MACHINE)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            value = {
                "{{.Name ~ unclosed action",
                "{{bogus .Name}} ~ function \"bogus\" not defined",
                "{{json}} ~ wrong number of args for json: want 1 got 0",
                "{{if .Name}}x ~ unexpected EOF",
                "{{.Name.First}} ~ can't evaluate field First",
                "{{$x}} ~ undefined variable \"$x\"",
                "{{.Name .Name}} ~ can't give argument to non-function",
                "{{\"x}} ~ unterminated quoted string",
                "{{range .Name}}{{end}} ~ range can't iterate over m1",
                "{{index .Labels 7}} ~ index out of range: 7",
            })
    void reports_template_errors(String template, String error) {
        assertThatThrownBy(() -> GoTemplate.parseLenient(template.strip()).render(MACHINE))
                .isInstanceOf(MachineError.class)
                .hasMessageContaining(error.strip());
    }

    @Test
    void strict_mode_rejects_a_missing_field() {
        assertThatThrownBy(() -> GoTemplate.parseStrict("{{.Missing}}").render(MACHINE))
                .isInstanceOf(MachineError.class)
                .hasMessageContaining("can't evaluate field Missing");
    }

    @Test
    void prettyjson_indents_by_four_spaces_and_keeps_empty_lists_on_one_line() {
        assertThat(GoTemplate.parseLenient("{{prettyjson .}}").render(Map.of("b", List.of(1), "a", List.of())))
                .isEqualTo("{\n    \"a\": [],\n    \"b\": [\n        1\n    ]\n}");
    }
}

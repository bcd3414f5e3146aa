package io.skep.plans.core.config.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Values;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sensitive values in module outputs. The expected behavior follows Terraform. */
class ModuleSecretsTest {

    private static final String MODULE = """
            variable "password" { sensitive = true }
            output "marked" {
              value     = var.password
              sensitive = true
            }
            output "unmarked" { value = "a ${var.password}" }
            output "mixed"    { value = { secret = var.password, open = "known" } }
            output "open"     { value = "known" }
            """;

    private static Example withModuleCalls(String hcl) {
        return Example.of("""
                variable "password" { sensitive = true }
                module "one" {
                  source   = "./inner"
                  password = var.password
                }
                module "counted" {
                  source   = "./inner"
                  password = var.password
                  count    = 2
                }
                module "keyed" {
                  source   = "./inner"
                  password = var.password
                  for_each = toset(["a"])
                }
                locals { kept = module.one.unmarked }
                """ + hcl).with("inner/main.hcl", MODULE).var("password", "hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "module.one.marked",
                "module.one.unmarked",
                "module.one.mixed",
                "module.one.mixed.secret",
                "module.one",
                "module.counted[0].marked",
                "module.counted[*].unmarked",
                "module.keyed[\"a\"].marked",
                "local.kept",
                "upper(module.one.marked)",
                "\"x-${module.one.unmarked}\"",
                "length(module.one.marked)",
                "module.one.marked == \"a\" ? 1 : 2",
                "[for word in [\"a\"] : module.one.unmarked]",
            })
    void a_root_output_of_a_sensitive_module_value_must_be_marked_sensitive(String expression) {
        assertThat(withModuleCalls("output \"shown\" { value = " + expression + " }\n")
                        .problems())
                .containsExactly("main.hcl:17:26: Output refers to sensitive values; The output \"shown\" contains a"
                        + " sensitive value, so it must be marked as sensitive. Add sensitive = true to the block.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"module.one.open", "module.one.mixed.open", "keys(module.keyed)", "nonsensitive(local.kept)"})
    void a_root_output_may_show_a_non_sensitive_module_value(String expression) {
        assertThat(withModuleCalls("output \"shown\" { value = " + expression + " }\n")
                        .topology()
                        .outputs())
                .containsKey("shown");
    }

    @Test
    void a_value_stays_sensitive_in_an_unmarked_module_output() {
        Value output = withModuleCalls("""
                        output "shown" {
                          value     = module.one.unmarked
                          sensitive = true
                        }
                        """).topology().outputs().get("shown");

        assertThat(output)
                .isInstanceOfSatisfying(
                        Secret.class, secret -> assertThat(secret.inner()).isEqualTo(Values.text("a hunter2")));
    }

    /** A sensitive literal in the topology is rejected, so that error shows that the output is treated as sensitive. */
    @ParameterizedTest
    @ValueSource(strings = {"true", "\"true\"", "1 == 1", "!false"})
    void any_constant_true_expression_marks_an_output_sensitive(String trueExpression) {
        assertThat(withSensitiveFlag(trueExpression).problems())
                .containsExactly(
                        "inner/main.hcl:2:15: Secret in the topology; This value comes from the topology's files or"
                                + " from a variable that is not sensitive. Plans store both in plain text, so the value"
                                + " would not stay secret. Pass it as a variable with sensitive = true, or read it with"
                                + " sensitive(file(\"...\")).");
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "\"yes\"", "1", "[]"})
    void sensitive_must_be_a_boolean(String nonBoolean) {
        assertThat(withSensitiveFlag(nonBoolean).problems())
                .contains("inner/main.hcl:3:15: Invalid attribute; \"sensitive\" must be true or false.");
    }

    @Test
    void sensitive_must_not_contain_references() {
        Optional<String> problem = withSensitiveFlag("path.module == \".\"").problems().stream()
                .filter(line -> line.startsWith("inner/main.hcl:3:15"))
                .findFirst();

        assertThat(problem).isPresent();
    }

    private static Example withSensitiveFlag(String sensitive) {
        return Example.of("""
                module "one" { source = "./inner" }
                output "shown" { value = module.one.word }
                """).with("inner/main.hcl", """
                output "word" {
                  value     = "hunter2"
                  sensitive = %s
                }
                """.formatted(sensitive));
    }
}

package io.skep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.Playground.Left;
import io.skep.cli.terminal.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests user-defined {@code policy} blocks, which are evaluated against each plan. */
class PoliciesTest {
    private static final String TWO = """
            skep { name = "shop" }
            thing "a" { color = "red" }
            thing "b" {
              from  = thing.a.id
              color = "blue"
            }
            output "first" { value = thing.a.id }
            """;

    private Playground here;

    @BeforeEach
    void directory(@TempDir Path directory) {
        here = new Playground(directory).write("main.hcl", TWO);
    }

    private static final String NOTHING_GOES = """
            policy "nothing_goes" {
              condition     = alltrue([for c in plan.resource_changes : !contains(c.change.actions, "delete")])
              error_message = "This would destroy ${join(", ", [for c in plan.resource_changes : c.address if contains(c.change.actions, "delete")])}."
            }
            """;

    @Test
    void a_plan_that_satisfies_the_policies_is_applied() {
        here.write("policy.hcl", NOTHING_GOES);

        assertThat(here.type("apply", "-auto-approve").exit()).isZero();
    }

    @Test
    void a_plan_that_violates_a_policy_is_refused_and_changes_nothing() {
        here.type("apply", "-auto-approve");
        here.write("policy.hcl", NOTHING_GOES).write("main.hcl", "skep { name = \"shop\" }\n");

        Left left = here.type("apply", "-auto-approve");

        assertThat(left.exit()).isEqualTo(ExitCode.REFUSED.number());
        assertThat(left.err()).contains("nothing_goes").contains("This would destroy thing.a, thing.b.");
        assertThat(here.type("state", "list").out()).isEqualTo("thing.a\nthing.b\n");
        assertThat(here.type("plan", "-out=saved").exit()).isEqualTo(ExitCode.REFUSED.number());
        assertThat(here.file("saved")).doesNotExist();
    }

    @Test
    void an_advisory_policy_only_warns() {
        here.write("policy.hcl", """
                policy "few" {
                  condition     = length(plan.resource_changes) < 2
                  error_message = "Many."
                  enforcement   = "advisory"
                }
                """);

        Left left = here.type("plan");

        assertThat(left.exit()).isZero();
        assertThat(left.out())
                .contains("Policy \"few\" is violated")
                .contains("on policy.hcl line 2, in policy \"few\":\n   2:   condition     = length(")
                .contains("Many.")
                .contains("2 to add");
    }

    @Test
    void a_policy_that_cannot_be_evaluated_is_an_error() {
        here.write("policy.hcl", "policy \"odd\" {\n  condition = plan.nothing\n  error_message = \"x\"\n}\n");

        Left left = here.type("plan");

        assertThat(left.exit()).isEqualTo(ExitCode.REFUSED.number());
        assertThat(left.err()).contains("nothing");
    }
}

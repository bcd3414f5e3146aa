package io.skep.plans.core.config.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Condition;
import io.skep.plans.resource.Address;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutputConditionsTest {
    private static final String SHOP = """
            network "inside" {}
            output "words" {
              value      = "words"
              depends_on = [network.inside]
              precondition {
                condition     = length("words") > 9
                error_message = "Too short."
              }
            }
            """;

    private static Example withModuleCall() {
        return Example.of("""
                module "shop" { source = "./shop" }
                service "web" { image = module.shop.words }
                """).with("shop/main.hcl", SHOP);
    }

    @Test
    void using_an_output_inherits_its_depends_on() {
        assertThat(Optional.ofNullable(withModuleCall().topology().resources().get(Address.parse("service.web")))
                        .orElseThrow()
                        .dependencies())
                .containsExactly(Address.parse("module.shop.network.inside"));
    }

    @Test
    void reads_output_preconditions_in_child_modules() {
        assertThat(withModuleCall().topology().directives().outputPreconditions())
                .singleElement()
                .satisfies(output -> {
                    assertThat(output.name()).isEqualTo("module.shop.output.words");
                    assertThat(output.asserts()).singleElement().satisfies(condition -> {
                        assertThat(condition.verdict()).isEqualTo(Condition.Verdict.FAILS);
                        assertThat(condition.messageText()).isEqualTo("Too short.");
                    });
                });
    }
}

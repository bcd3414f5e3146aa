package io.skep.plans.provider.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.failure.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VersionConstraintTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''               | 0.0.1     | 1.0.0-rc1
            1.2              | 1.2.0     | 1.2.1
            = 1.0.0-rc1      | 1.0.0-rc1 | 1.0.0
            ~> 1             | 1.9.0     | 2.0.0
            ~>1.2            | 1.10.0    | 1.1.9
            ~> 1.2.3         | 1.2.10    | 1.3.0
            > 1, <= 2        | 2.0.0     | 1.0.0
            >= 1, < 2        | 1.0.0     | 2.0.0
            != 1.5.0         | 1.5.1     | 1.5.0
            >= 1.0.0-rc1     | 1.0.0     | 1.0.0-rc2
            """)
    void a_constraint_allows_what_terraform_allows(String text, String allowed, String refused) {
        assertThat(VersionConstraint.parse(text).allows(allowed)).isTrue();
        assertThat(VersionConstraint.parse(text).allows(refused)).isFalse();
    }

    @Test
    void constraints_print_in_the_normal_form_of_a_lock_file() {
        assertThat(VersionConstraint.allOf(List.of("<4, ~>3.5", "", "!=3.4,>= 3,=3.5", ">=3.0.0, ~> 3.5.0, ~> 3")))
                .hasToString(">= 3.0.0, ~> 3.0, != 3.4.0, 3.5.0, ~> 3.5.0, ~> 3.5, < 4.0.0");
    }

    @Test
    void invalid_constraints_and_sources_are_refused() {
        for (String text : List.of("latest", "1.x", "v1.0", ">= 1 < 2", "1,", "=> 1", "1.2.3.4")) {
            assertThatThrownBy(() -> VersionConstraint.parse(text))
                    .isInstanceOf(UserError.class)
                    .hasMessageContaining(text);
        }
        for (String text : List.of("", "a/", "../a/b", "a/../b", "a/b/c/d", "https://a/b", "a b")) {
            assertThatThrownBy(() -> ProviderSource.parse(text)).isInstanceOf(UserError.class);
        }
    }

    @Test
    void both_public_registries_name_the_same_provider() {
        assertThat(ProviderSource.parse("Registry.Terraform.io:443/HashiCorp/DNS"))
                .isEqualTo(ProviderSource.parse("dns"))
                .hasToString("hashicorp/dns");
        assertThat(ProviderSource.parse("example.com:8443/a/b")).hasToString("example.com:8443/a/b");
    }
}

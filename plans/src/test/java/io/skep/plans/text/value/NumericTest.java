package io.skep.plans.text.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.text.value.Value.Numeric;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NumericTest {

    @ParameterizedTest
    @CsvSource({
        "0,0",
        "0.00,0",
        "-0,0",
        "007,7",
        "100,100",
        "1e2,100",
        "-12.50,-12.5",
        "999999999999999999,999999999999999999",
        "1000000000000000000,1000000000000000000",
        "-9223372036854775808,-9223372036854775808",
        "1e18,1000000000000000000",
        "123456789012345678901234567890.10,123456789012345678901234567890.1",
        "1e-3,0.001"
    })
    void equal_numbers_are_equal_in_any_notation(String text, String plain) {
        Numeric parsed = Numeric.spelled(text);
        Numeric constructed = new Numeric(new BigDecimal(text));
        assertThat(parsed).isEqualTo(constructed).hasSameHashCodeAs(constructed).hasToString(plain);
        assertThat(parsed.plain()).isEqualTo(plain);
        assertThat(parsed.number()).isEqualByComparingTo(plain);
    }

    @ParameterizedTest
    @ValueSource(
            longs = {0, 1, -1, 999_999_999_999_999_999L, 1_000_000_000_000_000_000L, Long.MAX_VALUE, Long.MIN_VALUE})
    void a_long_equals_its_parsed_text(long number) {
        assertThat(Numeric.of(number))
                .isEqualTo(new Numeric(BigDecimal.valueOf(number)))
                .isEqualTo(Numeric.spelled(Long.toString(number)));
    }

    @Test
    void only_integers_of_up_to_18_digits_convert_to_long() {
        assertThat(Numeric.spelled("5.0").whole()).hasValue(5);
        assertThat(Numeric.spelled("-999999999999999999").whole()).hasValue(-999_999_999_999_999_999L);
        assertThat(Numeric.spelled("5.1").whole()).isEmpty();
        assertThat(Numeric.spelled("1000000000000000000").whole()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " 1", "1_000", "ten", "0x10"})
    void rejects_text_that_is_not_a_number(String text) {
        assertThatThrownBy(() -> Numeric.spelled(text)).isInstanceOf(NumberFormatException.class);
    }
}

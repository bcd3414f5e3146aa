package io.skep.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationFormatTest {
    @ParameterizedTest
    @CsvSource({"0,0s", "999,0s", "59999,59s", "60000,1m00s", "3599000,59m59s", "3720000,1h02m"})
    void formats_elapsed_time_in_whole_seconds(long millis, String expected) {
        assertThat(DurationFormat.elapsed(Duration.ofMillis(millis))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"0,0.0s", "149,0.1s", "9949,9.9s", "9960,10s", "61499,1m01s"})
    void formats_total_time_with_tenths_below_ten_seconds(long millis, String expected) {
        assertThat(DurationFormat.total(Duration.ofMillis(millis))).isEqualTo(expected);
    }
}

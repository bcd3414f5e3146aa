package io.skep.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PrometheusTextTest {

    @Test
    void groups_the_samples_of_a_metric_and_escapes_labels() {
        PrometheusText text = new PrometheusText("topology", "shop");
        text.gauge("skep_a", "A.", 1, "name", "a\"b\\c\nd\u001b");
        text.flag("skep_b", "B.", false);
        text.gauge("skep_a", "A.", -2, "name", "é");

        assertThat(text.render()).isEqualTo("""
                # HELP skep_a A.
                # TYPE skep_a gauge
                skep_a{topology="shop",name="a\\"b\\\\c\\nd\\\\u001b"} 1
                skep_a{topology="shop",name="é"} -2
                # HELP skep_b B.
                # TYPE skep_b gauge
                skep_b{topology="shop"} 0""");
    }
}

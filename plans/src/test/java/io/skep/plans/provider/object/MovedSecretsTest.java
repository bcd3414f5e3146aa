package io.skep.plans.provider.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.provider.protocol.ValueSchema;
import io.skep.plans.provider.protocol.ValueSchema.Shape;
import io.skep.plans.provider.protocol.ValueSchema.Trait;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MovedSecretsTest {
    @Test
    void a_secret_that_the_former_type_took_under_another_name_stays_hidden() {
        ValueSchema schema = ValueSchema.object(
                        Map.of("new", ValueSchema.of(Shape.STRING).with(Trait.OPTIONAL)))
                .with(Trait.NESTED);
        Entries stored =
                Entries.NONE.with("old", new Value.Masked("digest", new Value.Source("var.password", Entries.NONE)));
        Entries object = Entries.NONE.with("new", Values.text("hunter2"));

        assertThat(new ObjectView(schema, List.of(Entries.NONE, stored))
                        .of(object)
                        .get("new"))
                .isInstanceOf(Value.Masked.class);
        assertThat(new ObjectView(schema, List.of(Entries.NONE)).of(object)).isEqualTo(object);
    }
}

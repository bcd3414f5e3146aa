package io.skep.swarm.engineapi.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.engineapi.ApiVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that attributes an engine is too old to support are reported before the spec is sent. */
class ApiVersionCheckTest {

    private static final Type NAMES = new Type.ListOf(new Type.Text(), false);
    private static final Value NONE = Values.texts(List.of());
    private static final Schema SCHEMA = Schema.of(
                    Attribute.defaulted("add", NAMES, NONE, "").since("1.41"),
                    Attribute.defaulted("drop", NAMES, NONE, "").since("1.41"),
                    Attribute.optional("old", new Type.Bool(), ""))
            .withBlock(
                    "mount",
                    false,
                    true,
                    Schema.of(Attribute.optional("part", new Type.Text(), "").since("1.45")));

    private static final Entries SPEC = Entries.NONE
            .with("add", Values.texts(List.of("CAP_NET_ADMIN")))
            .with("drop", NONE)
            .with("old", Values.bool(true));

    @Test
    void reports_unsupported_attributes_unless_they_have_their_default_value() {
        assertThat(ApiVersionCheck.findUnsupported(ApiVersion.parse("1.40"), SCHEMA, SPEC))
                .containsExactly("add requires Engine API 1.41, but this engine supports only 1.40");
        assertThat(ApiVersionCheck.findUnsupported(ApiVersion.parse("1.41"), SCHEMA, SPEC))
                .isEmpty();
    }

    @Test
    void checks_attributes_in_repeated_blocks() {
        Value mounts = new Value.Items(List.of(Entries.NONE, Entries.NONE.with("part", Values.text("a"))));

        assertThat(ApiVersionCheck.findUnsupported(ApiVersion.parse("1.44"), SCHEMA, SPEC.with("mount", mounts)))
                .containsExactly("mount.part requires Engine API 1.45, but this engine supports only 1.44");
    }
}

package io.skep.plans.core.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.StateOnlyStep;
import io.skep.plans.core.model.Step;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Bool;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Origin;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Value.Unique;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class StoredJsonTest {
    private static final Source SOURCE = new Source("var.password", Entries.of(Map.of("each", new Text("a"))));
    private final StoredJson json = new StoredJson(new SecretDigest("lineage"), new ResourceTypes(List.of()));

    @Test
    void two_states_store_the_same_secret_with_different_digests() {
        StoredJson other = new StoredJson(new SecretDigest("another"), new ResourceTypes(List.of()));
        Secret secret = new Secret(new Text("hush"), SOURCE);
        assertThat(json.toJson(secret)).contains(new SecretDigest("lineage").of(secret.inner()));
        assertThat(other.toJson(secret)).contains(new SecretDigest("another").of(secret.inner()));
        assertThat(other.toTree(secret)).isEqualTo(other.parse(other.toJson(secret)));
    }

    static List<Value> values() {
        return List.of(
                new Text("a \"quoted\"\nline \u00e9\ud83d\udc1d"),
                number("0"),
                number("-12.50"),
                number("9007199254740993"),
                number("123456789012345678901234567890.000000000000000000001"),
                number("1E+1000000"),
                number("1E-300"),
                new Bool(true),
                Value.NOTHING,
                new Items(List.of(number("1"), Value.NOTHING, new Items(List.of()))),
                new Unique(new TreeSet<>(List.of("b", "a"))),
                Entries.NONE,
                Entries.of(Map.of("$set", new Text("x"), "$", number("1"), "$$later", Value.NOTHING, "", new Text(""))),
                Entries.of(Map.of("$set", new Items(List.of()))),
                new Later(SOURCE, new TreeSet<>(List.of(new Origin("host.a[\"b.c\"]", "address")))),
                new Masked("abcd", SOURCE));
    }

    private static Numeric number(String digits) {
        return new Numeric(new BigDecimal(digits));
    }

    @ParameterizedTest
    @MethodSource("values")
    void a_value_round_trips(Value value) {
        assertThat(json.read(json.parse(json.toJson(value)), Value.class)).isEqualTo(value);
        Entries holder = Entries.of(Map.of("inner", new Items(List.of(value))));
        assertThat(json.read(json.parse(json.toPrettyJson(holder)), Value.class))
                .isEqualTo(holder);
        assertThat(json.toJson(json.read(json.parse(json.toJson(value)), Value.class)))
                .isEqualTo(json.toJson(value));
    }

    @Test
    void writes_ordinary_numbers_in_plain_notation() {
        assertThat(json.toJson(number("1000"))).isEqualTo("1000");
        assertThat(json.toJson(number("0.10"))).isEqualTo("0.1");
        assertThat(json.toJson(number("1E+1000000"))).isEqualTo("1E+1000000");
    }

    @Test
    void a_secret_is_written_as_its_digest_only() {
        Secret secret = new Secret(new Text("CANARY-4711"), SOURCE);

        String text = json.toJson(Entries.of(Map.of("password", secret)));

        assertThat(text).doesNotContain("CANARY").contains("digest", "var.password");
        Value restored = json.read(json.parse(text), Entries.class).get("password");
        assertThat(restored).isEqualTo(new Masked(new SecretDigest("lineage").of(new Text("CANARY-4711")), SOURCE));
        assertThat(json.toJson(Entries.of(Map.of("password", restored)))).isEqualTo(text);
    }

    @Test
    void digests_of_two_lineages_differ() {
        Text content = new Text("CANARY-4711");

        assertThat(new SecretDigest("one").of(content))
                .matches("[0-9a-f]{64}")
                .isEqualTo(new SecretDigest("one").of(content))
                .isNotEqualTo(new SecretDigest("two").of(content));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"$unknown\": 1}",
                "{\"$set\": [1]}",
                "{\"$set\": [\"a\", \"a\"]}",
                "{\"$set\": \"a\"}",
                "{\"$set\": [], \"x\": 1}",
                "{\"$later\": {\"expression\": \"x\", \"captured\": {}}}",
                "{\"$later\": {\"expression\": \"x\", \"captured\": {}, \"origins\": [[\"a\"]]}}",
                "{\"$secret\": {\"digest\": \"x\", \"expression\": \"y\", \"captured\": {}, \"content\": \"z\"}}",
                "{\"$secret\": {\"digest\": 1, \"expression\": \"y\", \"captured\": {}}}"
            })
    void rejects_a_malformed_value(String text) {
        assertThatThrownBy(() -> json.read(json.parse(text), Value.class)).isInstanceOf(JacksonException.class);
    }

    @Test
    void rejects_a_value_that_is_nested_too_deeply() {
        String deep = "[".repeat(501) + "]".repeat(501);

        assertThatThrownBy(() -> json.read(json.parse(deep), Value.class))
                .isInstanceOf(JacksonException.class)
                .hasMessageContaining("nesting depth");
    }

    @Test
    void reads_the_deepest_value_that_can_be_written() {
        String deep = "[".repeat(500) + "]".repeat(500);

        assertThat(json.read(json.parse(deep), Value.class)).isInstanceOf(Value.Items.class);
    }

    @Test
    void rejects_a_number_with_an_out_of_range_exponent() {
        assertThatThrownBy(() -> json.parse("{\"a\": 1E99999999900000000}")).isInstanceOf(JacksonException.class);
    }

    @Test
    void rejects_a_duplicate_key() {
        assertThatThrownBy(() -> json.parse("{\"a\": 1, \"a\": 2}")).isInstanceOf(JacksonException.class);
    }

    @Test
    void a_change_is_stored_under_its_type_name() {
        Address address = Address.ofKey("host", "web", "a");
        Change change = new Change.Update(
                address,
                Entries.NONE,
                Entries.NONE,
                List.of(new Difference("labels[\"x\"]", Value.NOTHING, new Text("1"), false)));

        assertThat(json.toJson(new Change.NoOp(address)))
                .isEqualTo("{\"no-op\":{\"address\":\"host.web[\\\"a\\\"]\"}}");
        assertThat(json.read(json.toTree(change), Change.class)).isEqualTo(change);
    }

    @Test
    void reads_a_step_by_its_type_name_and_rejects_an_unknown_one() {
        Step step = new StateOnlyStep(Address.of("host", "a"), true);

        assertThat(json.toJson(step)).isEqualTo("{\"take-note\":{\"address\":\"host.a\",\"forgotten\":true}}");
        assertThat(json.read(json.toTree(step), Step.class)).isEqualTo(step);
        assertThatThrownBy(() -> json.read(json.parse("{\"fly\":{}}"), Step.class))
                .isInstanceOf(JacksonException.class);
        assertThatThrownBy(() -> json.read(json.parse("{\"take-note\":{\"address\":\"host.a\"}}"), Step.class))
                .isInstanceOf(JacksonException.class)
                .hasMessageContaining("forgotten");
    }

    @Test
    void a_secret_matches_only_its_own_stored_digest() {
        SecretDigest digests = new SecretDigest("lineage");
        Value stored = new Items(List.of(new Masked(digests.of(new Text("CANARY-4711")), SOURCE)));

        assertThat(digests.isSameWhenStored(stored, new Items(List.of(new Secret(new Text("CANARY-4711"), SOURCE)))))
                .isTrue();
        assertThat(digests.isSameWhenStored(stored, stored)).isTrue();
        assertThat(digests.isSameWhenStored(stored, new Items(List.of(new Secret(new Text("CANARY-4712"), SOURCE)))))
                .isFalse();
        assertThat(digests.isSameWhenStored(stored, new Items(List.of(new Text("CANARY-4711")))))
                .isFalse();
        assertThat(digests.isSameWhenStored(number("1.0"), number("1"))).isTrue();
    }
}

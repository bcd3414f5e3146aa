package io.skep.plans.provider.object;

import static io.skep.plans.provider.object.SampleSchema.MACHINE;
import static io.skep.plans.provider.object.SampleSchema.entries;
import static io.skep.plans.provider.object.SampleSchema.machine;
import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Deciding;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObjectViewTest {
    private static final Value OBJECT = machine("id = 'i', name = 'n', zone = 'z', tags = {a = '1'}");

    private static ObjectView view(String... specs) {
        return new ObjectView(
                MACHINE, Stream.of(specs).map(SampleSchema::entries).toList());
    }

    private static List<String> hidden(Entries shown) {
        return shown.entries().keySet().stream()
                .filter(name -> OpaqueValues.containsSecret(shown.get(name)))
                .toList();
    }

    @Test
    void hides_what_the_schema_marks_at_any_depth() {
        Value object = machine("id = 'i', password = 'p', disk = [{name = 'a', key = 'k'}]");
        Entries shown = view("").shown(object);

        assertThat(hidden(shown)).containsExactly("disk", "password");
        assertThat(OpaqueValues.texts(shown)).containsExactly("a", "i");
        assertThat(StoredSecret.content(shown.get("password"))).isEqualTo(Values.text("p"));
        assertThat(view("").needsEncryption(object)).isTrue();
    }

    @Test
    void a_secret_argument_hides_itself_and_all_that_is_computed() {
        assertThat(hidden(view("name = secret").shown(OBJECT))).containsExactly("id", "name", "zone");
        assertThat(hidden(view("name = secret, zone = 'z'").shown(OBJECT))).containsExactly("id", "name");
        assertThat(hidden(view("name = 'n'", "name = secret").shown(OBJECT))).contains("name");
        assertThat(view("name = secret").needsEncryption(OBJECT)).isTrue();
    }

    @Test
    void a_write_only_secret_hides_nothing_and_needs_no_encryption() {
        assertThat(hidden(view("token = secret").shown(OBJECT))).isEmpty();
        assertThat(view("token = secret").needsEncryption(OBJECT)).isFalse();
    }

    @Test
    void marks_literals_of_sensitive_attributes() {
        Value marked = ObjectView.markSensitive(
                MACHINE, entries("name = 'n', password = 'p', token = 't', disk = {key = 'k'}"));

        assertThat(hidden((Entries) marked)).containsExactly("disk", "password", "token");
    }

    @Test
    void expressions_get_sets_in_order_dynamic_values_without_their_type_and_null_for_the_rest() {
        Entries values =
                view("").of(machine("names = ['b', 'a'], ports = [443, 80], extra = {type = 'number', value = 1}"));

        assertThat(values.entries())
                .containsAllEntriesOf(entries("names = toset(['a', 'b']), ports = [80, 443], extra = 1, name = null")
                        .entries());
    }

    @Test
    void a_set_with_an_unknown_member_is_shown_in_part_but_unknown_to_expressions() {
        Value planned = machine("names = ['a', unknown], tags = {a = '1', b = unknown}");

        assertThat(OpaqueValues.texts(view("").shown(planned).get("names"))).containsExactly("a");
        assertThat(view("").forExpressions(planned).entries())
                .containsAllEntriesOf(entries("names = unknown, tags = {a = '1', b = unknown}")
                        .entries());
    }

    @Test
    void differences_name_the_deepest_path_and_what_forces_replacement() {
        Entries before = view("").of(machine("tags = {'a.b' = '1', c = '1'}, disk = [{name = 'a'}], password = 'p'"));
        Entries after = view("").of(machine("tags = {'a.b' = '2', c = '2'}, disk = [{name = 'b'}], password = 'q'"));

        assertThat(ObjectView.differences(before, after, List.of("disk", "tags[\"c\"]")))
                .map(difference -> difference.path() + (difference.forcesReplacement() ? "!" : ""))
                .containsExactly("disk[0].name!", "password", "tags[\"a.b\"]", "tags.c!");
    }

    @Test
    void a_stored_object_comes_back_and_its_digest_ignores_what_only_the_provider_sets() {
        Function<String, ProviderObject> object = attributes -> new ProviderObject(
                Address.parse("provider.fake"),
                "fake 1.0.0",
                2,
                machine(attributes),
                "cHJpdmF0ZQ==",
                Values.textEntries(Map.of("key", "i")),
                true,
                Optional.empty());
        Function<String, String> digest = object.andThen(
                stored -> ((Masked) stored.toOutputs(view(""), Entries.NONE).get(Deciding.OBJECT)).digest());

        assertThat(ProviderObject.in(object.apply("id = 'i'").toOutputs(view(""), Entries.NONE)))
                .contains(object.apply("id = 'i'"));
        assertThat(digest.apply("boot = {id = '1'}"))
                .isEqualTo(digest.apply("boot = {id = '2'}"))
                .isNotEqualTo(digest.apply("boot = {name = '1'}"));
    }
}

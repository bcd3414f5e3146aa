package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.tngtech.archunit.core.domain.JavaClass;
import io.skep.cli.components.Components;
import io.skep.guards.ProductionClasses;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.keys.KeyBundle;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.LockRecord;
import io.skep.plans.core.state.RunRecord;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.JournalCodec;
import io.skep.plans.effect.Effect;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The names in state, plan, journal, lock and key files do not change when a Java name does. */
class StoredNamesTest {
    private static final Path RECORDED = Path.of("src/test/resources/stored-names.txt");

    @Test
    void every_step_change_and_journal_entry_has_a_stored_name() {
        List<Class<?>> stored = new ArrayList<>();
        for (JavaClass type : ProductionClasses.ALL) {
            boolean needsStoredName = Stream.of(Step.class, Effect.class, Change.class, JournalEntry.class)
                    .anyMatch(type::isAssignableTo);
            if (needsStoredName && !type.isInterface()) {
                stored.add(type.reflect());
            }
        }

        assertThat(namedTypes().values()).containsExactlyInAnyOrderElementsOf(stored);
    }

    /** Order matters too: plan checksums and the IDs of detached commands are computed from the serialized text. */
    @Test
    void stored_names_and_their_order_are_as_recorded() throws IOException, NoSuchFieldException {
        SortedMap<String, Class<?>> roots = namedTypes();
        roots.put("<state>", State.class);
        roots.put("<plan>", Plan.class);
        roots.put("<journal>", JournalCodec.Line.class);
        roots.put("<lock>", LockRecord.class);
        roots.put("<run>", RunRecord.class);
        roots.put("<keys>", KeyBundle.class);
        List<String> lines = new ArrayList<>();
        for (Map.Entry<String, Class<?>> root : roots.entrySet()) {
            describe(root.getKey(), root.getValue(), lines);
        }

        assertThat(lines)
                .as(
                        "Add a line to %s for a new type. Keep the old name of a renamed member with @JsonProperty.",
                        RECORDED)
                .containsExactlyElementsOf(Files.readAllLines(RECORDED));
    }

    private static SortedMap<String, Class<?>> namedTypes() {
        SortedMap<String, Class<?>> types = new TreeMap<>(StoredJson.BUILT_IN_TYPES);
        types.putAll(Effect.STORED_NAMES);
        types.putAll(Components.real().types().stepClasses());
        return types;
    }

    /**
     * Adds one line for each record and enum that is reachable from {@code type}, labeled with its path in the file.
     */
    private static void describe(String path, Type type, List<String> lines) throws NoSuchFieldException {
        if (type instanceof ParameterizedType container) {
            for (Type argument : container.getActualTypeArguments()) {
                describe(path, argument, lines);
            }
        } else if (type instanceof Class<?> plain && plain.isEnum()) {
            List<String> constants = new ArrayList<>();
            for (Object constant : plain.getEnumConstants()) {
                constants.add(storedName(plain.getField(((Enum<?>) constant).name()), constant.toString()));
            }
            lines.add(path + " = " + String.join(" | ", constants));
        } else if (type instanceof Class<?> plain && plain.isRecord() && !hasOwnSerializer(plain)) {
            List<String> names = new ArrayList<>();
            List<String> nested = new ArrayList<>();
            for (RecordComponent component : plain.getRecordComponents()) {
                if (plain.getDeclaredField(component.getName()).isAnnotationPresent(JsonIgnore.class)) {
                    continue;
                }
                String name = storedName(plain.getDeclaredField(component.getName()), component.getName());
                names.add(name);
                describe(path + "." + name, component.getGenericType(), nested);
            }
            lines.add(path + ": " + String.join(" ", names));
            lines.addAll(nested);
        }
    }

    private static boolean hasOwnSerializer(Class<?> type) {
        return type == Address.class || Value.class.isAssignableFrom(type);
    }

    private static String storedName(Field field, String defaultName) {
        JsonProperty annotation = field.getAnnotation(JsonProperty.class);
        return annotation == null ? defaultName : annotation.value();
    }
}

package io.skep.drivers.google;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.skep.plans.text.eval.function.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.util.TreeMap;

/** The settings of a host as JSON in its own metadata, so that a lost record can be made good. Nothing that is or may be secret is in it. */
final class SettingsJson {

    private SettingsJson() {}

    static String of(Entries settings) {
        TreeMap<String, Value> told = new TreeMap<>(settings.entries());
        told.remove("metadata");
        return json(new Entries(told)).toString();
    }

    static Entries read(String json) {
        return !json.isEmpty() && JsonDecoder.value(json) instanceof Entries settings ? settings : Entries.NONE;
    }

    private static JsonElement json(Value value) {
        return switch (value) {
            case Value.Text(String text) -> new JsonPrimitive(text);
            case Value.Numeric number -> new JsonPrimitive(number.number());
            case Value.Bool(boolean truth) -> new JsonPrimitive(truth);
            case Value.Items(var items) -> {
                JsonArray array = new JsonArray();
                items.forEach(item -> array.add(json(item)));
                yield array;
            }
            case Value.Unique(var members) -> {
                JsonArray array = new JsonArray();
                members.forEach(array::add);
                yield array;
            }
            case Entries(var entries) -> {
                JsonObject object = new JsonObject();
                entries.forEach((key, inner) -> {
                    JsonElement element = json(inner);
                    if (!element.isJsonNull()) {
                        object.add(key, element);
                    }
                });
                yield object;
            }
            case Value.Nothing _, Value.Later _, Value.Secret _, Value.Masked _ -> JsonNull.INSTANCE;
        };
    }
}

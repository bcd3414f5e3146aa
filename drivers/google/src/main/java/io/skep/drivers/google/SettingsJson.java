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

/**
 * Converts a host's settings to and from the JSON stored in its instance metadata, from which a lost state can be
 * recovered. Values that are or may be secret are omitted.
 */
final class SettingsJson {

    private SettingsJson() {}

    static String encode(Entries settings) {
        TreeMap<String, Value> storable = new TreeMap<>(settings.entries());
        storable.remove("metadata");
        storable.remove("user_data");
        return toJson(new Entries(storable)).toString();
    }

    static Entries decode(String json) {
        return !json.isEmpty() && JsonDecoder.decode(json) instanceof Entries settings ? settings : Entries.NONE;
    }

    private static JsonElement toJson(Value value) {
        return switch (value) {
            case Value.Text(String text) -> new JsonPrimitive(text);
            case Value.Numeric number -> new JsonPrimitive(number.number());
            case Value.Bool(boolean bool) -> new JsonPrimitive(bool);
            case Value.Items(var items) -> {
                JsonArray array = new JsonArray();
                items.forEach(item -> array.add(toJson(item)));
                yield array;
            }
            case Value.Unique(var members) -> {
                JsonArray array = new JsonArray();
                members.forEach(array::add);
                yield array;
            }
            case Entries(var entries) -> {
                JsonObject object = new JsonObject();
                entries.forEach((key, entryValue) -> {
                    JsonElement element = toJson(entryValue);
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

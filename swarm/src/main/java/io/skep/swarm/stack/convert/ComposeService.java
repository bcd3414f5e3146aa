package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeMerger;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A Compose service that is being converted to a {@code service} block.
 *
 * @param name the service's key in the file
 * @param service the service's definition in the file
 * @param draft the {@code service} block being built
 * @param stack the stack that the service belongs to
 */
record ComposeService(String name, Mapping service, BlockDraft draft, StackModel stack) {

    /** Copies a scalar key of a mapping to an attribute of a block. Does nothing if the key is absent. */
    static void scalar(Mapping from, String key, String path, BlockDraft into, String attribute) {
        from.text(key).ifPresent(text -> into.put(attribute, Values.text(text), path, from.place(key)));
    }

    /** Copies scalar keys of a mapping to the attributes with the same names. */
    static void scalars(Mapping from, BlockDraft into, String... keys) {
        for (String key : keys) {
            scalar(from, key, key, into, key);
        }
    }

    /** Copies a scalar key of the service to an attribute. */
    void scalar(String key, String attribute) {
        scalar(service, key, key, draft, attribute);
    }

    /** Copies a key of the service that holds a string or a list of strings to a list attribute. */
    void texts(String key, String attribute) {
        service.get(key).ifPresent(value -> draft.put(attribute, Values.texts(YamlNode.texts(value)), key, place(key)));
    }

    /** Copies a key of the service that holds name-value pairs to a map attribute. */
    void dictionary(String key, String attribute) {
        service.get(key).ifPresent(value -> draft.put(attribute, dictionary(value), key, place(key)));
    }

    /** Returns the source location of a key of the service. */
    SourceRange place(String key) {
        return service.place(key);
    }

    /** Returns the key's path for messages, such as {@code services.web.ports}. */
    String path(String key) {
        return "services." + name + "." + key;
    }

    /** Reports a key that is ignored because a swarm does not support it. */
    void leftOut(String key, String why, SourceRange place) {
        stack.leftOut().tell(path(key), why, place);
    }

    /** Reports an invalid key as an error. */
    void wrong(String key, String why, SourceRange place) {
        stack.leftOut().problems().error("Invalid Compose file", "\"" + path(key) + "\": " + why, place);
    }

    /** Warns about a key that is applied, but probably not as intended. */
    void warn(String summary, String key, String why, SourceRange place) {
        stack.leftOut().problems().add(Diagnostic.warning(summary, "\"" + path(key) + "\": " + why, place));
    }

    

    /** Converts name-value pairs to a map value. A name without a value maps to an empty string. */
    static Entries dictionary(YamlNode value) {
        return Values.textEntries(textMap(value));
    }

    /** Converts name-value pairs to a sorted map. A name without a value maps to an empty string. */
    static Map<String, String> textMap(YamlNode value) {
        TreeMap<String, String> entries = new TreeMap<>();
        if (ComposeMerger.dictionary(value) instanceof Mapping mapping) {
            mapping.entries()
                    .forEach((key, entry) ->
                            entries.put(key, YamlNode.text(entry.value()).orElse("")));
        }
        return entries;
    }

    /** Wraps a map as a value. */
    static Value entries(Map<String, Value> entries) {
        return Entries.of(entries);
    }

    /** Returns the value of a key if it is a mapping. */
    static Optional<Mapping> inner(Mapping from, String key) {
        return from.get(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
    }
}

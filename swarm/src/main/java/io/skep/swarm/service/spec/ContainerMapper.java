package io.skep.swarm.service.spec;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.document.DocumentWriter;
import io.skep.swarm.document.ObservedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the parts of {@code TaskTemplate.ContainerSpec} that are not simple fields in {@link
 * ContainerFields}. Stateless.
 */
final class ContainerMapper {

    private ContainerMapper() {}

    static void write(ObjectNode container, Entries spec) {
        Values.textOf(spec, "image").ifPresent(image -> {
            // Keep the current value if it is the desired image plus a digest that the engine added.
            if (!withoutDigest(container.path("Image").asString(""), image).equals(image)) {
                container.put("Image", image);
            }
        });
        if (spec.entries().containsKey("env")) {
            List<String> lines = new ArrayList<>();
            Values.textMapOf(spec, "env").forEach((name, text) -> lines.add(name + "=" + text));
            DocumentWriter.putList(container, "Env", lines);
        }
        MountMapper.write(container, spec);
        HealthcheckMapper.write(container, spec);
    }

    static void read(JsonNode container, Entries reference, ObservedValues values) {
        String image = container.path("Image").asString("");
        values.put(
                        "image",
                        Values.text(withoutDigest(
                                image, Values.textOf(reference, "image").orElse(""))))
                .put("env", readEnv(container.path("Env"), reference));
        MountMapper.read(container, reference, values);
        HealthcheckMapper.read(container, reference, values);
    }

    /**
     * Reads the environment variables. A variable that is a secret in the spec is marked as a secret, so that it is
     * never printed.
     */
    private static Value readEnv(JsonNode lines, Entries reference) {
        Entries desired = Values.entriesOf(reference, "env");
        TreeMap<String, Value> env = new TreeMap<>();
        for (String line : ObservedValues.texts(lines)) {
            int separator = line.indexOf('=');
            String name = separator < 0 ? line : line.substring(0, separator);
            Value text = Values.text(separator < 0 ? "" : line.substring(separator + 1));
            env.put(
                    name,
                    switch (desired.get(name)) {
                        case Value.Secret secret -> new Value.Secret(text, secret.source());
                        case Value.Masked masked -> new Value.Secret(text, masked.source());
                        case Value.Text _, Value.Numeric _, Value.Bool _, Value.Nothing _, Value.Items _ -> text;
                        case Value.Unique _, Entries _, Value.Later _ -> text;
                    });
        }
        return new Entries(env);
    }

    private static String withoutDigest(String image, String reference) {
        int at = image.indexOf('@');
        return at < 0 || reference.contains("@") ? image : image.substring(0, at);
    }
}

package io.skep.swarm.engineapi.document;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.ApiVersion;
import io.skep.swarm.engineapi.EngineReader;
import java.util.ArrayList;
import java.util.List;

/**
 * Rejects a spec that uses attributes an engine is too old to support, because the engine would silently ignore them.
 * Here, {@link Attribute#since} is an Engine API version.
 */
public final class ApiVersionCheck {

    private ApiVersionCheck() {}

    /**
     * Checks a spec before it is sent to the engine.
     *
     * @throws UserError if the spec uses an attribute that the engine does not support
     */
    public static void check(EngineReader engine, Address address, Schema schema, Entries spec)
            throws RemoteException, InterruptedException {
        List<String> unsupported = findUnsupported(engine.version(), schema, spec);
        if (!unsupported.isEmpty()) {
            throw new UserError(address + ": " + String.join("; ", unsupported) + " (" + engine.host()
                    + "). Set a newer engine version, or remove the attribute");
        }
    }

    /** Returns one message for each attribute in the spec that the given API version does not support. */
    static List<String> findUnsupported(ApiVersion version, Schema schema, Entries spec) {
        List<String> unsupported = new ArrayList<>();
        collect(version, schema, spec, "", unsupported);
        return unsupported;
    }

    private static void collect(
            ApiVersion version, Schema schema, Entries spec, String path, List<String> unsupported) {
        for (Attribute attribute : schema.attributes()) {
            Value value = spec.get(attribute.name());
            boolean isSet = !(value instanceof Value.Nothing) && !value.equals(attribute.defaultValue());
            attribute
                    .since()
                    .filter(since -> isSet && ApiVersion.parse(since).compareTo(version) > 0)
                    .ifPresent(since -> unsupported.add(path + attribute.name() + " requires Engine API " + since
                            + ", but this engine supports only " + version));
        }
        for (Nested block : schema.blocks()) {
            String nestedPath = path + block.name() + ".";
            if (spec.get(block.name()) instanceof Entries nested) {
                collect(version, block.schema(), nested, nestedPath, unsupported);
            } else if (spec.get(block.name()) instanceof Value.Items items) {
                for (Value item : items.items()) {
                    if (item instanceof Entries nested) {
                        collect(version, block.schema(), nested, nestedPath, unsupported);
                    }
                }
            }
        }
    }
}

package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.ClearSecrets;
import io.skep.plans.core.model.trigger.Trigger;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.FutureSecrets;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.warning.TopologyWarnings;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Creates a block's resources, and makes sure that no sensitive value silently loses its mark on
 * the way.
 *
 * <p>Normally each secret in the block arrives, still marked, in the spec of one of its resources.
 * A secret is revealed instead if the block type drops the mark, if the attribute is a reference to
 * a resource, or if the state needs the value in clear, as it does an output. In those cases:
 *
 * <ul>
 * <li>the block type is given the plain value;
 * <li>the user gets a warning;
 * <li>the resources list the value in {@link ClearSecrets}, so that no command prints it.
 * </ul>
 */
public final class SensitiveAttributes {
    private static final Trigger FIRST_STORED = (change, stored) -> stored.isEmpty()
            && !change.valuesAfter().map(ClearSecrets::in).orElse(List.of()).isEmpty();

    private final BlockType type;
    private final EvaluatedBlock block;

    /**
     * The secrets that were found in the resources' specs. They are compared by identity, because
     * two attributes may hold equal secrets of which only one arrives.
     */
    private final Set<Value> arrived = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Set<String> revealedPaths = new TreeSet<>();
    private final Set<String> revealedTexts = new TreeSet<>();

    private SensitiveAttributes(BlockType type, EvaluatedBlock block) {
        this.type = type;
        this.block = block;
    }

    /** Returns the resources of a block, and reports the attributes whose sensitive values they hold in clear. */
    public static List<Resource> resources(BlockType type, EvaluatedBlock block) {
        return type.isFromProvider() || !OpaqueValues.containsSecret(block.body())
                ? type.resources(block)
                : new SensitiveAttributes(type, block).resources();
    }

    /**
     * Creates the resources once, to see which secrets arrive in them. If some do not, reveals
     * those secrets and creates the resources again.
     */
    private List<Resource> resources() {
        Entries body = revealStored("", type.schema(), block.body());
        Diagnostics diagnostics = new Diagnostics();
        List<Resource> resources = produce(body, diagnostics);
        if (!resources.isEmpty() && !diagnostics.hasErrors()) {
            resources.forEach(resource -> collect(resource.spec()));
            Entries attributes = Parts.mapEntries(
                    body, (name, value) -> type.consumesSensitive(name) ? value : revealDropped(name, value));
            if (!attributes.equals(body)) {
                diagnostics = new Diagnostics();
                resources = produce(attributes, diagnostics);
            }
        }
        diagnostics.forEach(block.diagnostics()::add);
        revealedPaths.forEach(path -> warn(block, path));
        return resources.stream()
                .map(resource -> ClearSecrets.mark(resource, revealedTexts))
                .toList();
    }

    private List<Resource> produce(Entries body, Diagnostics diagnostics) {
        List<Resource> resources = type.resources(block.withBody(body).withDiagnostics(diagnostics));
        // Secrets are restored only if there is a single resource. With several, the block type may
        // also have copied the plain value elsewhere, and restoring one copy would suppress the
        // warning about the other.
        return resources.size() == 1
                ? List.of(resources.getFirst().withSpec((Entries)
                        restore(resources.getFirst().spec(), body)))
                : resources;
    }

    /** Warns that the state holds an attribute's sensitive value in clear. */
    public static void warn(EvaluatedBlock block, String path) {
        block.diagnostics()
                .add(TopologyWarnings.SENSITIVE_VALUE_IN_CLEAR
                        .about(
                                block.address(),
                                "\"" + path
                                        + "\" is sensitive, but skep needs its value later, so the state and saved plans hold it.")
                        .at(block.rangeOf(path))
                        .with(FIRST_STORED)
                        .withHint("Encrypt the state. If the value is no secret, wrap it in nonsensitive(...)."));
    }

    /** Reports an error if a value is sensitive, for an attribute that cannot be hidden. */
    public static void reject(EvaluatedBlock block, String path, Value value) {
        if (FutureSecrets.usesSecret(value)) {
            block.diagnostics().add(AttributeConversion.sensitiveNotAllowed(path, block.rangeOf(path)));
        }
    }

    /**
     * Reveals the attributes that refer to resources, and those that the block type stores in
     * clear.
     */
    private Entries revealStored(String prefix, Schema schema, Entries body) {
        return Parts.mapEntries(body, (name, value) -> {
            String path = prefix + name;
            Optional<Nested> nested = schema.block(name);
            if (nested.isPresent()) {
                return revealNested(path, nested.get(), value);
            }
            Type given = schema.attribute(name).map(Attribute::type).orElse(new Type.Anything());
            boolean isReference =
                    (given instanceof Type.ListOf list ? list.element() : given) instanceof Type.Reference;
            // A resource's name, or one of a field's fixed choices, is not hidden from output. Such
            // words appear in public places, where masking them would show which one is the secret.
            return isReference || type.storesInClear(path)
                    ? reveal(path, value, !isReference && !(given instanceof Type.OneOf))
                    : value;
        });
    }

    private Value revealNested(String path, Nested nested, Value value) {
        if (!(value instanceof Entries body)) {
            return OpaqueValues.mapElements(value, item -> revealNested(path, nested, item));
        } else if (nested.labelled().isEmpty()) {
            return revealStored(path + ".", nested.schema(), body);
        }
        return Parts.mapEntries(
                body,
                (label, inner) -> inner instanceof Entries entries
                        ? revealStored(
                                path + "." + label + ".",
                                nested.labelled().schema(label).orElse(Schema.EMPTY),
                                entries)
                        : inner);
    }

    /**
     * Reveals the secrets in a value that did not arrive in any resource, or that become an output.
     */
    private Value revealDropped(String path, Value value) {
        if (value instanceof Secret) {
            return arrived.contains(value) && !type.outputs().contains(path)
                    ? value
                    : reveal(path, value, /* hides= */ true);
        } else if (value instanceof Entries entries) {
            return Parts.mapEntries(entries, (name, inner) -> revealDropped(path + "." + name, inner));
        } else if (value instanceof Items(var items)) {
            return Parts.mapItems(items, (index, item) -> revealDropped(path + "[" + index + "]", item));
        }
        return value;
    }

    /**
     * Returns the plain value, and records its path for a warning if it held a secret.
     *
     * @param hides whether commands must still hide the secret's text in their output
     */
    private Value reveal(String path, Value value, boolean hides) {
        OpaqueValues.leaves(value).forEach(leaf -> {
            if (leaf instanceof Secret secret && !(secret.inner() instanceof Value.Nothing)) {
                revealedPaths.add(path);
                OpaqueValues.hiddenTexts(secret).filter(_ -> hides).forEach(revealedTexts::add);
            }
        });
        return OpaqueValues.reveal(value);
    }

    /** Puts back the secrets that a block type copied unchanged to the same place in a spec. */
    private static Value restore(Value produced, Value given) {
        if (given instanceof Secret secret) {
            return secret.inner().equals(produced) ? secret : produced;
        }
        if (!(produced instanceof Entries entries && given instanceof Entries attributes)) {
            return produced;
        }
        return Parts.mapEntries(entries, (name, value) -> restore(value, attributes.get(name)));
    }

    /**
     * Adds the secrets in a value to {@link #arrived}, along with the secrets that they were
     * computed from.
     */
    private void collect(Value value) {
        OpaqueValues.leaves(value).forEach(leaf -> {
            if (leaf instanceof Secret secret && arrived.add(secret)) {
                collect(secret.source().captured());
            }
        });
    }
}

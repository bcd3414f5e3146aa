package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Outline;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.plans.topology.Beside;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A type of top-level block in a topology, such as {@code host} or {@code network}. Each component registers its own
 * block types. Apart from the language's built-in blocks, the topology reader accepts only registered types.
 */
public interface BlockType {

    /** Returns the schemas of block types, by their keywords. */
    static SortedMap<String, Schema> schemas(Collection<BlockType> types) {
        SortedMap<String, Schema> schemas = new TreeMap<>();
        types.forEach(type -> schemas.put(type.name(), type.schema()));
        return schemas;
    }

    /** Returns the keyword that starts a block of this type, such as {@code host}. */
    String name();

    /** Returns whether a block of this type takes a label, which is its name. */
    boolean hasLabel();

    /** Returns the attributes and nested blocks that a block of this type may contain. */
    Schema schema();

    /**
     * Returns the kind of resource that a reference such as {@code host.web} refers to. Some blocks declare no resource
     * and exist only to be referenced, such as the engine profile {@code engine "small"}; for those, returns the
     * block's keyword.
     */
    default String kind() {
        return name();
    }

    /** Returns the kinds of all resources that a block of this type declares. They are moved and removed together. */
    default Set<String> kinds() {
        return Set.of(kind());
    }

    /**
     * Returns the address of the block instance that declares a resource, or empty if blocks of
     * this type do not declare that kind of resource. For example, {@code engine.web["a"]} belongs
     * to {@code host.web["a"]}. The resource may be in the state only, and no longer in the
     * topology.
     *
     * @param block the candidate block. Only a type whose resources do not carry the block's label
     *     needs it.
     */
    default Optional<Address> instanceOf(DeclaredBlock block, Address resource, Entries spec) {
        return kinds().contains(resource.kind())
                ? Optional.of(hasLabel() ? resource.as(kind()) : block.address())
                : Optional.empty();
    }

    /**
     * Returns whether a resource is its block's main one, which {@code prevent_destroy} is meant to
     * protect. The block's other resources only support the main one.
     */
    default boolean isMain(Address resource) {
        return resource.is(kind());
    }

    /**
     * Translates the path of a block attribute, as written in {@code ignore_changes}, to the corresponding paths in the
     * specs of the block's resources of the given kind. An empty path in the result means the whole spec.
     *
     * @param attributePath the attribute path, with each step as {@code .name} or {@code ["key"]}
     */
    default List<List<String>> specPaths(String kind, List<String> attributePath) {
        return kind.equals(kind()) ? List.of(attributePath) : List.of();
    }

    /**
     * A block type that generates resources. Its {@code ignore_changes} names fields of those
     * resources, instead of the block's own attributes.
     */
    interface Generating {
        /**
         * Returns the paths that the entries of {@code ignore_changes} stand for in each resource, in the form of {@link
         * #specPaths}. Reports an entry that names nothing to the block's diagnostics, at {@code range}.
         */
        Map<Address, List<List<String>>> ignoredPaths(
                EvaluatedBlock block, List<Resource> resources, List<List<String>> entries, SourceRange range);

        /** Returns the attributes that say what a block's parts are called. No other is evaluated while the block is held. */
        Set<String> namingAttributes();
    }

    /**
     * A block type with parts that expressions can refer to. In {@code stack.shop.services.web},
     * {@code services} is a section and {@code web} is the key of a part.
     */
    interface Composite {
        /** Returns the section names, keyed by the resource kind of each section's parts. */
        Map<String, String> sections();

        /**
         * Returns the parts of a block that has no errors, by section and key.
         *
         * @param resources the resources that the block declares
         */
        Map<String, Map<String, Part>> parts(EvaluatedBlock block, List<Resource> resources);

        /** Returns the parts of a block that is held, as far as its stored resources and the files at hand tell them. */
        Map<String, Map<String, Part>> heldParts(EvaluatedBlock block, List<Resource> stored);

        /**
         * One part of a block.
         *
         * @param value what a reference to it yields
         * @param resource what such a reference depends on
         */
        record Part(Entries value, Optional<Address> resource) {}
    }

    /**
     * Returns the names of the outputs that expressions may reference before the resource exists, as in {@code
     * host.web.address}.
     */
    default List<String> outputs() {
        return List.of();
    }

    /** Returns those of {@link #outputs()} that a block with these values has. */
    default List<String> outputs(Entries values) {
        return outputs();
    }

    /**
     * Returns what is certain about an output before its value is known, such as its type. By
     * default, {@code port} is a number and every other output is a string.
     */
    default Outline outline(String output) {
        return Outline.like(output.equals("port") ? Values.number(0) : Values.text(""));
    }

    /** Returns whether an output is sensitive whatever the block sets. */
    default boolean isSensitive(String output) {
        return false;
    }

    /**
     * Returns whether a top-level attribute or nested block identifies resources by referring to
     * them. Its references are then kept, instead of being replaced with the values that the plan
     * knows.
     */
    default boolean keepsReferences(String name) {
        return false;
    }

    /** Returns the outputs that follow from a block's values alone, so that expressions need not wait for the resource. */
    default Entries knownOutputs(Address address, Entries values) {
        return Entries.NONE;
    }

    /**
     * Returns the resources that an evaluated block, or one of its {@code for_each} instances, declares.
     * Implementations must be pure.
     */
    List<Resource> resources(EvaluatedBlock block);

    /**
     * Returns whether the block type derives other values from a top-level attribute or nested
     * block, instead of passing it to a resource unchanged. {@link SensitiveAttributes} then leaves
     * the secrets in it alone, and the block type must keep the derived values sensitive itself.
     */
    default boolean consumesSensitive(String attribute) {
        return false;
    }

    /**
     * Returns whether a provider defines the block. Then a reference to it has only its outputs, any attribute may be sensitive, and
     * {@code ignore_changes} may index lists.
     */
    default boolean isFromProvider() {
        return false;
    }

    /** Returns the value of {@code name} in a reference to a block that sets none. */
    default String defaultName(Address address) {
        return address.dashedName();
    }

    /** Returns further names that the block's expressions may use. */
    default Map<String, Value> names() {
        return Map.of();
    }

    /**
     * Returns whether the state needs an attribute in clear although it may be sensitive, as it does with outputs.
     *
     * @param path the names of the enclosing blocks, their labels and the attribute, joined by dots
     */
    default boolean storesInClear(String path) {
        return false;
    }

    /** A block type whose resources note which files the whole topology is made from. */
    interface NotingFiles {

        /** Returns a resource of this kind with its note. Called once all blocks are evaluated. */
        Resource withFilesRead(Resource resource, List<Path> read, Beside files);
    }
}

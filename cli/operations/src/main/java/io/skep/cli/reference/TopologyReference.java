package io.skep.cli.reference;

import io.skep.cli.reference.ReferenceEntry.AttributeEntry;
import io.skep.cli.reference.ReferenceEntry.BlockEntry;
import io.skep.cli.reference.ReferenceEntry.FunctionEntry;
import io.skep.cli.reference.ReferenceEntry.LabelsEntry;
import io.skep.cli.reference.ReferenceEntry.WarningEntry;
import io.skep.cli.warning.WarningCatalog;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.eval.function.Functions;
import io.skep.plans.text.value.NameSuggester;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds blocks, fields, modules, variables, functions and warnings by name. It reads the files of a topology, but evaluates
 * nothing and loads no provider.
 */
public final class TopologyReference {
    private final List<ReferenceEntry> entries = new ArrayList<>();

    /**
     * Builds the index.
     *
     * @param directory where the topology is, if there is one
     */
    public TopologyReference(List<BlockType> types, List<BackendType> backends, Path directory) {
        types.forEach(type -> addBlock(type.name(), "", type.schema(), /* isOfResource= */ true));
        LanguageBlocks.all(backends)
                .forEach(block ->
                        addBlock(block.path(), block.description(), block.schema(), /* isOfResource= */ false));
        LanguageBlocks.META_ARGUMENTS.forEach(
                argument -> entries.add(new AttributeEntry(argument.name(), argument, /* isOfResource= */ false)));
        entries.addAll(new ModuleReference(types, directory).entries());
        WarningCatalog.all().forEach(warning -> entries.add(new WarningEntry(warning)));

        Functions functions = Functions.in(directory);
        for (String name : functions.names()) {
            functions
                    .find(name)
                    .ifPresent(
                            function -> entries.add(new FunctionEntry(function.name() + "()", function.signature())));
        }
    }

    /** Returns every entry whose full name is this one, or ends with it. */
    public List<ReferenceEntry> named(String name) {
        return entries.stream()
                .filter(entry -> entry.path().equals(name)
                        || entry.path().endsWith("." + name)
                        || entry.path().equals(name + "()")
                        || entry.path().equals(ModuleReference.SHIPPED + name)
                        || entry.path().equals(ModuleReference.SHIPPED + name.replaceFirst("^module\\.", "")))
                .toList();
    }

    /** Returns the names of what is directly inside an entry. */
    public List<String> namesIn(String path) {
        return entries.stream()
                .map(ReferenceEntry::path)
                .filter(other -> other.startsWith(path + ".") && other.indexOf('.', path.length() + 1) < 0)
                .map(other -> other.substring(path.length() + 1))
                .toList();
    }

    /** Returns the most similar name, as a suggestion for a name that was not found. */
    public Optional<String> closest(String name) {
        List<String> names = entries.stream()
                .map(ReferenceEntry::path)
                .flatMap(path -> Stream.of(path, path.replaceFirst(".*[./]", "")))
                .map(candidate -> candidate.replace("()", ""))
                .distinct()
                .toList();
        return NameSuggester.closest(name, names);
    }

    private void addBlock(String path, String description, Schema schema, boolean isOfResource) {
        entries.add(new BlockEntry(path, description, schema));
        schema.attributes()
                .forEach(attribute ->
                        entries.add(new AttributeEntry(path + "." + attribute.name(), attribute, isOfResource)));
        schema.blocks().forEach(nested -> addNestedBlock(path + "." + nested.name(), nested, isOfResource));
    }

    private void addNestedBlock(String path, Nested nested, boolean isOfResource) {
        if (nested.labelled().isEmpty()) {
            addBlock(path, "", nested.schema(), isOfResource);
            return;
        }
        entries.add(new LabelsEntry(path, nested));
        for (String label : nested.labelled().names()) {
            addBlock(path + "." + label, "", nested.labelled().schemas().apply(label), isOfResource);
        }
    }
}

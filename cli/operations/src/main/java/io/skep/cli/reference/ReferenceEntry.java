package io.skep.cli.reference;

import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.warning.WarningType;
import java.util.List;
import java.util.Optional;

/**
 * Something that {@code skep explain} can describe: a block, an attribute, a module, a variable, a function or a
 * warning.
 */
public sealed interface ReferenceEntry {
    /** Returns the full name, such as {@code service.update.delay} or {@code skep/caddy.sites}. */
    String path();

    /** Returns a sentence about it, or a few words if there is none. */
    String description();

    /** A block, or one label of a block. The description is empty for most. */
    record BlockEntry(String path, String description, Schema schema) implements ReferenceEntry {}

    /** A block whose fields depend on its label. */
    record LabelsEntry(String path, Nested block) implements ReferenceEntry {
        @Override
        public String description() {
            return "One of " + String.join(", ", block.labelled().names()) + ".";
        }
    }

    /**
     * An attribute of a block.
     *
     * @param isOfResource whether the attribute says if changing it replaces a resource
     */
    record AttributeEntry(String path, Attribute attribute, boolean isOfResource) implements ReferenceEntry {
        @Override
        public String description() {
            return attribute.description();
        }
    }

    /** A module that ships with skep, or that the topology calls. */
    record ModuleEntry(String path, String source, List<VariableEntry> variables, List<String> outputs)
            implements ReferenceEntry {
        @Override
        public String description() {
            return "The module " + source + ".";
        }
    }

    /** A variable of a module or of the topology, with its type and default as they are written. */
    record VariableEntry(String path, String name, String type, Optional<String> defaultValue, String description)
            implements ReferenceEntry {}

    /** A function. Its description is its signature. */
    record FunctionEntry(String path, String description) implements ReferenceEntry {}

    /** A warning, by its ID. */
    record WarningEntry(WarningType warning) implements ReferenceEntry {
        @Override
        public String path() {
            return warning.id();
        }

        @Override
        public String description() {
            return warning.title() + ".";
        }
    }
}

package io.skep.plans.text.jackson;

import io.skep.plans.hcl.lexer.Escapes;
import io.skep.plans.hcl.lexer.Identifiers;
import io.skep.plans.text.jackson.HclPrinter.PendingNode.PendingList;
import io.skep.plans.text.jackson.HclPrinter.PendingNode.PendingObject;
import io.skep.plans.text.jackson.HclPrinter.PendingNode.Scalar;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Prints a tree of {@link PendingNode}s as unformatted HCL. */
final class HclPrinter {
    private final StringBuilder out = new StringBuilder();

    private HclPrinter() {}

    /** Thrown when a node cannot be represented in HCL. */
    static final class UnrepresentableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnrepresentableException(String message) {
            super(message, null, false, false);
        }
    }

    static String print(PendingObject file) {
        HclPrinter printer = new HclPrinter();
        printer.printBody(file);
        return printer.out.toString();
    }

    private void printBody(PendingObject body) {
        boolean first = true;
        for (Map.Entry<String, PendingNode> entry : body.entries().entrySet()) {
            String name = entry.getKey();
            if (!Identifiers.isIdentifier(name)) {
                throw new UnrepresentableException("\"" + name + "\" is not a valid attribute or block name.");
            }
            if (body.blocks().contains(name) || isLabeled(entry.getValue())) {
                out.append(first ? "" : "\n");
                printBlocks(name, entry.getValue(), List.of());
            } else {
                out.append(name).append(" = ");
                printValue(entry.getValue());
                out.append('\n');
            }
            first = false;
        }
    }

    private static boolean isLabeled(PendingNode node) {
        return switch (node) {
            case Scalar _ -> false;
            case PendingList list ->
                !list.items().isEmpty() && list.items().stream().allMatch(HclPrinter::isLabeled);
            case PendingObject object ->
                !object.labels().isEmpty()
                        || (!object.entries().isEmpty()
                                && object.entries().values().stream().allMatch(HclPrinter::isLabeled));
        };
    }

    /** Prints one block, or all blocks of a list or map. {@code labels} holds the keys of the enclosing maps. */
    private void printBlocks(String type, PendingNode node, List<String> labels) {
        switch (node) {
            case Scalar(String text) -> {
                if (!text.equals("null")) {
                    throw new UnrepresentableException(
                            "The value of block \"" + type + "\" must be an object, not " + text + ".");
                }
            }
            case PendingList list -> {
                String separator = "";
                for (PendingNode item : list.items()) {
                    out.append(separator);
                    printBlocks(type, item, labels);
                    separator = "\n";
                }
            }
            case PendingObject object
            when object.labels().isEmpty() && isLabeled(object) -> {
                String separator = "";
                for (Map.Entry<String, PendingNode> entry : object.entries().entrySet()) {
                    out.append(separator);
                    printBlocks(type, entry.getValue(), append(labels, Escapes.quote(entry.getKey())));
                    separator = "\n";
                }
            }
            case PendingObject object -> printBlock(type, object, labels);
        }
    }

    private void printBlock(String type, PendingObject object, List<String> keys) {
        List<String> labels =
                object.labels().values().stream().map(HclPrinter::quoteLabel).toList();
        int common = Math.min(keys.size(), labels.size());
        if (!labels.isEmpty()
                && !keys.subList(keys.size() - common, keys.size())
                        .equals(labels.subList(labels.size() - common, labels.size()))) {
            throw new UnrepresentableException("The map keys " + keys + " of the \"" + type
                    + "\" blocks do not match their labels " + labels + ".");
        }
        out.append(type);
        (labels.size() >= keys.size() ? labels : keys)
                .forEach(label -> out.append(' ').append(label));
        if (object.entries().isEmpty()) {
            out.append(" {}\n");
            return;
        }
        out.append(" {\n");
        printBody(object);
        out.append("}\n");
    }

    private static String quoteLabel(PendingNode node) {
        return switch (node) {
            case Scalar(String text) when text.startsWith("\"") -> text;
            case Scalar(String text) when !text.equals("null") -> Escapes.quote(text);
            case Scalar _, PendingList _, PendingObject _ ->
                throw new UnrepresentableException("A block label must be a non-null string.");
        };
    }

    private static List<String> append(List<String> labels, String label) {
        List<String> extended = new ArrayList<>(labels);
        extended.add(label);
        return extended;
    }

    private void printValue(PendingNode node) {
        switch (node) {
            case Scalar(String text) -> out.append(text);
            case PendingList list -> printList(list);
            case PendingObject object -> printObject(object);
        }
    }

    private void printList(PendingList list) {
        boolean multiline = !list.items().stream().allMatch(Scalar.class::isInstance);
        out.append(multiline ? "[\n" : "[");
        for (int index = 0; index < list.items().size(); index++) {
            printValue(list.items().get(index));
            boolean last = index == list.items().size() - 1;
            out.append(multiline ? ",\n" : last ? "" : ", ");
        }
        out.append(']');
    }

    private void printObject(PendingObject object) {
        if (object.entries().isEmpty()) {
            out.append("{}");
            return;
        }
        out.append("{\n");
        object.entries().forEach((name, node) -> {
            boolean isBareKey = Identifiers.isIdentifier(name) && !name.equals("for");
            out.append(isBareKey ? name : Escapes.quote(name)).append(" = ");
            printValue(node);
            out.append('\n');
        });
        out.append('}');
    }

    /** A value that {@link HclGenerator} has buffered but not yet printed. */
    sealed interface PendingNode {
        /** A scalar or raw value, already in HCL syntax. */
        record Scalar(String text) implements PendingNode {}

        /** A list. */
        record PendingList(List<PendingNode> items) implements PendingNode {
            PendingList() {
                this(new ArrayList<>());
            }
        }

        /**
         * An object.
         *
         * @param labels the properties marked as labels, by label index
         * @param blocks the names of the properties to write as blocks
         */
        record PendingObject(Map<String, PendingNode> entries, Map<Integer, PendingNode> labels, List<String> blocks)
                implements PendingNode {
            PendingObject() {
                this(new LinkedHashMap<>(), new TreeMap<>(), new ArrayList<>());
            }
        }
    }
}

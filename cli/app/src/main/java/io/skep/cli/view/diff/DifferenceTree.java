package io.skep.cli.view.diff;

import io.skep.plans.core.model.Difference;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Groups differences into nested rows by attribute path. For example, {@code update.delay} and {@code update.order}
 * appear under one {@code update}.
 */
public final class DifferenceTree {
    private static final Pattern SEGMENT = Pattern.compile("\\[\"((?:[^\"\\\\]|\\\\.)*)\"]|\\[(\\d+)]|\\.?([^.\\[]+)");

    private final Map<String, DifferenceTree> children = new TreeMap<>();
    private Optional<Difference> difference = Optional.empty();

    private DifferenceTree() {}

    /** Returns the rows for all differences, plus a count of the unchanged attributes of {@code after}. */
    public static List<DiffRow> toRows(List<Difference> differences, Entries after) {
        DifferenceTree root = new DifferenceTree();
        for (Difference attributeDifference : differences) {
            DifferenceTree node = root;
            for (String segment : splitPath(attributeDifference.path())) {
                node = node.children.computeIfAbsent(segment, _ -> new DifferenceTree());
            }
            node.difference = Optional.of(attributeDifference);
        }
        return root.rows(after);
    }

    private List<DiffRow> rows(Value parent) {
        List<DiffRow> rows = new ArrayList<>();
        children.forEach((segment, child) -> rows.add(child.row(segment, parent)));
        int hidden = countUnchanged(parent);
        if (hidden > 0) {
            rows.add(new DiffRow.Hidden(hidden, parent instanceof Entries ? "attribute" : "element"));
        }
        return rows;
    }

    private DiffRow row(String segment, Value parent) {
        String name = ValueLayout.isList(parent) ? "" : ValuePrinter.printKey(segment);
        if (difference.isPresent()) {
            Difference leaf = difference.get();
            return DiffRows.changed(name, leaf.before(), leaf.after(), leaf.forcesReplacement());
        }
        Value value = childOf(parent, segment);
        boolean isList = ValueLayout.isList(value);
        return new DiffRow.Group("~", name, isList ? "[" : "{", rows(value), isList ? "]" : "}", false);
    }

    private int countUnchanged(Value parent) {
        if (parent instanceof Entries entries) {
            return (int) entries.entries().entrySet().stream()
                    .filter(entry -> !ValueLayout.isEmpty(entry.getValue()))
                    .filter(entry -> !children.containsKey(entry.getKey()))
                    .count();
        }
        List<Value> elements = ValueLayout.elements(parent);
        return (int) java.util.stream.IntStream.range(0, elements.size())
                .filter(index -> !children.containsKey(Integer.toString(index)))
                .count();
    }

    private static Value childOf(Value parent, String segment) {
        if (parent instanceof Entries entries) {
            return entries.get(segment);
        }
        List<Value> elements = ValueLayout.elements(parent);
        boolean isIndex = !segment.isEmpty() && segment.chars().allMatch(Character::isDigit);
        return isIndex && Integer.parseInt(segment) < elements.size()
                ? elements.get(Integer.parseInt(segment))
                : Value.NOTHING;
    }

    private static List<String> splitPath(String path) {
        List<String> segments = new ArrayList<>();
        Matcher matcher = SEGMENT.matcher(path);
        while (matcher.find()) {
            if (matcher.group(1) != null) {
                segments.add(matcher.group(1).replace("\\\"", "\"").replace("\\\\", "\\"));
            } else {
                segments.add(matcher.group(2) != null ? matcher.group(2) : matcher.group(3));
            }
        }
        return segments;
    }
}

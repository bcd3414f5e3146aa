package io.skep.swarm.stack;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.SensitiveMarks;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Refuses a sensitive variable where the Compose loader would have to interpret its value or show it, as in a name, a
 * key or a command that is split into words. It finds those places by comparing the stack that was loaded with marks
 * to the one that was loaded with the values.
 */
final class SubstitutionCheck {
    private SubstitutionCheck() {}

    static void compare(List<Resource> marked, List<Resource> expected, EvaluatedBlock block, SensitiveMarks marks) {
        Map<Address, Entries> specs = new TreeMap<>();
        expected.forEach(resource -> specs.put(resource.address(), resource.spec()));
        for (Resource resource : marked) {
            Entries spec = specs.remove(resource.address());
            Optional<String> attribute = spec == null ? Optional.of("name") : firstDifference(resource.spec(), spec);
            if (attribute.isPresent()) {
                block.diagnostics()
                        .add(marks.explain(error("\"" + attribute.get() + "\" of " + resource.address(), block)));
                return;
            }
        }
        if (!specs.isEmpty()) {
            block.diagnostics().add(error("Which resources the stack has", block));
        }
    }

    private static Optional<String> firstDifference(Entries marked, Entries expected) {
        return marked.overlaidWith(expected).entries().keySet().stream()
                .filter(name -> !comparable(marked.get(name)).equals(comparable(expected.get(name))))
                .findFirst();
    }

    /** Sorts lists, because secrets sort differently from their contents. */
    private static Value comparable(Value value) {
        Value revealed = OpaqueValues.mapElements(Values.revealed(value), SubstitutionCheck::comparable);
        return revealed instanceof Items(var items)
                ? new Items(items.stream()
                        .sorted(Comparator.comparing(ValuePrinter::print))
                        .toList())
                : revealed;
    }

    private static Diagnostic error(String subject, EvaluatedBlock block) {
        return Diagnostic.error(
                        "Sensitive value not allowed",
                        subject + " depends on a sensitive variable that skep would have to show or interpret.",
                        block.sourceRanges().getOrDefault("environment", block.range()))
                .withHint("Use the variable only inside values, and write a command as a list."
                        + " If it is no secret, pass it with nonsensitive(...).");
    }
}

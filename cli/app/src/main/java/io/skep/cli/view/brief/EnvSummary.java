package io.skep.cli.view.brief;

import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.HashMap;
import java.util.Map;

/** Replaces the variables of a new service with their number, if they are many or repeat another service's. An env file fills a plan. */
final class EnvSummary {

    private static final String ENV = "env";
    private static final int MAX_SHOWN = 8;
    private static final int MAX_REPEATED = 2;

    /** The first service that has each set of variables, by how the set is shown. */
    private final Map<String, Address> firstWith = new HashMap<>();

    NewBlock of(NewBlock block) {
        if (!block.address().is(Kinds.SERVICE) || !(block.values().get(ENV) instanceof Entries env)) {
            return block;
        }
        int count = env.entries().size();
        String variables = Wording.count(count, "environment variable");
        if (count > MAX_SHOWN) {
            return block.summarizing(ENV, variables + "; -full lists them");
        }
        Address first = firstWith.computeIfAbsent(ValuePrinter.print(env), _ -> block.address());
        return count <= MAX_REPEATED || first.equals(block.address())
                ? block
                : block.summarizing(ENV, variables + ", as shown for " + first);
    }
}

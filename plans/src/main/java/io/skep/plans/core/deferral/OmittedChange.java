package io.skep.plans.core.deferral;

import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.Difference;
import io.skep.plans.core.state.RunChange;
import io.skep.plans.resource.Address;
import java.util.List;

/**
 * A change that the topology asks for, and that a plan does not make. It holds no values, because the plan that makes
 * the change will read them again.
 *
 * @param symbol the change's {@link Change#symbol}
 * @param fields the names of the attributes that differ
 * @param needsReplaceOption whether this is a replacement that a later plan finds only with {@code -replace}
 */
public record OmittedChange(Address address, String symbol, List<String> fields, boolean needsReplaceOption) {
    public OmittedChange {
        fields = List.copyOf(fields);
    }

    public static OmittedChange of(Change change) {
        return new OmittedChange(
                change.address(),
                change.symbol(),
                change.differences().stream()
                        .map(OmittedChange::attributeOf)
                        .distinct()
                        .toList(),
                change instanceof Change.Replace replace
                        && (replace.cause() == Change.Cause.REQUESTED || replace.cause() == Change.Cause.TRIGGERED));
    }

    /** Returns what the change would do. Reading a data source counts as a create. */
    public RunChange.Action action() {
        return switch (symbol) {
            case "+", "<=" -> RunChange.Action.CREATE;
            case "~" -> RunChange.Action.UPDATE;
            case "-" -> RunChange.Action.DELETE;
            case "." -> RunChange.Action.FORGET;
            default -> RunChange.Action.REPLACE;
        };
    }

    /** The key of a map or a set is the user's data, so it is left out. */
    private static String attributeOf(Difference difference) {
        return difference.path().split("[.\\[]", 2)[0];
    }
}

package io.skep.plans.schema;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown when code needs the value of a field that is not known yet. A caller that knows the field's block or resource
 * catches it, and adds the location.
 */
public final class UnknownFieldException extends UserError {
    private static final long serialVersionUID = 1L;

    private final transient List<UnknownField> fields;

    UnknownFieldException(List<UnknownField> fields) {
        this(fields, "");
    }

    private UnknownFieldException(List<UnknownField> fields, String ofOwner) {
        super(describe(fields, ofOwner), waysOut(fields));
        this.fields = List.copyOf(fields);
    }

    public List<UnknownField> fields() {
        return fields;
    }

    /** Returns the same failure with the name of the resource that has the fields. */
    public UnknownFieldException of(String owner) {
        return new UnknownFieldException(fields, " of " + owner);
    }

    private static String describe(List<UnknownField> fields, String ofOwner) {
        return fields.stream()
                .map(field -> "skep needs \"" + field.name() + "\"" + ofOwner + " now, but it depends on "
                        + OpaqueValues.describeUnknown(field.value()) + ".")
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private static List<NextStep> waysOut(List<UnknownField> fields) {
        List<String> targets = OpaqueValues.origins(
                        fields.stream().map(UnknownField::value).toList())
                .stream()
                .map(Value.Origin::resource)
                .distinct()
                .map("-target="::concat)
                .toList();
        return targets.isEmpty()
                ? List.of(NextStep.manual("Provide the sensitive value, and run the command again."))
                : List.of(NextStep.skep("apply", targets), NextStep.skep("apply"));
    }
}

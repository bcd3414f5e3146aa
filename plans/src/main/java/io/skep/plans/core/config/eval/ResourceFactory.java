package io.skep.plans.core.config.eval;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.EvaluationStatus.Awaits;
import io.skep.plans.core.config.NeededFields;
import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.core.config.scope.Unresolved;
import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.eval.EvaluationFailure;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.AttributeConversion;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.topology.Beside;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Has a block type make the resources of a block instance, and asks the plan for the values that it cannot do without. */
record ResourceFactory(EvaluationState evaluation, Beside files) {

    /** The resources, and the block that they were made from. Its diagnostics have not been reported yet. */
    record Product(EvaluatedBlock block, List<Resource> resources) {}

    /** Throws {@link Unresolved} if the block needs a value that the plan does not know. */
    Product create(BlockType type, BlockInstance instance, SourceRange range) {
        EvaluatedBlock evaluated = new EvaluatedBlock(
                instance.address(),
                instance.decoded().values(),
                instance.decoded().locations(),
                instance.dependencies(),
                range,
                new Diagnostics(),
                files);
        NeededFields.checkMarked(type, evaluated);
        List<Resource> produced = NeededFields.resources(type, evaluated);
        if (Inspection.hasUnknowns()) {
            leaveOutIfUnknown(instance, evaluated.diagnostics());
        }
        if (!type.isFromProvider() && refusesUnknown(instance, evaluated.diagnostics())) {
            EvaluatedBlock known =
                    evaluated.withBody(planned(type, evaluated, false)).withDiagnostics(new Diagnostics());
            NeededFields.checkMarked(type, known);
            evaluated = known.withBody(planned(type, evaluated, true));
            produced = NeededFields.resources(type, evaluated);
            awaitIfUnknown(evaluated);
        }
        return new Product(evaluated, produced);
    }

    /** Returns whether there are errors, and all are about attributes with unknown parts, which the plan may well know. */
    private static boolean refusesUnknown(BlockInstance instance, Diagnostics diagnostics) {
        return !awaiting(diagnostics).isEmpty()
                || (diagnostics.hasErrors()
                        && diagnostics.list().stream()
                                .filter(Diagnostic::isError)
                                .allMatch(error -> isAboutUnknown(error, instance)));
    }

    private static boolean isAboutUnknown(Diagnostic error, BlockInstance instance) {
        return error.subject()
                .filter(subject -> instance.unknown().stream().anyMatch(subject::contains))
                .isPresent();
    }

    /** A run may know what an inspection does not, so only the block's other errors are reported. */
    private void leaveOutIfUnknown(BlockInstance instance, Diagnostics diagnostics) {
        if (diagnostics.list().stream().anyMatch(error -> error.isError() && isAboutUnknown(error, instance))) {
            diagnostics.list().stream()
                    .filter(error -> !isAboutUnknown(error, instance))
                    .forEach(evaluation::report);
            throw new Unresolved();
        }
    }

    /** Returns what {@link NeededFields} reports. The block's other errors may only follow from those. */
    private static List<Diagnostic> awaiting(Diagnostics diagnostics) {
        return diagnostics.list().stream()
                .filter(diagnostic -> Awaits.in(diagnostic).findAny().isPresent())
                .toList();
    }

    /** Reports what a block awaits if it refuses only values that the plan does not know either. */
    private void awaitIfUnknown(EvaluatedBlock block) {
        List<Diagnostic> awaiting = awaiting(block.diagnostics());
        if (awaiting.stream().anyMatch(Diagnostic::isError)) {
            awaiting.forEach(evaluation::report);
            throw new Unresolved();
        }
        List<Diagnostic> errors =
                block.diagnostics().list().stream().filter(Diagnostic::isError).toList();
        List<Awaits> awaited = errors.stream()
                .map(error -> Awaits.of(block.sourceRanges().entrySet().stream()
                        .filter(attribute -> error.subject()
                                .filter(attribute.getValue()::contains)
                                .isPresent())
                        .map(attribute -> block.valueAt(attribute.getKey()))
                        .toList()))
                .toList();
        if (!errors.isEmpty()
                && awaited.stream().noneMatch(awaits -> awaits.resources().isEmpty())) {
            for (int index = 0; index < errors.size(); index++) {
                evaluation.report(errors.get(index).with(awaited.get(index)));
            }
            throw new Unresolved();
        }
    }

    /**
     * Returns a block's values as far as the plan knows them.
     *
     * @param assumes whether to take the state's values where the plan knows less, for the fields that allow it
     */
    private Entries planned(BlockType type, EvaluatedBlock block, boolean assumes) {
        TreeMap<String, Value> values = new TreeMap<>(block.body().entries());
        try {
            values.replaceAll((name, value) -> type.keepsReferences(name)
                    ? value
                    : planned(
                            type.schema(),
                            name,
                            value,
                            block.sourceRanges().getOrDefault(name, block.range()),
                            assumes));
        } catch (EvaluationFailure failure) {
            failure.diagnostics().forEach(evaluation::report);
            throw new Unresolved();
        }
        return Entries.NONE.updatedWith(new Entries(values));
    }

    /** An unknown value may turn out to be a reference to a block, which only its conversion makes a name. */
    private Value planned(Schema schema, String name, Value value, SourceRange range, boolean assumes) {
        Optional<Nested> nested =
                schema.block(name).filter(block -> block.labelled().isEmpty());
        if (nested.isPresent() && value instanceof Entries(var entries)) {
            TreeMap<String, Value> fields = new TreeMap<>(entries);
            fields.replaceAll((field, inner) -> planned(nested.get().schema(), field, inner, range, assumes));
            return Entries.NONE.updatedWith(new Entries(fields));
        } else if (nested.isPresent()) {
            return OpaqueValues.mapElements(value, item -> planned(schema, name, item, range, assumes));
        }
        boolean isAssumed = assumes
                && schema.attribute(name)
                        .filter(attribute -> attribute.need() == Attribute.Need.TO_PLAN_OR_ASSUMED)
                        .isPresent();
        Value known = isAssumed ? evaluation.plannedOrStored(value, range) : evaluation.planned(value, range);
        Diagnostics problems = new Diagnostics();
        return schema.attribute(name)
                .filter(_ -> !known.equals(value) && !(known instanceof Value.Nothing || known instanceof Value.Later))
                .map(attribute -> AttributeConversion.convert(known, attribute.type(), name, range, problems)
                        .orElseThrow(() -> new EvaluationFailure(problems.list())))
                .orElse(known);
    }
}

package io.skep.plans.core.config.blocks;

import io.skep.plans.core.config.scope.EvaluationState;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.eval.Scope;
import io.skep.plans.text.value.Value;
import io.skep.plans.warning.Acceptance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Collects the {@code accept_warnings} arguments of a topology. Their IDs and reasons must be constants, so that a
 * reviewer can read them in the file.
 */
public final class AcceptanceReader {
    private static final String FORM = Acceptance.ARGUMENT + " = { WARNING-ID = \"why it is fine here\" }";

    private final EvaluationState evaluation;
    private final List<Acceptance> acceptances = new ArrayList<>();

    public AcceptanceReader(EvaluationState evaluation) {
        this.evaluation = evaluation;
    }

    /** Reads the argument of a {@code skep} block. */
    public void readForTopology(Block skep) {
        read(skep, List.of(), List.of());
    }

    /** Reads the argument of a block, if it has one. See {@link Acceptance} for what it covers. */
    public void read(Block block, List<SourceRange> blocks, List<Address> resources) {
        Optional<Expression> argument =
                block.body().attribute(Acceptance.ARGUMENT).map(AttributeSyntax::expression);
        if (argument.isEmpty()) {
            return;
        }
        if (!(argument.get() instanceof ObjectConstructor object)) {
            reportInvalid("takes the ID of each warning and the reason for accepting it.", argument.get());
            return;
        }
        for (ObjectEntry entry : object.entries()) {
            Optional<String> id = literal(entry.key());
            Optional<String> reason = literal(entry.value());
            if (id.isEmpty()) {
                reportInvalid("needs the ID of a warning here, not an expression.", entry.key());
            } else if (reason.isEmpty()) {
                reportInvalid("needs a reason in plain text for \"" + id.get() + "\".", entry.value());
            } else {
                acceptances.add(new Acceptance(
                        id.get(), reason.get().strip(), entry.key().range(), blocks, resources));
            }
        }
    }

    /**
     * Returns the acceptances, which then also cover the resources that their blocks generate.
     *
     * @param generators for each generated resource, such as a stack's service, the block instance that declares it
     */
    public List<Acceptance> acceptances(Map<Address, Address> generators) {
        return acceptances.stream()
                .map(acceptance -> withGenerated(acceptance, generators))
                .toList();
    }

    private static Acceptance withGenerated(Acceptance acceptance, Map<Address, Address> generators) {
        List<Address> resources = new ArrayList<>(acceptance.resources());
        generators.forEach((generated, instance) -> {
            if (acceptance.resources().stream().anyMatch(own -> own.includes(instance))) {
                resources.add(generated);
            }
        });
        return new Acceptance(
                acceptance.id(), acceptance.reason(), acceptance.locationOrNull(), acceptance.blocks(), resources);
    }

    private Optional<String> literal(Expression expression) {
        Value value = evaluation.evaluateQuietly(expression, Scope.EMPTY).orElse(Value.NOTHING);
        return value instanceof Value.Text(String text) && !text.isBlank() ? Optional.of(text) : Optional.empty();
    }

    private void reportInvalid(String problem, Expression expression) {
        evaluation.report(Diagnostic.error("Invalid attribute", Acceptance.ARGUMENT + " " + problem, expression.range())
                .withHint("Write `" + FORM + "`."));
    }
}

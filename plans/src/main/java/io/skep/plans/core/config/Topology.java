package io.skep.plans.core.config;

import io.skep.plans.core.format.Sha256;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import java.util.SortedMap;
import java.util.function.UnaryOperator;

/**
 * An evaluated topology: the desired state of all resources. Immutable.
 *
 * @param name the name that resources created for this topology are tagged with; the directory's
 *     name unless {@code skep { name = "..." }} sets one
 * @param outputs the values of the {@code output} blocks
 * @param sources the source text by file name. The sources and the variables together reproduce
 *     this topology.
 * @param variables the values of the non-sensitive variables
 * @param digest the hex-encoded SHA-256 digest of the sources and variables
 * @param directives the lifecycles, moves, removals, imports and checks
 * @param evaluation which blocks could not be evaluated yet, and the means to evaluate the topology
 *     again once the plan knows more values
 */
public record Topology(
        String name,
        SortedMap<Address, Resource> resources,
        SortedMap<String, Value> outputs,
        SortedMap<String, String> sources,
        SortedMap<String, Value> variables,
        String digest,
        Directives directives,
        EvaluationStatus evaluation) {

    /** The limit for all blocks and modules together, because the instances of a module and of its blocks multiply. */
    public static final int MAX_INSTANCES = 50_000;

    /** Creates a fully evaluated topology, which the planner never needs to evaluate again. */
    public Topology(
            String name,
            SortedMap<Address, Resource> resources,
            SortedMap<String, Value> outputs,
            SortedMap<String, String> sources,
            SortedMap<String, Value> variables,
            String digest,
            Directives directives) {
        this(name, resources, outputs, sources, variables, digest, directives, EvaluationStatus.FINAL);
    }

    /** Returns a copy with the given resources. */
    public Topology with(SortedMap<Address, Resource> replacement) {
        return new Topology(name, replacement, outputs, sources, variables, digest, directives, evaluation);
    }

    /** Returns a copy with the given sources, and the same digest. */
    public Topology withSources(SortedMap<String, String> replacement) {
        return new Topology(name, resources, outputs, replacement, variables, digest, directives, evaluation);
    }

    /** Returns a copy with the given directives. */
    public Topology with(Directives replacement) {
        return new Topology(name, resources, outputs, sources, variables, digest, replacement, evaluation);
    }

    public Topology with(EvaluationStatus replacement) {
        return new Topology(name, resources, outputs, sources, variables, digest, directives, replacement);
    }

    /**
     * Applies a change to this topology and to every later evaluation of it. A change made by {@code with} is lost when
     * the topology is evaluated again.
     */
    public Topology map(UnaryOperator<Topology> change) {
        Topology changed = change.apply(this);
        return changed.with(new EvaluationStatus(
                changed.evaluation.unresolved(),
                changed.evaluation.diagnostics(),
                evaluation.isCurrent(),
                values -> evaluation.reevaluateWith(values).map(change)));
    }

    /**
     * Evaluates the topology again with what the plan knows so far, or returns this topology if the
     * result would be the same.
     *
     * @param values resolves references to resources to their planned values
     */
    public Topology evaluatedWith(UnaryOperator<Value> values) {
        return evaluation.holdsFor(values) ? this : evaluation.reevaluateWith(values);
    }

    /** Returns a copy with the given name. */
    public Topology withName(String newName) {
        return map(each -> new Topology(
                newName,
                each.resources,
                each.outputs,
                each.sources,
                each.variables,
                each.digest,
                each.directives,
                each.evaluation));
    }

    /**
     * Computes the digest that detects changes to a topology: SHA-256 over the name, length and text of each source and
     * variable.
     */
    public static String digestOf(SortedMap<String, String> sources, SortedMap<String, Value> variables) {
        StringBuilder input = new StringBuilder();
        sources.forEach((name, text) -> appendForDigest(input, "source", name, text));
        variables.forEach((name, value) -> appendForDigest(input, "variable", name, ValuePrinter.print(value)));
        return Sha256.hex(input.toString());
    }

    private static void appendForDigest(StringBuilder input, String category, String name, String text) {
        input.append(category + " " + name + " " + text.length() + "\n")
                .append(text)
                .append('\n');
    }

    /** Returns whether the sources include a Terraform root module, which only {@code terraform_files} makes skep read. */
    public boolean readsTerraformFiles() {
        return sources.keySet().stream().anyMatch(file -> !file.contains("/") && SourceRange.isTerraformFile(file));
    }

    /** Returns the spec of a resource, which is empty if the topology does not declare it. */
    public Entries spec(Address address) {
        Resource resource = resources.get(address);
        return resource == null ? Entries.NONE : resource.spec();
    }
}

package io.skep.plans.core.config;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Later;
import io.skep.plans.text.value.Value.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A variable of the root module that has neither a value nor a default. A topology can often be validated without it, but never planned. */
public record UnsetVariable(String name, SourceRange declaration) {

    /** Sensitive variables are left out: a secret has no unknown form. */
    public static List<UnsetVariable> among(Map<String, Block> declared, Set<String> given) {
        return declared.entrySet().stream()
                .filter(variable -> !given.contains(variable.getKey()))
                .filter(variable ->
                        variable.getValue().body().attribute("default").isEmpty())
                .filter(variable ->
                        variable.getValue().body().attribute("sensitive").isEmpty())
                .map(variable ->
                        new UnsetVariable(variable.getKey(), variable.getValue().header()))
                .toList();
    }

    /** Gives the variable an unknown value. */
    public VariableInput unknown() {
        return new VariableInput.Valued(name, new Later(new Source("var." + name, Entries.NONE), new TreeSet<>()), declaration);
    }

    public Diagnostic warning() {
        return Diagnostic.error(
                        "No value for variable",
                        "Settings that use the variable \"" + name
                                + "\" were not checked. Before you plan, set it with -var " + name
                                + "=..., with SKEP_VAR_" + name + " or in skep.skepvars.",
                        declaration)
                .asWarning();
    }
}

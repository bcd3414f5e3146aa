package io.skep.cli.context;

import io.skep.cli.components.Components;
import io.skep.plans.core.config.UnsetVariable;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.provider.ProviderBlocks;
import io.skep.plans.testing.TestFiles;
import io.skep.plans.text.Inspection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code skep validate} finds in a topology and its tests. The language server runs it in an {@link Inspection}.
 *
 * @param problems the errors, and the warnings that the topology does not accept
 * @param sources the files that the problems refer to
 */
public record TopologyValidation(LoadedTopology loaded, List<Diagnostic> problems, Sources sources) {

    /** Checks the command's topology, and its test files if there is a test directory. */
    public static TopologyValidation of(SkepCommand skep, List<VariableInput> inputs, Optional<Path> testDirectory)
            throws InterruptedException {
        Components components = skep.context().components().get();
        Checked checked =
                Inspection.isActive() ? inspect(skep, components, inputs) : checkTopology(skep, components, inputs);
        LoadedTopology loaded = checked.loaded();
        List<Diagnostic> found = new ArrayList<>(checked.problems());
        if (loaded.topology().isPresent()) {
            if (usesProviders(loaded) && !Inspection.isActive()) {
                found.addAll(new ProviderBlocks(skep.providers())
                        .validate(loaded.topology().get()));
            }
            loaded.policies().forEach(policy -> found.addAll(policy.validate()));
        }
        Sources sources = loaded.sources();
        if (testDirectory.isPresent()) {
            TestFiles testFiles = TestFiles.read(skep.directory(), testDirectory.get(), List.of());
            found.addAll(testFiles.allProblems(loaded.topology(), loaded.reader(), loaded.policies()));
            sources = sources.or(testFiles.sources());
        }
        return new TopologyValidation(loaded, loaded.warningSelection().forValidation(found), sources);
    }

    public boolean isValid() {
        return hasNoErrors(problems);
    }

    private record Checked(LoadedTopology loaded, List<Diagnostic> problems) {}

    /**
     * Loads and checks the topology. Unset variables are treated as unknown, as in Terraform. If the topology needs a
     * known value, for example for {@code count}, the unset variables are reported as errors instead.
     */
    private static Checked checkTopology(SkepCommand skep, Components components, List<VariableInput> given) {
        LoadedTopology loaded = LoadedTopology.read(skep, components, List.copyOf(given));
        List<UnsetVariable> unset = loaded.reader().unsetVariables();
        if (!unset.isEmpty()) {
            List<VariableInput> inputs = new ArrayList<>(given);
            unset.forEach(variable -> inputs.add(variable.toUnknownInput()));
            Checked withUnknowns = checkAndWarnOfUnset(
                    LoadedTopology.read(skep, components, inputs).withoutResolver(), components, unset);
            if (hasNoErrors(withUnknowns.problems())) {
                return withUnknowns;
            }
        }
        return new Checked(loaded, loaded.allProblems(components));
    }

    /**
     * Checks the topology for an editor, where unset variables are unknown from the start. It drops the resolver if
     * that would prompt for a variable or call a provider.
     */
    private static Checked inspect(SkepCommand skep, Components components, List<VariableInput> inputs) {
        LoadedTopology loaded = LoadedTopology.read(skep, components, inputs);
        boolean mustNotResolve = Inspection.hasUnknowns() || usesProviders(loaded);
        LoadedTopology inspected = mustNotResolve ? loaded.withoutResolver() : loaded;
        return checkAndWarnOfUnset(inspected, components, loaded.reader().unsetVariables());
    }

    private static Checked checkAndWarnOfUnset(
            LoadedTopology loaded, Components components, List<UnsetVariable> unset) {
        List<Diagnostic> problems = new ArrayList<>(loaded.allProblems(components));
        unset.forEach(variable -> problems.add(variable.toWarning()));
        return new Checked(loaded, problems);
    }

    private static boolean usesProviders(LoadedTopology loaded) {
        return !loaded.reader().requiredProviders().isEmpty();
    }

    private static boolean hasNoErrors(List<Diagnostic> problems) {
        return problems.stream().noneMatch(Diagnostic::isError);
    }
}

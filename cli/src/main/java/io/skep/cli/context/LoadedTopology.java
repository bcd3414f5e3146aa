package io.skep.cli.context;

import io.skep.cli.components.Components;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.eval.Policy;
import io.skep.plans.core.config.files.DirectoryFiles;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.model.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.plan.Planner;
import io.skep.plans.core.state.State;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A topology as it was read, with what was found wrong.
 *
 * @param topology empty where there are errors
 * @param policies rules that its plans must keep
 * @param problems errors and warnings
 * @param files what was read
 * @param resolving computes this topology's secrets and later values
 * @param reader that read it, for more questions about it
 */
public record LoadedTopology(
        Optional<Topology> topology,
        List<Policy> policies,
        List<Diagnostic> problems,
        List<SourceFile> files,
        ValueResolver resolving,
        TopologyReader reader) {

    /** Reads the topology of the folder skep works in. */
    public static LoadedTopology read(SkepCommand skep, Components rooms, VariableOptions variables) {
        return read(skep, rooms, variables.given(skep.directory()));
    }

    /** The same with these values for its variables, the one that counts most last. */
    public static LoadedTopology read(SkepCommand skep, Components rooms, List<VariableInput> given) {
        Diagnostics problems = new Diagnostics();
        TopologyReader reader = new TopologyReader(rooms.blocks(), skep.environment(), problems);
        Optional<Topology> topology = reader.read(skep.directory(), given)
                .filter(_ -> !problems.hasErrors())
                .map(rooms::completed);
        if (topology.isPresent() || !reader.unsetVariables().isEmpty()) {
            TerraformVariableFiles.warnings(skep.directory(), given).forEach(problems::add);
        }
        ValueResolver resolving = topology.map(read -> resolving(skep, rooms, read.sources(), read.variables(), given))
                .orElse((_, _) -> Optional.empty());
        return new LoadedTopology(topology, reader.policies(), problems.list(), reader.files(), resolving, reader);
    }

    /** The same project, in whose plans every unknown value stays unknown. */
    public LoadedTopology unresolved() {
        return new LoadedTopology(topology, policies, problems, files, (_, _) -> Optional.empty(), reader);
    }

    /** For showing the lines that diagnostics are about. */
    public Sources sources() {
        return new TopologySources(files);
    }

    /**
     * What computes a saved plan's secrets again, from the sources it keeps and the sensitive variables given now. The plan is done as it
     * is, so that what is wrong with the variables given now is a warning; it is told at once, and to nobody where no secret is needed.
     */
    public static ValueResolver resolving(
            Plan plan, SkepCommand skep, Components rooms, VariableOptions variables, Consumer<List<Diagnostic>> told) {
        if (plan.sources().values().stream().noneMatch(text -> text.contains("sensitive"))) {
            return new TopologyValueResolver(skep.directory(), skep.environment(), TreeMap::new);
        }
        Diagnostics problems = new Diagnostics();
        SortedMap<String, Value> secrets =
                sensitive(skep, rooms, plan.sources(), plan.variables(), variables.given(skep.directory()), problems);
        told.accept(problems.list().stream().map(Diagnostic::asWarning).toList());
        return new TopologyValueResolver(skep.directory(), skep.environment(), () -> secrets);
    }

    /** The same as {@link #problems} and what only a plan of an empty world shows, such as a circle of needs. */
    public List<Diagnostic> allProblems(Components rooms) {
        if (topology.isEmpty()) {
            return problems;
        }
        State nothing = new State("", 0, topology.get().name(), new TreeMap<>(), new TreeMap<>());
        List<Diagnostic> all = new ArrayList<>(problems);
        new Planner(rooms.types(), rooms.rules(), resolving, new SecretDigest(""))
                .plan(topology.get(), nothing, new TreeMap<>(), PlanOptions.USUAL)
                .diagnostics()
                .forEach(all::add);
        return all;
    }

    /** {@code It has 3 hosts, 1 network and 2 services.} */
    public String contents() {
        SortedMap<String, Long> counts = topology.map(Topology::resources).orElseGet(TreeMap::new).keySet().stream()
                .collect(Collectors.groupingBy(Address::kind, TreeMap::new, Collectors.counting()));
        if (counts.isEmpty()) {
            return "It asks for nothing.";
        }
        StringJoiner list = new StringJoiner(", ", "It has ", ".");
        counts.forEach((kind, count) -> list.add(count + " " + kind + (count == 1 ? "" : "s")));
        return list.toString();
    }

    private static ValueResolver resolving(
            SkepCommand skep, Components rooms, Map<String, String> sources, Map<String, Value> known, Collection<VariableInput> typed) {
        Diagnostics toldAlready = new Diagnostics(); // when the topology was read
        return new TopologyValueResolver(
                skep.directory(), skep.environment(), () -> sensitive(skep, rooms, sources, known, typed, toldAlready));
    }

    private static SortedMap<String, Value> sensitive(
            SkepCommand skep,
            Components rooms,
            Map<String, String> sources,
            Map<String, Value> known,
            Collection<VariableInput> typed,
            Diagnostics problems) {
        List<VariableInput> given = new ArrayList<>(variableFiles(skep.directory()));
        given.addAll(typed);
        return new TopologyReader(rooms.blocks(), skep.environment(), problems)
                .sensitive(skep.directory(), sources, known, given);
    }

    /** The files of variables that count without being named. */
    private static List<VariableInput> variableFiles(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return DirectoryFiles.variableFiles(files.toList()).stream()
                    .<VariableInput>map(VariableInput.InFile::new)
                    .toList();
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read the folder " + folder, failed);
        }
    }
}

package io.skep.cli.reference;

import io.skep.cli.reference.ReferenceEntry.ModuleEntry;
import io.skep.cli.reference.ReferenceEntry.VariableEntry;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.config.files.ShippedModules;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.files.TopologyShapes;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.config.source.ModuleSources;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides the entries of {@code skep explain} for modules and variables: the shipped modules, the modules that the
 * topology calls, and the topology's own variables.
 */
final class ModuleReference {
    static final String SHIPPED = "skep/";

    private final Path directory;
    private final TopologyFiles files;
    private final DocumentReader reader;

    /** A top-level block with one label, and the file that has its text. */
    private record NamedBlock(String name, Block block, SourceFile source) {
        Optional<String> text(String attribute) {
            return block.body().attribute(attribute).map(found -> text(found.expression()));
        }

        private String text(Expression expression) {
            return source.text()
                    .substring(
                            expression.range().start().offset(),
                            expression.range().end().offset());
        }

        Optional<String> string(String attribute) {
            return block.body()
                    .attribute(attribute)
                    .map(found -> found.expression() instanceof Literal.Text text
                            ? text.value().strip()
                            : text(found.expression()));
        }
    }

    ModuleReference(List<BlockType> types, Path directory) {
        // People look names up while their topology has errors, which are for `skep validate` to report.
        Diagnostics ignored = new Diagnostics();
        this.directory = directory;
        this.files = new TopologyFiles(types, new ArrayList<>(), ignored);
        this.reader = new DocumentReader(TopologyShapes.of(types), ignored);
    }

    List<ReferenceEntry> entries() {
        List<SourceFile> root = files.readIfPresent(directory);
        List<ModuleEntry> modules = new ArrayList<>();
        for (String name : ShippedModules.names()) {
            modules.add(module(SHIPPED + name, SHIPPED + name, ShippedModules.PREFIX + name));
        }
        modules.addAll(calledModules(root));

        List<ReferenceEntry> entries = new ArrayList<>();
        for (ModuleEntry module : modules) {
            entries.add(module);
            entries.addAll(module.variables());
        }
        entries.addAll(variables("var", root));
        return entries;
    }

    /** Leaves out a shipped module that is called by its own name, because it has an entry already. */
    private List<ModuleEntry> calledModules(List<SourceFile> root) {
        ModuleSources sources = ModuleSources.pinned(
                new ReferencedFiles(directory, Map.of(), new ArrayList<>()), new ModuleCache(directory)::isIntact);
        List<ModuleEntry> modules = new ArrayList<>();
        for (NamedBlock call : blocks(root, "module").toList()) {
            sources.directory(call.block(), "", _ -> {})
                    .filter(path -> !path.equals(ShippedModules.PREFIX + call.name()))
                    .ifPresent(path -> modules.add(module(
                            "module." + call.name(), call.string("source").orElse(path), path)));
        }
        return modules;
    }

    private ModuleEntry module(String path, String source, String moduleDirectory) {
        List<SourceFile> sources = files.readModule(directory, moduleDirectory);
        return new ModuleEntry(
                path,
                source,
                variables(path, sources),
                blocks(sources, "output").map(NamedBlock::name).toList());
    }

    private List<VariableEntry> variables(String owner, List<SourceFile> sources) {
        return blocks(sources, "variable")
                .map(variable -> new VariableEntry(
                        owner + "." + variable.name(),
                        variable.name(),
                        variable.string("type").orElse("any"),
                        variable.text("default").map(value -> maySetSecret(variable) ? "(sensitive value)" : value),
                        variable.string("description").orElse("")))
                .toList();
    }

    private static boolean maySetSecret(NamedBlock variable) {
        return Stream.of("sensitive", "ephemeral")
                .flatMap(flag -> variable.text(flag).stream())
                .anyMatch(flag -> !flag.equals("false"));
    }

    private Stream<NamedBlock> blocks(List<SourceFile> sources, String type) {
        return sources.stream()
                .flatMap(source -> reader.read(source).stream())
                .flatMap(document -> document.body().blocks(type).stream()
                        .filter(block -> block.labels().size() == 1)
                        .map(block -> new NamedBlock(block.labels().getFirst().text(), block, document.source())));
    }
}

package io.skep.cli.lsp.assist.names;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.cli.lsp.assist.sketch.FileSketch;
import io.skep.cli.lsp.document.EditorSnapshot;
import io.skep.cli.lsp.document.OpenDocuments;
import io.skep.cli.lsp.document.TextDocument;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.config.files.ShippedModules;
import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.config.source.ModuleSources;
import io.skep.plans.files.FormatTargets;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.lexer.Escapes;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds the files of topologies and modules by the same rules as skep's commands, and returns them as {@link
 * FileSketch} outlines. For an open file, the editor's text takes the place of the text on disk.
 */
public final class TopologySketches {
    private final List<BlockType> types;
    private final OpenDocuments documents;

    public TopologySketches(List<BlockType> types, OpenDocuments documents) {
        this.types = types;
        this.documents = documents;
    }

    /** Returns what a file is to skep, or empty if it is another tool's or is not written in HCL. */
    public Optional<FileRole> roleOf(Path file) {
        if (file.toString().endsWith(FormatTargets.VARIABLES_EXTENSION)) {
            return Optional.of(FileRole.VARIABLES);
        }
        if (file.toString().endsWith(".skeptest.hcl")) {
            return Optional.of(FileRole.TEST);
        }
        return Optional.of(FileRole.TOPOLOGY)
                .filter(_ -> topologyFiles(directoryOf(file)).contains(file))
                .filter(_ -> !file.toString().endsWith(".hcl") || !isInOtherToolsDirectory(file));
    }

    /** A file in which nothing has been saved yet may be the start of a topology, wherever it is. */
    private boolean isInOtherToolsDirectory(Path file) {
        EditorSnapshot disk = new EditorSnapshot(Map.of());
        boolean hasSavedItems = disk.find(file)
                .map(FileSketch::of)
                .filter(saved -> !saved.items().isEmpty())
                .isPresent();
        BooleanSupplier isRecognized = () -> reader().isRecognized(directoryOf(file));
        return hasSavedItems && !isRecognized.getAsBoolean() && !withUnsavedTexts(isRecognized::getAsBoolean);
    }

    /** Returns the keys of one section of a stack's Compose files, such as {@code services}. */
    List<LanguageElement> partsOf(BlockSketch stack, String section, ModuleSketch module) {
        return withUnsavedTexts(() -> new ComposeKeys(module, documents).of(stack, section));
    }

    private <T> T withUnsavedTexts(Supplier<T> reading) {
        return new Inspection(documents.snapshot().unsavedTexts()).run(reading::get);
    }

    /**
     * Returns the topology that a file belongs to. If the file's directory has no topology files, the parent directory
     * is used, because tests and variable files may be in a subdirectory.
     */
    ModuleSketch topologyOf(Path file) {
        Path directory = directoryOf(file);
        List<Path> files = topologyFiles(directory);
        if (files.isEmpty()) {
            directory = directoryOf(directory);
            files = topologyFiles(directory);
        }
        return sketch(directory, files);
    }

    /** Returns the module that a block calls, if it ships with skep, is local, or has been fetched. */
    Optional<ModuleSketch> calledBy(BlockSketch call, ModuleSketch caller) {
        Path base = caller.directory();
        // Accept every cached module without verifying it, because its files are only described and never evaluated.
        ModuleSources sources = ModuleSources.pinned(new ReferencedFiles(base, Map.of(), new ArrayList<>()), _ -> true);
        return sourceBlock(call)
                .flatMap(block -> sources.directory(block, "", _ -> {}))
                .map(path -> module(base, path));
    }

    private ModuleSketch module(Path base, String path) {
        List<SourceFile> sources = reader().readModule(base, path);
        if (!path.startsWith(ShippedModules.PREFIX)) {
            Path directory = base.resolve(path).normalize();
            return sketch(directory, withUnsaved(directory, base, sources));
        }
        List<FileSketch> files = sources.stream()
                .map(source -> FileSketch.of(new TextDocument(base, source.text())))
                .toList();
        return new ModuleSketch(base, files, /* isShipped= */ true);
    }

    /** Parses only the fields of a call that say where the module is, so that errors in the others do not matter. */
    private static Optional<Block> sourceBlock(BlockSketch call) {
        StringBuilder text = new StringBuilder("module \"called\" {\n");
        for (String name : List.of("source", "version")) {
            call.field(name)
                    .flatMap(FieldSketch::literalText)
                    .ifPresent(value -> text.append(name + " = " + Escapes.quote(value) + "\n"));
        }
        Body body = HclSyntax.parseHcl(new SourceFile("call.hcl", text + "}\n"), new Diagnostics())
                .body();
        return body.blocks().stream().findFirst();
    }

    private List<Path> topologyFiles(Path directory) {
        return withUnsaved(directory, directory, reader().readIfPresent(directory));
    }

    /**
     * Returns the paths of a directory's HCL files: those on disk, and new ones that exist only in the editor.
     *
     * @param base the directory that the names in {@code onDisk} are relative to
     */
    private List<Path> withUnsaved(Path directory, Path base, List<SourceFile> onDisk) {
        SortedSet<Path> files = new TreeSet<>();
        for (SourceFile source : onDisk) {
            if (Stream.of(".hcl", ".tf", ".tofu").anyMatch(source.name()::endsWith)) {
                files.add(base.resolve(source.name()).normalize());
            }
        }
        for (Path open : documents.snapshot().buffers().keySet()) {
            if (directory.equals(open.getParent()) && !Files.exists(open) && reader().wouldRead(open)) {
                files.add(open);
            }
        }
        return List.copyOf(files);
    }

    private ModuleSketch sketch(Path directory, List<Path> files) {
        List<FileSketch> sketches = files.stream()
                .map(documents::find)
                .flatMap(Optional::stream)
                .map(FileSketch::of)
                .toList();
        return new ModuleSketch(directory, sketches, /* isShipped= */ false);
    }

    /** Returns a reader whose diagnostics are discarded, because the background checks report the same problems. */
    private TopologyFiles reader() {
        return new TopologyFiles(types, new ArrayList<>(), new Diagnostics());
    }

    private static Path directoryOf(Path file) {
        return Objects.requireNonNullElse(file.getParent(), file);
    }
}

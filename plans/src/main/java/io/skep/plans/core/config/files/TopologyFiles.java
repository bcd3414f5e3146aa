package io.skep.plans.core.config.files;

import io.skep.plans.core.config.BlockType;
import io.skep.plans.hcl.data.YamlSpaces;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.UserFiles;
import io.skep.plans.topology.WorkspaceFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and reads the files of a topology, and keeps them so that diagnostics can quote their lines. */
public final class TopologyFiles {

    private static final List<String> SINGLE_FILE_NAMES = List.of("topology.yaml", "topology.yml", "topology.json");

    private static final Pattern LONE_CARRIAGE_RETURN = Pattern.compile("\r[^\r\n]");

    private final List<BlockType> types;
    private final List<SourceFile> loadedFiles;
    private final Diagnostics diagnostics;

    /**
     * Creates a reader that knows no block types. Use it only for variable files and shipped modules, where skep's
     * files need not be told apart from other tools' files.
     */
    public TopologyFiles(List<SourceFile> loadedFiles, Diagnostics diagnostics) {
        this(List.of(), loadedFiles, diagnostics);
    }

    /**
     * Creates a reader.
     *
     * @param types the registered block types, by which skep's {@code .hcl} files are told apart from other tools'
     *     files
     * @param loadedFiles the list to which each topology file is added when it is read
     */
    public TopologyFiles(List<BlockType> types, List<SourceFile> loadedFiles, Diagnostics diagnostics) {
        this.types = types;
        this.loadedFiles = loadedFiles;
        this.diagnostics = diagnostics;
    }

    /**
     * Reads the given file, or the topology files of the given directory. Reports an error if there is no topology or
     * more than one.
     */
    public List<SourceFile> readTopology(Path fileOrDirectory) {
        if (!Inspection.isDirectory(fileOrDirectory)) {
            return readAndKeep(fileOrDirectory).stream().toList();
        }
        List<SourceFile> sources = readDirectory(fileOrDirectory, "");
        if (sources.isEmpty() && !diagnostics.hasErrors()) {
            List<Path> files = list(fileOrDirectory);
            diagnostics.add(Diagnostic.error(
                            "No topology",
                            "The directory " + fileOrDirectory
                                    + " contains no *.hcl file, topology.yaml or topology.json.")
                    .withHint(howToStart(files)));
        }
        return sources;
    }

    private static String howToStart(List<Path> files) {
        List<Diagnostic> miscased = MisnamedFiles.ofTopology(files);
        if (!miscased.isEmpty()) {
            return miscased.getFirst().explanation();
        }
        return terraformFiles(files).isEmpty()
                ? OtherToolsFormats.howToStart(
                        files.stream().map(TopologyFiles::name).toList())
                : "If you wrote the .tf files for skep, rename them to *.hcl. To take over the"
                        + " Terraform configuration in it, run `skep adopt -terraform=.`.";
    }

    /**
     * Returns whether a directory clearly holds a topology or a module, because a file has one of skep's names or
     * blocks. If not, its {@code .hcl} files are probably another tool's, such as Vault policies. The read methods do
     * not make this check.
     */
    public boolean isRecognized(Path directory) {
        List<Path> files = Inspection.isDirectory(directory) ? list(directory) : List.of();
        return files.stream().anyMatch(file -> SINGLE_FILE_NAMES.contains(name(file)))
                || new OtherToolsFiles(TopologyShapes.of(types))
                        .includeOwn(files.stream()
                                .filter(file -> name(file).endsWith(".hcl"))
                                .toList());
    }

    /** Reads the topology files of a directory. It is not an error if there are none. */
    public List<SourceFile> readIfPresent(Path directory) {
        return Inspection.isDirectory(directory) ? readDirectory(directory, "") : List.of();
    }

    /**
     * Reads the files of the module directory {@code path} and prefixes their names with it. Returns an empty list if
     * the directory does not exist.
     */
    public List<SourceFile> readModule(Path topologyDirectory, String path) {
        Path directory = ShippedModules.locate(path).orElseGet(() -> topologyDirectory.resolve(path));
        return Inspection.isDirectory(directory) ? readDirectory(directory, path + "/") : List.of();
    }

    /** Returns whether skep would read an {@code .hcl} file that does not exist yet, judging only by its name. */
    public boolean wouldRead(Path file) {
        return name(file).endsWith(".hcl") && !isMetadata(file) && !OtherToolsFiles.isUsualName(file);
    }

    /**
     * Reads the topology files of one directory.
     *
     * @param prefix a module's path followed by a slash, or empty for the topology's own directory
     */
    private List<SourceFile> readDirectory(Path directory, String prefix) {
        List<Path> files = list(directory);
        boolean hasTerraformFiles = !terraformFiles(files).isEmpty();
        boolean isTerraformRoot = prefix.isEmpty() && hasTerraformFiles && TerraformRoot.isEnabledIn(directory);
        OtherToolsFiles others = new OtherToolsFiles(TopologyShapes.of(types));
        List<Path> hcl = others.removeFrom(
                files.stream()
                        .filter(file -> name(file).endsWith(".hcl"))
                        .filter(file -> !isTerraformRoot || others.hasTopologyBlock(file))
                        .toList(),
                /* mayBeTerraform= */ !prefix.isEmpty() && hasTerraformFiles);
        List<Path> singleFiles = files.stream()
                .filter(file -> SINGLE_FILE_NAMES.contains(name(file)))
                .toList();
        if (singleFiles.size() > 1 || (!singleFiles.isEmpty() && !hcl.isEmpty())) {
            diagnostics.add(Diagnostic.error(
                    "More than one topology",
                    "The directory " + directory + " contains both " + name(singleFiles.getFirst()) + " and "
                            + name(hcl.isEmpty() ? singleFiles.getLast() : hcl.getFirst())
                            + ". Specify which file to read."));
            return List.of();
        }
        // Terraform's files are read in a module that has no skep files, and in a root that sets terraform_files.
        // Anywhere else they are left to Terraform.
        boolean isTerraformModule = !prefix.isEmpty() && hcl.isEmpty() && singleFiles.isEmpty();
        List<Path> terraform = isTerraformModule || isTerraformRoot ? terraformFiles(files) : List.of();
        // Without any file, the error for a missing topology names them.
        if (!prefix.isEmpty() || !hcl.isEmpty() || !singleFiles.isEmpty()) {
            MisnamedFiles.ofModule(files, prefix, isTerraformModule || isTerraformRoot)
                    .forEach(diagnostics::add);
            MisnamedFiles.withMistakenExtension(
                            files.stream()
                                    .filter(file -> !(isTerraformModule || isTerraformRoot)
                                            || !name(file).endsWith(".tf"))
                                    .toList(),
                            prefix)
                    .forEach(diagnostics::add);
        }
        return Stream.of(terraform, hcl, singleFiles)
                .flatMap(List::stream)
                .flatMap(file -> readAndKeep(file, prefix + name(file)).stream())
                .toList();
    }

    /** As in OpenTofu, a {@code .tofu} file hides the {@code .tf} file of the same name. */
    private static List<Path> terraformFiles(List<Path> files) {
        return files.stream()
                .filter(file ->
                        SourceRange.isTerraformFile(name(file)) && !name(file).startsWith("."))
                .filter(file -> {
                    Path tofu = file.resolveSibling(name(file).replaceFirst("\\.tf(\\.json)?$", ".tofu$1"));
                    return tofu.equals(file) || !files.contains(tofu);
                })
                .toList();
    }

    /** Returns the automatically loaded variable files of a directory, from lowest to highest precedence. */
    public List<Path> variableFiles(Path directory, WorkspaceFiles workspace) {
        List<Path> files = list(directory);
        return Stream.concat(
                        selectVariableFiles(files).stream(),
                        files.stream()
                                .filter(file -> workspace.isVariableFile(name(file)))
                                .sorted())
                .toList();
    }

    /** Like {@link #variableFiles}, for the variable files that Terraform loads automatically. */
    List<Path> terraformVariableFiles(Path directory) {
        return TerraformRoot.selectVariableFiles(list(directory));
    }

    /** Reads every {@code .hcl} file of a directory, whichever tool it belongs to. */
    List<SourceFile> readAllHcl(Path directory) {
        return list(directory).stream()
                .filter(file -> name(file).endsWith(".hcl"))
                .flatMap(file -> decode(file, name(file)).stream())
                .toList();
    }

    /** Reads a file. Reports an error and returns empty if it cannot be read. */
    private Optional<SourceFile> readAndKeep(Path file) {
        return readAndKeep(file, name(file));
    }

    /** Reads a variable file. It is not kept for diagnostics, because any of its lines may hold a sensitive value. */
    Optional<SourceFile> readVariableFile(Path file) {
        return decode(file, name(file));
    }

    private Optional<SourceFile> readAndKeep(Path file, String displayName) {
        Optional<SourceFile> source = decode(file, displayName);
        source.ifPresent(loadedFiles::add);
        return source;
    }

    private Optional<SourceFile> decode(Path file, String displayName) {
        try {
            SourceFile source = new SourceFile(displayName, UserFiles.readText(file));
            refuseLoneCarriageReturn(source);
            if (name(file).matches(".*\\.ya?ml")) {
                YamlSpaces.inValidFile(source).ifPresent(diagnostics::add);
            }
            return Optional.of(source);
        } catch (NoSuchFileException e) {
            diagnostics.add(Diagnostic.error("No such file", "The file or directory " + file + " does not exist."));
        } catch (UserFiles.InvalidEncodingException e) {
            diagnostics.add(
                    Diagnostic.error("Not UTF-8", "The file " + file + " is not UTF-8 text: " + e.getMessage() + "."));
        } catch (IOException e) {
            diagnostics.add(
                    Diagnostic.error("Cannot read file", "Reading " + file + " failed: " + UserFiles.reason(e) + "."));
        }
        return Optional.empty();
    }

    /** In HCL, a comment that ends in a lone carriage return swallows the lines after it, and their resources would be destroyed. */
    private void refuseLoneCarriageReturn(SourceFile source) {
        Matcher carriageReturn = LONE_CARRIAGE_RETURN.matcher(source.text());
        boolean isHcl =
                !SINGLE_FILE_NAMES.contains(source.name()) && !source.name().endsWith(".json");
        if (isHcl && source.text().indexOf('\r') >= 0 && carriageReturn.find()) {
            long line = 1
                    + source.text()
                            .chars()
                            .limit(carriageReturn.start())
                            .filter(character -> character == '\n')
                            .count();
            diagnostics.add(
                    Diagnostic.error(
                            "Unsupported line ending",
                            source.name() + ", line " + line
                                    + ": a carriage return without a line feed does not end the line. Save the file with LF or CRLF."));
        }
    }

    private List<Path> list(Path directory) {
        try {
            return Inspection.filesIn(directory).stream()
                    .filter(file -> !isMetadata(file))
                    .toList();
        } catch (IOException e) {
            diagnostics.add(
                    Diagnostic.error("Directory cannot be read", "Reading " + directory + " failed: " + e + "."));
            return List.of();
        }
    }

    private static String name(Path file) {
        return Optional.ofNullable(file.getFileName()).map(Path::toString).orElse("");
    }

    /** Returns whether a file has a name under which it may be read as part of a module. */
    public static boolean mayBeSource(Path file) {
        return name(file).endsWith(".hcl")
                || SourceRange.isTerraformFile(name(file))
                || SINGLE_FILE_NAMES.contains(name(file));
    }

    /** Selects the variable files that every workspace loads, from lowest to highest precedence. */
    public static List<Path> selectVariableFiles(List<Path> files) {
        return Stream.of("skep\\.skepvars(\\.json)?", ".*\\.auto\\.skepvars(\\.json)?")
                .flatMap(pattern -> files.stream()
                        .filter(file -> !isMetadata(file) && name(file).matches(pattern))
                        .sorted())
                .toList();
    }

    /**
     * Returns whether a file is a macOS resource fork or an editor's lock file. Their names end like the name of the
     * original file, so they would otherwise be loaded.
     */
    public static boolean isMetadata(Path file) {
        return name(file).startsWith("._") || name(file).startsWith(".#");
    }
}

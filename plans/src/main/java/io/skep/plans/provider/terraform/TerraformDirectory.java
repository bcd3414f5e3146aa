package io.skep.plans.provider.terraform;

import io.skep.plans.core.config.files.TopologyFiles;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Expression;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.UserFiles;
import io.skep.plans.text.value.Conversions;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What Terraform or OpenTofu keeps in a working directory, as it concerns one workspace. Only reads. */
public record TerraformDirectory(Path directory, String workspace) {

    private static final String STATE = "terraform.tfstate";

    /** A {@code backend} or {@code cloud} block, with the settings that are known without evaluation. */
    public record BackendBlock(String type, Entries settings) {

        static final BackendBlock LOCAL = new BackendBlock("local", Entries.NONE);

        public boolean isLocal() {
            return type.equals(LOCAL.type);
        }
    }

    /** Returns the files of the root module. */
    public List<Path> files() {
        return LocalDirectory.list(directory).stream()
                .filter(file -> SourceRange.isTerraformFile(file.toString()) && !TopologyFiles.isMetadata(file))
                .sorted()
                .toList();
    }

    /** Returns the backend. What {@code init} recorded also has the settings of {@code -backend-config}. */
    public BackendBlock backend() {
        Optional<BackendBlock> recorded = readIfPresent(
                        directory.resolve(".terraform").resolve(STATE))
                .flatMap(TerraformState::parseJson)
                .map(document -> Values.entriesOf(document, "backend"))
                .flatMap(backend -> Values.textOf(backend, "type")
                        .map(type -> new BackendBlock(type, Values.entriesOf(backend, "config"))));
        return recorded.orElseGet(this::declaredBackend);
    }

    /** Returns the backend that the files declare. An override file wins over the others. */
    private BackendBlock declaredBackend() {
        List<BackendBlock> declared = files().stream()
                .sorted(Comparator.comparing(TerraformDirectory::isOverride))
                .flatMap(TerraformDirectory::backendsIn)
                .toList();
        return declared.isEmpty() ? BackendBlock.LOCAL : declared.getLast();
    }

    private static boolean isOverride(Path file) {
        return String.valueOf(file.getFileName()).matches("(.*_)?override\\..*");
    }

    private static List<BackendBlock> backendsInJson(String text) {
        List<BackendBlock> backends = new ArrayList<>();
        Value terraformBlocks =
                TerraformState.parseJson(text).orElse(Entries.NONE).get("terraform");
        for (Entries terraform : bodies(terraformBlocks).toList()) {
            bodies(terraform.get("cloud")).forEach(body -> backends.add(new BackendBlock("cloud", body)));
            for (Entries byType : bodies(terraform.get("backend")).toList()) {
                byType.entries()
                        .forEach((type, blocks) ->
                                bodies(blocks).forEach(body -> backends.add(new BackendBlock(type, body))));
            }
        }
        return backends;
    }

    /** Returns the backends of a file, as far as it parses. */
    private static Stream<BackendBlock> backendsIn(Path file) {
        String text = readLeniently(file);
        if (file.toString().endsWith(".json")) {
            return backendsInJson(text).stream();
        }
        return HclSyntax.parseHcl(new SourceFile(file.toString(), text), new Diagnostics())
                .body()
                .blocks("terraform")
                .stream()
                .flatMap(block -> block.body().blocks().stream())
                .filter(block -> block.type().equals("backend") || block.type().equals("cloud"))
                .map(TerraformDirectory::toBackend);
    }

    /**
     * Returns a file's text, or an empty string if it cannot be read. Every plan reads these files, so one that is not
     * the topology's must not make it fail.
     */
    static String readLeniently(Path file) {
        try {
            return UserFiles.decodeLeniently(UserFiles.readBytes(file));
        } catch (IOException _) {
            return "";
        }
    }

    /** In JSON, a block is an object or a list of them. */
    private static Stream<Entries> bodies(Value blocks) {
        return Conversions.toList(blocks).orElse(List.of(blocks)).stream()
                .filter(Entries.class::isInstance)
                .map(Entries.class::cast);
    }

    private static BackendBlock toBackend(Block block) {
        TreeMap<String, Value> settings = new TreeMap<>();
        block.body().attributes().forEach(attribute -> settings.put(attribute.name(), literal(attribute.expression())));
        return new BackendBlock(
                block.labels().isEmpty()
                        ? block.type()
                        : block.labels().getFirst().text(),
                new Entries(settings));
    }

    private static Value literal(Expression expression) {
        if (expression instanceof ObjectConstructor object) {
            TreeMap<String, Value> entries = new TreeMap<>();
            object.entries()
                    .forEach(entry -> Conversions.toText(literal(entry.key()))
                            .ifPresent(key -> entries.put(key.text(), literal(entry.value()))));
            return new Entries(entries);
        }
        return expression instanceof Literal.Text text ? Values.text(text.value()) : OpaqueValues.UNKNOWN;
    }

    /** Returns where the local backend keeps this workspace's state. */
    public Path stateFile() {
        return stateFile(backend());
    }

    Path stateFile(BackendBlock backend) {
        Entries settings = backend.isLocal() ? backend.settings() : Entries.NONE;
        return workspace.equals(Workspace.DEFAULT)
                ? directory.resolve(Values.textOf(settings, "path").orElse(STATE))
                : directory
                        .resolve(Values.textOf(settings, "workspace_dir").orElse(STATE + ".d"))
                        .resolve(workspace)
                        .resolve(STATE);
    }

    /** Reads the state of the local backend, and refuses if that is not the backend in use. */
    public TerraformState localState() {
        BackendBlock backend = backend();
        Path file = stateFile(backend);
        if (!backend.isLocal()) {
            throw new UserError(
                    "Terraform keeps this state in its " + backend.type() + " backend, which skep does not read."
                            + (Files.exists(file) ? " The local " + STATE + " is a stale copy." : ""),
                    TerraformState.pullAdvice());
        }
        if (Files.notExists(file)) {
            throw new UserError(
                    "There is no Terraform state at " + file + ".",
                    NextStep.manual("Run the command in the directory of the .tf files, in the workspace that has the"
                            + " state, or name the state's file with -terraform=FILE."));
        }
        return read(file);
    }

    /** Reads a state file. */
    public static TerraformState read(Path file) {
        return TerraformState.parse(
                readIfPresent(file).orElseThrow(() -> new UserError("There is no file " + file + ".")),
                String.valueOf(file.getFileName()));
    }

    /** Refuses to go on in another workspace than Terraform's, because expressions may use its name. */
    public void requireSameWorkspace(Map<String, String> environment) {
        String selected = Optional.ofNullable(environment.get("TF_WORKSPACE"))
                .or(() -> readIfPresent(directory.resolve(".terraform/environment")))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .orElse(Workspace.DEFAULT);
        if (!selected.equals(workspace)) {
            throw new UserError(
                    "Terraform is in the workspace \"" + selected + "\", and skep is in \"" + workspace + "\".",
                    NextStep.manual("Select the same one in both: `skep workspace select -or-create " + selected
                            + "`, or `tofu workspace select " + workspace + "`."));
        }
    }

    /** Refuses a state if this directory shows that a run has changed the objects since, or may be doing so. */
    public void requireCurrent(TerraformState state) {
        Path file = stateFile();
        Path lock = file.resolveSibling("." + file.getFileName() + ".lock.info");
        if (Files.exists(lock)) {
            throw new UserError(
                    "The Terraform state is locked (" + lock + "). A run is in progress, or one was killed and left"
                            + " the state half applied.",
                    NextStep.manual("Wait for it. If none runs, run `tofu plan`, which removes the lock and shows what"
                            + " that run left."));
        }
        Path errored = directory.resolve("errored.tfstate");
        for (Path other : List.of(errored, file, file.resolveSibling(file.getFileName() + ".backup"))) {
            // An encrypted state shows these two in clear.
            Entries header =
                    readIfPresent(other).flatMap(TerraformState::parseJson).orElse(Entries.NONE);
            long serial = Values.longOf(header, "serial").orElse(-1L);
            if (header.get("lineage").equals(Values.text(state.lineage())) && serial > state.serial()) {
                throw new UserError(
                        "The Terraform state is stale: it has serial " + state.serial() + ", and " + other
                                + " has serial " + serial + ".",
                        NextStep.manual(
                                other.equals(errored)
                                        ? "An apply could not store its result. Run `tofu state push errored.tfstate` first."
                                        : "Take over the newer state, or move it away if it is the wrong one."));
            }
        }
    }

    static Optional<String> readIfPresent(Path file) {
        try {
            return Files.exists(file) && !Files.isDirectory(file)
                    ? Optional.of(UserFiles.decode(UserFiles.readStored(file)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UserError("Cannot read " + file + ": " + UserFiles.reason(e) + ".", e);
        }
    }
}

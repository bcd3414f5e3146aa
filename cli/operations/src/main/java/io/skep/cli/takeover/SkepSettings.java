package io.skep.cli.takeover;

import io.skep.plans.core.config.blocks.SkepBlockReader;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.files.GeneratedFiles;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.provider.terraform.TerraformDirectory;
import io.skep.plans.provider.terraform.TerraformState;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.HclLiterals;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.ValuePrinter;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code skep} block with which a Terraform directory becomes a topology.
 *
 * @param edits the new text of each file to write
 * @param notes what the user should know about the state's place
 */
public record SkepSettings(SortedMap<String, String> edits, List<String> notes, boolean isNewTopology) {

    private static final String FILE = "skep.hcl";
    private static final Map<String, String> CREDENTIALS = Map.of(
            "s3",
            "the AWS environment or a profile",
            "pg",
            "PGUSER and PGPASSWORD",
            "http",
            "SKEP_HTTP_USERNAME and SKEP_HTTP_PASSWORD");
    private static final String READ_FILES = "terraform_files = true\n";

    /**
     * Returns the settings. An existing topology keeps its name and its backend.
     *
     * @param topology the directory's own topology files, if it has any
     */
    public static SkepSettings of(TerraformDirectory terraform, TerraformState state, List<SourceFile> topology) {
        List<SourceFile> own = topology.stream()
                .filter(file -> !SourceRange.isTerraformFile(file.name()))
                .toList();
        if (own.isEmpty() && terraform.files().isEmpty()) {
            throw new UserError(
                    terraform.directory()
                            + " has neither .tf files nor a topology, so every object would be destroyed.",
                    NextStep.manual("Run the command in the directory of the .tf files, or name that with -chdir."));
        }
        if (own.isEmpty()) {
            return create(terraform);
        }
        // No edit is needed if the topology already includes .tf files, if there are no .tf files, or if the topology
        // has its own copies of Terraform's blocks.
        if (own.size() < topology.size() || terraform.files().isEmpty() || declaresAny(own, state)) {
            return new SkepSettings(new TreeMap<>(), List.of(), false);
        }
        if (own.stream().anyMatch(file -> !file.name().endsWith(".hcl"))) {
            throw new UserError(
                    "A topology in " + own.getFirst().name() + " cannot be combined with .tf files.",
                    NextStep.manual("Write it in HCL, or move the Terraform files into a directory of their own."));
        }
        List<String> notes = terraform.backend().isLocal()
                ? List.of()
                : List.of("The " + terraform.backend().type() + " backend is not used: the topology keeps its own.");
        for (SourceFile file : own) {
            for (Block block : blocks(file, "skep")) {
                if (block.body().attribute("terraform_files").isPresent()) {
                    throw new UserError("Set terraform_files = true in the skep block of " + file.name() + ".");
                }
                int start = file.text().indexOf('{', block.header().end().offset() - 1) + 1;
                int end = block.range().end().offset() - 1;
                return new SkepSettings(
                        formatted(
                                file.name(),
                                file.text().substring(0, start) + "\n" + READ_FILES
                                        + file.text().substring(start, end).strip() + "\n"
                                        + file.text().substring(end)),
                        notes,
                        false);
            }
        }
        new GeneratedFiles(terraform.directory()).requireAbsent(FILE);
        return new SkepSettings(formatted(FILE, "skep {\n" + READ_FILES + "}\n"), notes, false);
    }

    /** Returns whether the topology has copies of Terraform's blocks, as it does after the files were renamed. */
    private static boolean declaresAny(List<SourceFile> files, TerraformState state) {
        Set<List<String>> labels = state.instances().stream()
                .map(instance ->
                        instance.address().withoutDeposedSuffix().levels().getFirst())
                .map(top -> top.isModule() ? List.of(top.name()) : List.of(top.kind(), top.name()))
                .collect(Collectors.toSet());
        return files.stream()
                .flatMap(file -> Stream.of("resource", "module").flatMap(type -> blocks(file, type).stream()))
                .anyMatch(block -> labels.contains(
                        block.labels().stream().map(label -> label.text()).toList()));
    }

    private static List<Block> blocks(SourceFile file, String type) {
        return HclSyntax.parseHcl(file, new Diagnostics()).body().blocks(type);
    }

    private static SortedMap<String, String> formatted(String file, String text) {
        return new TreeMap<>(Map.of(file, GeneratedFiles.format(file, text)));
    }

    private static SkepSettings create(TerraformDirectory terraform) {
        new GeneratedFiles(terraform.directory()).requireAbsent(FILE);
        TerraformDirectory.BackendBlock backend = terraform.backend();
        Optional<String> block = equivalent(backend);
        String text = "skep {\nname = " + ValuePrinter.quote(SkepBlockReader.nameOfDirectory(terraform.directory()))
                + "\n" + READ_FILES
                + block.map(found -> "\nstate {\n" + found + "}\n").orElse("") + "}\n";
        String note = block.isPresent()
                ? "skep's state is in the same " + backend.type() + " backend as Terraform's, beside it. " + FILE
                        + " has the settings, but no credentials: skep takes those from "
                        + CREDENTIALS.get(backend.type()) + "."
                : "skep has no " + backend.type()
                        + " backend, so its state is in .skep. To share it, add a state block and run"
                        + " `skep state migrate`.";
        return new SkepSettings(formatted(FILE, text), backend.isLocal() ? List.of() : List.of(note), true);
    }

    /**
     * Returns a backend block for the storage that Terraform uses, or empty if skep has no such backend. The block
     * keeps skep's state apart from Terraform's, for example under the S3 key {@code prod.skep} beside {@code
     * prod.tfstate}. It contains no credentials.
     */
    private static Optional<String> equivalent(TerraformDirectory.BackendBlock backend) {
        Entries given = backend.settings();
        return switch (backend.type()) {
            case "s3" ->
                Optional.of(block(
                        "s3",
                        Map.of(
                                "bucket", Optional.of(required(backend, "bucket")),
                                "key",
                                        Optional.of(
                                                required(backend, "key").replaceFirst("(\\.tfstate)?$", "") + ".skep"),
                                "region", Values.textOf(given, "region"),
                                "profile", Values.textOf(given, "profile"),
                                "endpoint",
                                        Values.textOf(Values.entriesOf(given, "endpoints"), "s3")
                                                .or(() -> Values.textOf(given, "endpoint")))));
            case "pg" ->
                Optional.of(block(
                        "postgres",
                        Map.of(
                                "key",
                                Optional.of(Values.textOf(given, "schema_name").orElse("terraform_remote_state")),
                                "url",
                                Optional.of(withoutPassword(required(backend, "conn_str"))
                                        .replaceFirst("^postgres:", "postgresql:")))));
            case "http" -> {
                String address = withoutPassword(required(backend, "address"));
                String own = address.replaceFirst("/?(\\?|$)", "-skep$1");
                // Keep the lock address only if it starts with the state's address, so that it can be renamed in the
                // same way. Any other address would stay as it is, and skep might then share Terraform's lock.
                Optional<String> lock = Values.textOf(given, "lock_address")
                        .map(SkepSettings::withoutPassword)
                        .filter(other -> other.startsWith(address))
                        .map(other -> own + other.substring(address.length()));
                if (!address.matches("\\w+://[^/?]+/[^?]*[^/?]/?")) {
                    throw cannotTranslate(backend, "does not name the state in the path of its address");
                }
                yield Optional.of(block(
                        "http",
                        Map.of(
                                "address", Optional.of(own),
                                "lock_address", lock,
                                "lock_method", lock.flatMap(_ -> Values.textOf(given, "lock_method")),
                                "unlock_method", lock.flatMap(_ -> Values.textOf(given, "unlock_method")),
                                "update_method", Values.textOf(given, "update_method"))));
            }
            default -> Optional.empty();
        };
    }

    private static String withoutPassword(String url) {
        if (!url.matches("\\w+://.*")) {
            throw new UserError("The backend's address is not a URL.", writeItYourself());
        }
        return url.replaceFirst("^(\\w+://)[^/]*@", "$1")
                .replaceAll("(?<=[?&])(ssl)?password=[^&]*&?", "")
                .replaceFirst("[?&]$", "");
    }

    private static String required(TerraformDirectory.BackendBlock backend, String name) {
        return Values.textOf(backend.settings(), name)
                .orElseThrow(() ->
                        cannotTranslate(backend, "has no literal " + name + ", and `tofu init` has recorded none"));
    }

    private static UserError cannotTranslate(TerraformDirectory.BackendBlock backend, String reason) {
        return new UserError(
                "Cannot tell where to keep skep's state: the " + backend.type() + " backend " + reason + ".",
                writeItYourself());
    }

    private static NextStep writeItYourself() {
        return NextStep.manual("Write " + FILE
                + " yourself, as skep { name = \"...\" }, with a state block unless the state is to be local.");
    }

    private static String block(String type, Map<String, Optional<String>> attributes) {
        return new TreeMap<>(attributes)
                .entrySet().stream()
                        .flatMap(attribute -> attribute
                                .getValue()
                                .filter(text -> !text.isEmpty())
                                .map(text -> attribute.getKey() + " = " + HclLiterals.string(text) + "\n")
                                .stream())
                        .collect(Collectors.joining("", type + " {\n", "}\n"));
    }
}

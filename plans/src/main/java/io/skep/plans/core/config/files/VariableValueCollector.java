package io.skep.plans.core.config.files;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.scope.VariableValue;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.PastedText;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Dialect;
import io.skep.plans.hcl.syntax.Expression.ObjectConstructor;
import io.skep.plans.hcl.syntax.Expression.ObjectEntry;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.topology.WorkspaceFiles;
import io.skep.plans.warning.TopologyWarnings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the values provided for variables, from lowest to highest precedence: the environment, {@code
 * skep.skepvars}, {@code *.auto.skepvars}, the workspace's own file, then {@code -var} and {@code -var-file} in command-line order.
 *
 * <p>A topology that includes a {@link TerraformRoot} also reads Terraform's inputs. {@code TF_VAR_} variables rank
 * just below {@code SKEP_VAR_} variables, and Terraform's variable files rank just below skep's.
 */
public final class VariableValueCollector {

    private static final String ENVIRONMENT_PREFIX = "SKEP_VAR_";
    private static final String TERRAFORM_PREFIX = "TF_VAR_";

    private final Set<String> declaredNames;
    private final TopologyFiles files;
    private final Diagnostics diagnostics;
    private final Map<String, VariableValue> values = new TreeMap<>();

    private final List<Path> filesRead = new ArrayList<>();
    private final boolean mayBeSensitive;
    private final boolean isTerraformRoot;

    public VariableValueCollector(Declarations declarations, TopologyFiles files, Diagnostics diagnostics) {
        this.declaredNames = declarations.variables().keySet();
        this.mayBeSensitive = declarations.hasSensitiveVariable();
        this.isTerraformRoot = declarations.isTerraformRoot();
        this.files = files;
        this.diagnostics = diagnostics;
    }

    public Map<String, VariableValue> values() {
        return values;
    }

    public List<Path> filesRead() {
        return List.copyOf(filesRead);
    }

    public void addEnvironment(Map<String, String> environment) {
        if (isTerraformRoot) {
            addEnvironment(environment, TERRAFORM_PREFIX);
        }
        addEnvironment(environment, ENVIRONMENT_PREFIX);
    }

    private void addEnvironment(Map<String, String> environment, String prefix) {
        for (String name : declaredNames) {
            String text = environment.get(prefix + name);
            if (text != null) {
                values.put(name, new VariableValue.Raw(text, prefix + name));
            }
        }
    }

    /** Adds the automatically loaded variable files of a directory. */
    public void addDirectory(Path directory, WorkspaceFiles workspace) {
        addTerraformFiles(directory);
        files.variableFiles(directory, workspace).forEach(this::addFile);
    }

    /** Adds the variable files that Terraform loads automatically. Does nothing without a {@link TerraformRoot}. */
    public void addTerraformFiles(Path directory) {
        if (isTerraformRoot) {
            files.terraformVariableFiles(directory).forEach(this::addFile);
        }
    }

    public void addInputs(Collection<VariableInput> inputs) {
        for (VariableInput input : inputs) {
            switch (input) {
                case VariableInput.VarFile(Path file) -> addFile(file);
                case VariableInput.Flag(String name, String text) -> addFlag(name, text);
                case VariableInput.Computed(String name, Value value, SourceRange range) ->
                    add(name, range, new VariableValue.Computed(value, range));
            }
        }
    }

    private void addFlag(String name, String text) {
        if (!declaredNames.contains(name)) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown variable", "There is no variable named \"" + name + "\", but -var sets it.");
            diagnostics.add(diagnostic.suggesting(name, declaredNames));
            return;
        }
        values.put(name, new VariableValue.Raw(text, "-var " + name));
    }

    private void addFile(Path file) {
        filesRead.add(file);
        files.readVariableFile(file).ifPresent(source -> {
            Diagnostics syntaxDiagnostics = new Diagnostics();
            List<AttributeSyntax> attributes = source.text().stripLeading().startsWith("{")
                    ? parseObject(source, syntaxDiagnostics)
                    : parseBody(source, syntaxDiagnostics);
            PastedText.causeOf(source, syntaxDiagnostics)
                    .ifPresentOrElse(
                            diagnostics::add,
                            () -> syntaxDiagnostics.forEach(
                                    problem -> diagnostics.add(mayBeSensitive ? problem.redacted() : problem)));
            // After a syntax error, part of a sensitive value may have been parsed as a name. Skip undeclared names so
            // that no error quotes them.
            attributes.stream()
                    .filter(attribute -> declaredNames.contains(attribute.name())
                            || !(mayBeSensitive && syntaxDiagnostics.hasErrors()))
                    .forEach(this::add);
        });
    }

    /**
     * Returns the syntax of a variable file. Terraform accepts any file name after {@code -var-file}, so with a {@link
     * TerraformRoot} every file that is not named {@code *.skepvars} or {@code *.skepvars.json} is read as Terraform's.
     */
    private Dialect dialectOf(SourceFile source) {
        return isTerraformRoot && !source.name().matches(".*\\.skepvars(\\.json)?") ? Dialect.TERRAFORM : Dialect.SKEP;
    }

    private List<AttributeSyntax> parseBody(SourceFile source, Diagnostics syntaxDiagnostics) {
        var body =
                HclSyntax.parseHcl(source, dialectOf(source), syntaxDiagnostics).body();
        for (Block block : body.blocks()) {
            diagnostics.error("Unexpected block", "A variable file may contain only attributes.", block.header());
        }
        return body.attributes();
    }

    /**
     * Parses a file that contains one object: as JSON if possible, or else as an HCL object, which allows comments and
     * trailing commas.
     */
    private List<AttributeSyntax> parseObject(SourceFile source, Diagnostics syntaxDiagnostics) {
        Diagnostics jsonDiagnostics = new Diagnostics();
        DocumentReader reader = new DocumentReader(BlockShapes.NONE, jsonDiagnostics);
        Body json = (dialectOf(source) == Dialect.TERRAFORM ? reader.readLiteralJson(source) : reader.readJson(source))
                .body();
        if (!jsonDiagnostics.hasErrors()) {
            return json.attributes();
        }
        var expression = HclSyntax.parseExpression(source, syntaxDiagnostics).orElse(null);
        if (!(expression instanceof ObjectConstructor object)) {
            if (expression != null) {
                diagnostics.error(
                        "Invalid variable file",
                        "A variable file must contain attributes or a single object.",
                        expression.range());
            }
            return List.of();
        }
        List<AttributeSyntax> attributes = new ArrayList<>();
        for (ObjectEntry entry : object.entries()) {
            if (entry.key() instanceof Literal.Text name) {
                attributes.add(new AttributeSyntax(name.value(), name.range(), entry.value(), entry.range()));
            } else {
                diagnostics.error(
                        "Invalid name",
                        "A variable name must be a literal string.",
                        entry.key().range());
            }
        }
        return attributes;
    }

    private void add(AttributeSyntax attribute) {
        add(attribute.name(), attribute.nameRange(), new VariableValue.FromFile(attribute.expression()));
    }

    private void add(String name, SourceRange range, VariableValue variableValue) {
        if (declaredNames.contains(name)) {
            values.put(name, variableValue);
            return;
        }
        Diagnostic diagnostic = Diagnostic.error(
                        "Unknown variable", "There is no variable named \"" + name + "\".", range)
                .suggesting(name, declaredNames);
        // An undeclared name in a .tfvars file is only a warning, as in Terraform, because several configurations may
        // share the file.
        boolean isTolerated = isTerraformRoot && range.file().matches(".*\\.tfvars(\\.json)?");
        diagnostics.add(isTolerated ? TopologyWarnings.VARIABLE_NOT_DECLARED.insteadOf(diagnostic) : diagnostic);
    }
}

package io.skep.plans.core.config.files;

import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.blocks.Declarations;
import io.skep.plans.core.config.scope.VariableValue;
import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.parser.HclSyntax;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.hcl.syntax.Literal;
import io.skep.plans.hcl.syntax.ObjectConstructor;
import io.skep.plans.hcl.syntax.ObjectEntry;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gathers the values given for variables, from what counts least to what counts most: environment, {@code
 * skep.skepvars}, {@code *.auto.skepvars}, then {@code -var} and {@code -var-file} in their order.
 */
public final class VariableFiles {

    private static final String ENVIRONMENT = "SKEP_VAR_";

    private final Set<String> declared;
    private final TopologyFiles files;
    private final Diagnostics diagnostics;
    private final Map<String, VariableValue> settings = new TreeMap<>();

    private final boolean sensitive;

    /** Creates one that assumes that its files hold sensitive values. */
    public VariableFiles(Set<String> declared, TopologyFiles files, Diagnostics diagnostics) {
        this(declared, true, files, diagnostics);
    }

    public VariableFiles(Declarations declarations, TopologyFiles files, Diagnostics diagnostics) {
        this(declarations.variables().keySet(), declarations.hasSensitiveVariable(), files, diagnostics);
    }

    private VariableFiles(Set<String> declared, boolean sensitive, TopologyFiles files, Diagnostics diagnostics) {
        this.declared = declared;
        this.sensitive = sensitive;
        this.files = files;
        this.diagnostics = diagnostics;
    }

    public Map<String, VariableValue> settings() {
        return settings;
    }

    public void addEnvironment(Map<String, String> environment) {
        for (String name : declared) {
            String text = environment.get(ENVIRONMENT + name);
            if (text != null) {
                settings.put(name, new VariableValue.Raw(text, ENVIRONMENT + name));
            }
        }
    }

    /** The files of variables that lie in the folder. */
    public void addFolder(Path folder) {
        files.variableFiles(folder).forEach(this::addFile);
    }

    public void addGiven(Collection<VariableInput> given) {
        for (VariableInput each : given) {
            switch (each) {
                case VariableInput.InFile(Path file) -> addFile(file);
                case VariableInput.Typed(String name, String text) -> addTyped(name, text);
                case VariableInput.Valued(String name, Value value, SourceRange place) ->
                    add(name, place, new VariableValue.Valued(value, place));
            }
        }
    }

    private void addTyped(String name, String text) {
        if (!declared.contains(name)) {
            Diagnostic diagnostic = Diagnostic.error(
                    "Unknown variable", "There is no variable named \"" + name + "\", given with -var.");
            diagnostics.add(
                    NameSuggester.hint(name, declared).map(diagnostic::withHint).orElse(diagnostic));
            return;
        }
        settings.put(name, new VariableValue.Raw(text, "-var " + name));
    }

    private void addFile(Path file) {
        files.variables(file).ifPresent(source -> {
            Diagnostics syntax = new Diagnostics();
            List<AttributeSyntax> attributes =
                    source.text().stripLeading().startsWith("{") ? object(source, syntax) : body(source, syntax);
            syntax.forEach(problem -> diagnostics.add(sensitive ? problem.redacted() : problem));
            // After a syntax error, part of a sensitive value may have been taken for a name.
            attributes.stream()
                    .filter(attribute -> declared.contains(attribute.name()) || !(sensitive && syntax.hasErrors()))
                    .forEach(this::add);
        });
    }

    private List<AttributeSyntax> body(SourceFile source, Diagnostics syntax) {
        var body = HclSyntax.parseHcl(source, syntax).body();
        for (Block block : body.blocks()) {
            diagnostics.error("Unexpected block", "A file of variables holds attributes only.", block.header());
        }
        return body.attributes();
    }

    /** An object is JSON, or else an object of the language, which allows comments and trailing commas. */
    private List<AttributeSyntax> object(SourceFile source, Diagnostics syntax) {
        Diagnostics notJson = new Diagnostics();
        Body json =
                new DocumentReader(BlockShapes.NONE, notJson).readJson(source).body();
        if (!notJson.hasErrors()) {
            return json.attributes();
        }
        var expression = HclSyntax.parseExpression(source, syntax).orElse(null);
        if (!(expression instanceof ObjectConstructor object)) {
            if (expression != null) {
                diagnostics.error(
                        "Invalid file of variables", "It must hold attributes or one object.", expression.range());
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
                        "The names of variables are plain text.",
                        entry.key().range());
            }
        }
        return attributes;
    }

    private void add(AttributeSyntax attribute) {
        add(attribute.name(), attribute.nameRange(), new VariableValue.Written(attribute.expression()));
    }

    private void add(String name, SourceRange place, VariableValue setting) {
        if (declared.contains(name)) {
            settings.put(name, setting);
            return;
        }
        Diagnostic diagnostic =
                Diagnostic.error("Unknown variable", "There is no variable named \"" + name + "\".", place);
        diagnostics.add(NameSuggester.hint(name, declared).map(diagnostic::withHint).orElse(diagnostic));
    }
}

package io.skep.cli.lsp.assist.names;

import io.skep.cli.lsp.assist.sketch.BlockSketch;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnItemName;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnLabel;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnObjectKey;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnReference;
import io.skep.cli.lsp.assist.sketch.CursorTarget.OnString;
import io.skep.cli.lsp.assist.sketch.EditorCursor;
import io.skep.cli.lsp.assist.sketch.FieldSketch;
import io.skep.cli.lsp.assist.sketch.ItemSketch;
import io.skep.cli.lsp.assist.sketch.WordSketch;
import io.skep.plans.core.config.files.ShippedModules;
import io.skep.plans.hcl.lexer.Escapes;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Nested;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.eval.function.Functions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;

/**
 * The names that can stand where the cursor is. Completion offers them, and hovering and going to a definition pick the
 * one that is written there.
 */
public final class NamesAtCursor {
    private static final String SHIPPED = "skep/";

    private final BlockSchemas schemas;
    private final TopologySketches sketches;
    private final FileRole role;
    private final EditorCursor cursor;
    private final ModuleSketch module;

    /** The schema of the innermost block around the cursor. */
    private final Schema body;

    public NamesAtCursor(
            BlockSchemas schemas, TopologySketches sketches, Path file, FileRole role, EditorCursor cursor) {
        this.schemas = schemas;
        this.sketches = sketches;
        this.role = role;
        this.cursor = cursor;
        this.module = sketches.topologyOf(file);
        this.body = schemas.inside(role, cursor.blocks());
    }

    /** Returns the word under the cursor. */
    public WordSketch word() {
        return cursor.target().word();
    }

    /** Returns what the word under the cursor means. */
    public Optional<LanguageElement> written() {
        boolean isCalled = cursor.target() instanceof OnReference reference && reference.isCalled();
        return all().stream()
                .filter(element -> element.name().equals(word().text()))
                .filter(element -> isCalled == (element.kind() == CompletionItemKind.Function))
                .findFirst();
    }

    /**
     * Returns the completions at the cursor. Leaves out the fields and non-repeatable blocks that the enclosing block
     * already has.
     */
    public List<LanguageElement> offered() {
        Set<String> taken = new HashSet<>();
        if (cursor.target() instanceof OnItemName) {
            for (ItemSketch sibling : cursor.siblings()) {
                String name = sibling.name().text();
                if (!body.block(name).map(Nested::repeated).orElse(false)) {
                    taken.add(name);
                }
            }
        } else if (cursor.target() instanceof OnObjectKey key) {
            taken.addAll(key.otherKeys());
        }
        List<LanguageElement> offered = new ArrayList<>();
        for (LanguageElement element : all()) {
            // A function may share its name with a value.
            String key = element.kind() == CompletionItemKind.Function ? element.name() + "()" : element.name();
            if (taken.add(key)) {
                offered.add(element);
            }
        }
        return offered;
    }

    /** Returns whether only the name is missing at the cursor, because what follows it has been typed. */
    public boolean needsOnlyName() {
        return switch (cursor.target()) {
            case OnItemName item -> !item.isAlone();
            case OnObjectKey key -> !key.isAlone();
            case OnReference reference -> reference.isCalled();
            case OnLabel _, OnString _ -> false;
        };
    }

    private List<LanguageElement> all() {
        return switch (cursor.target()) {
            case OnItemName _ -> items();
            case OnObjectKey key -> objectKeys(key);
            case OnLabel label -> labels(label);
            case OnString string -> strings(string);
            case OnReference reference -> role == FileRole.VARIABLES ? List.of() : expressionNames(reference);
        };
    }

    private List<LanguageElement> items() {
        List<LanguageElement> items = new ArrayList<>();
        for (Attribute attribute : body.attributes()) {
            items.add(SchemaElements.attribute(attribute, schemas.isOfResource(cursor.blocks(), attribute))
                    .asField());
        }
        for (Nested block : body.blocks()) {
            int nameCount = cursor.blocks().isEmpty() ? schemas.labelCount(role, block.name()) : 0;
            items.add(SchemaElements.block(block, nameCount, schemas.description(block.name())));
        }
        List<LanguageElement> inputs = receiverOfInputs().map(ModuleSketch::variables).orElse(List.of()).stream()
                .map(LanguageElement::asField)
                .toList();
        // Put the variables first, because the first element with a name wins. A module's own variable "version" then
        // hides the argument that selects a version from a registry.
        items.addAll(0, inputs);
        return items;
    }

    private List<LanguageElement> objectKeys(OnObjectKey key) {
        List<LanguageElement> attributes = isIn("variable") && key.field().isNamed("default")
                ? module.attributesOf(cursor.blocks().getFirst().label(), key.path())
                : receiverOfInputs()
                        .map(receiver ->
                                receiver.attributesOf(key.field().name().text(), key.path()))
                        .orElse(List.of());
        return attributes.stream().map(LanguageElement::asField).toList();
    }

    /**
     * Returns the module whose variables can be set at the cursor: the topology itself in a variable file or a test's
     * {@code variables} block, and the called module in a {@code module} block.
     */
    private Optional<ModuleSketch> receiverOfInputs() {
        List<BlockSketch> blocks = cursor.blocks();
        boolean setsOwnVariables = switch (role) {
            case VARIABLES -> blocks.isEmpty();
            case TEST -> !blocks.isEmpty() && blocks.getLast().isNamed("variables");
            case TOPOLOGY -> false;
        };
        return setsOwnVariables ? Optional.of(module) : calledModule();
    }

    private boolean isIn(String topLevelType) {
        return role == FileRole.TOPOLOGY
                && cursor.blocks().size() == 1
                && cursor.blocks().getFirst().isNamed(topLevelType);
    }

    private Optional<ModuleSketch> calledModule() {
        return isIn("module") ? sketches.calledBy(cursor.blocks().getFirst(), module) : Optional.empty();
    }

    private List<LanguageElement> labels(OnLabel label) {
        String type = label.block().name().text();
        List<String> names = body.block(type)
                .map(block -> List.copyOf(block.labelled().names()))
                .orElse(List.of());
        return choices(names, type, label.isQuoted());
    }

    private List<LanguageElement> strings(OnString string) {
        List<LanguageElement> strings = new ArrayList<>(allowedStrings(string.field(), /* isQuoted= */ true));
        if (string.field().isNamed("source")) {
            // Add the current text of the source as an element, so that "go to definition" opens the module.
            calledModule()
                    .flatMap(ModuleSketch::start)
                    .ifPresent(start ->
                            strings.add(LanguageElement.of(string.word().text(), CompletionItemKind.Folder, "module")
                                    .declaredAt(Optional.of(start))));
        }
        return strings;
    }

    private List<LanguageElement> allowedStrings(FieldSketch field, boolean isQuoted) {
        if (isIn("module") && field.isNamed("source")) {
            return choices(
                    ShippedModules.names().stream().map(name -> SHIPPED + name).toList(), "shipped module", isQuoted);
        }
        return elementType(field) instanceof Type.OneOf oneOf
                ? choices(oneOf.words(), field.name().text(), isQuoted)
                : List.of();
    }

    private static List<LanguageElement> choices(List<String> words, String detail, boolean isQuoted) {
        return words.stream()
                .map(word -> LanguageElement.of(
                        isQuoted ? word : Escapes.quote(word), CompletionItemKind.EnumMember, detail))
                .toList();
    }

    private List<LanguageElement> expressionNames(OnReference reference) {
        if (isIn("variable") && reference.field().isNamed("type")) {
            return keywords("string", "number", "bool", "any", "list", "set", "map", "object", "tuple", "optional");
        }
        ReferenceNames references = new ReferenceNames(schemas, sketches, module, role, cursor.blocks());
        if (!reference.qualifiers().isEmpty()) {
            // A loop variable hides any other name with its spelling, and its members are not known.
            boolean isHidden =
                    reference.loopVariables().contains(reference.qualifiers().getFirst());
            return isHidden ? List.of() : references.membersAfter(reference);
        }
        List<LanguageElement> names = new ArrayList<>();
        if (reference.startsValue()) {
            names.addAll(allowedStrings(reference.field(), /* isQuoted= */ false));
            names.addAll(elementType(reference.field()) instanceof Type.Bool ? keywords("true", "false") : List.of());
        }
        for (String variable : reference.loopVariables()) {
            names.add(LanguageElement.of(variable, CompletionItemKind.Variable, "loop variable"));
        }
        names.addAll(references.roots());
        names.addAll(functions());
        return names;
    }

    /** Returns the type of a field, or of its elements if it is a list. */
    private Type elementType(FieldSketch field) {
        Type type = body.attribute(field.name().text()).map(Attribute::type).orElseGet(Type.Anything::new);
        return type instanceof Type.ListOf list && field.value().startsWith("[") ? list.element() : type;
    }

    private static List<LanguageElement> keywords(String... words) {
        return Stream.of(words)
                .map(word -> LanguageElement.of(word, CompletionItemKind.Keyword, ""))
                .toList();
    }

    private List<LanguageElement> functions() {
        Functions functions = Functions.in(module.directory());
        List<LanguageElement> elements = new ArrayList<>();
        for (String name : new TreeSet<>(functions.names())) {
            String signature = functions.find(name).orElseThrow().signature();
            elements.add(LanguageElement.of(name, CompletionItemKind.Function, signature)
                    .insertedAs(name + "($1)"));
        }
        return elements;
    }
}

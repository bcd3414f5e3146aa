package io.skep.cli.differential;

import io.skep.cli.differential.Grammar.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** A generated root module with its child modules, and the edits that it offers. */
final class GeneratedConfiguration {
    /** The provider that a seed uses beside {@code terraform_data}. Most use none, because starting one costs more than a plan. */
    enum ExtraProvider {
        NONE,
        /** For data sources, and for creates that fail. */
        LOCAL,
        /** For nested blocks. */
        TLS
    }

    enum Edit {
        VALUE,
        EXPRESSION,
        REPETITION,
        LIFECYCLE,
        CONDITION,
        MOVE,
        PRESENCE,
        FAILURE
    }

    /** What data sources read, and a file in the place of a directory, below which every create fails. */
    private static final Map<String, String> FIXTURES =
            Map.of("one.txt", "a,b", "two.txt", "web,a,c", "blocked", "no directory");

    final Grammar grammar;
    final Revisions revisions;
    final ExtraProvider provider;

    private final SortedMap<String, String> files = new TreeMap<>(FIXTURES);
    private final SortedMap<Edit, List<String>> slots = new TreeMap<>();
    private final Set<String> createBeforeDestroy = new TreeSet<>();
    private final String root;

    GeneratedConfiguration(Grammar grammar, Revisions revisions) {
        this.grammar = grammar;
        this.revisions = revisions;
        int share = revisions.random("provider").nextInt(10);
        provider = share < 7 ? ExtraProvider.NONE : share < 9 ? ExtraProvider.LOCAL : ExtraProvider.TLS;
        StringBuilder text = new StringBuilder("locals { path = \"root\" }\n");
        Scope scope = Scope.EMPTY;
        for (String type : List.of("string", "number", "bool", "list", "map")) {
            String value = grammar.expression(type, Scope.EMPTY, 0, editable(Edit.VALUE, type));
            text.append("variable \"%s\" { default = %s }\n".formatted(type, value));
            scope = scope.with(type, "var." + type, true);
        }
        root = text + new GeneratedModule(this, "", scope).text();
    }

    /** Returns the random numbers of a slot that edits may change. */
    RandomGenerator editable(Edit edit, String slot) {
        slots.computeIfAbsent(edit, _ -> new ArrayList<>()).add(slot);
        return revisions.random(slot);
    }

    /** Returns a slot to edit. Each kind of edit is as likely as another, but values and expressions count twice. */
    String pickSlot(RandomGenerator random) {
        List<Edit> edits = new ArrayList<>(slots.keySet());
        edits.addAll(List.of(Edit.VALUE, Edit.EXPRESSION));
        return Grammar.pick(slots.getOrDefault(Grammar.pick(edits, random), List.of()), random);
    }

    void addFile(String path, String text) {
        files.put(path, text);
    }

    void addCreateBeforeDestroy(String block) {
        createBeforeDestroy.add(block);
    }

    /** Returns whether the block of an instance has the setting itself. */
    boolean setsCreateBeforeDestroy(String address) {
        String block = GeneratedModule.withoutRenames(address).replaceAll("\\[(\"(?:[^\"\\\\]|\\\\.)*\"|\\d+)]", "");
        return createBeforeDestroy.contains(
                block.replaceAll("module\\.(\\w+)\\.", "$1/").replaceFirst("\\w+\\.", ""));
    }

    String root() {
        return root;
    }

    /** Returns all files but the root module, by path. */
    SortedMap<String, String> files() {
        return files;
    }
}

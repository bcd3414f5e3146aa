package io.skep.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A program that was written against the released Java types still compiles and links. */
class JavaApiTest {
    private static final Map<String, TypeDeclaration> CURRENT_TYPES = new HashMap<>();

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void every_type_keeps_its_kind_supertypes_and_members(Release release) throws IOException {
        List<String> removed = new ArrayList<>();
        for (TypeDeclaration released : releasedTypes(release).values()) {
            TypeDeclaration type = current(released.name());
            List<TypeDeclaration> hierarchy = hierarchy(type, JavaApiTest::current);
            Set<String> names = hierarchy.stream().map(TypeDeclaration::name).collect(Collectors.toSet());
            // A member may move to a supertype.
            Set<String> members = hierarchy.stream()
                    .flatMap(each -> each.members().stream())
                    .map(JavaApiTest::forCallers)
                    .collect(Collectors.toSet());

            if (!containsDeclaration(Set.of(type.kind()), released.kind())) {
                removed.add(type.name() + " is no longer a " + released.kind());
            }
            released.supertypes().stream()
                    .filter(supertype -> !names.contains(supertype))
                    .forEach(supertype -> removed.add(type.name() + " is no longer a " + supertype));
            released.members().stream()
                    .filter(member -> !containsDeclaration(members, forCallers(member)))
                    .forEach(member -> removed.add(type.name() + ": " + member));
        }
        assertThat(removed).as("removed or changed").isEmpty();
    }

    @ParameterizedTest
    @MethodSource(Release.LATEST)
    void released_implementations_are_still_complete(Release release) throws IOException, ClassNotFoundException {
        Map<String, TypeDeclaration> types = releasedTypes(release);
        List<String> added = new ArrayList<>();
        for (TypeDeclaration released : types.values()) {
            if (released.kind().contains("final")) {
                continue;
            }
            Set<String> before = abstractMethods(released, name -> types.getOrDefault(name, current(name)));
            abstractMethods(current(released.name()), JavaApiTest::current).stream()
                    .filter(method -> !before.contains(method))
                    .forEach(method -> added.add(released.name() + " has the new abstract method " + method));
            // javap does not print "sealed".
            if (!before.isEmpty() && Class.forName(released.name()).isSealed()) {
                added.add(released.name() + " is sealed");
            }
        }
        assertThat(added).isEmpty();
    }

    private static Map<String, TypeDeclaration> releasedTypes(Release release) throws IOException {
        Map<String, TypeDeclaration> types = new LinkedHashMap<>();
        TypeDeclaration.parse(release.lines("java-api")).forEach(type -> types.put(type.name(), type));
        assertThat(types).isNotEmpty();
        return types;
    }

    private static TypeDeclaration current(String name) {
        return CURRENT_TYPES.computeIfAbsent(name, TypeDeclaration::current);
    }

    /** Returns the type and all its supertypes, subtypes first. */
    private static List<TypeDeclaration> hierarchy(TypeDeclaration type, Function<String, TypeDeclaration> lookup) {
        List<TypeDeclaration> types = new ArrayList<>(List.of(type));
        type.supertypes().forEach(name -> types.addAll(hierarchy(lookup.apply(name), lookup)));
        return types;
    }

    /** Returns the name and parameters of each method that an implementation must define, inherited ones included. */
    private static Set<String> abstractMethods(TypeDeclaration type, Function<String, TypeDeclaration> lookup) {
        Map<String, Boolean> isAbstract = new HashMap<>();
        for (TypeDeclaration each : hierarchy(type, lookup)) {
            for (String member : each.members()) {
                isAbstract.putIfAbsent(member.replaceAll(".* (\\S+\\(.*\\)).*", "$1"), member.contains(" abstract "));
            }
        }
        return isAbstract.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** Drops the modifiers that make no difference to a caller. */
    private static String forCallers(String member) {
        return member.replaceAll("\\b(abstract|default|synchronized) ", "");
    }

    /** Returns whether a released declaration still exists. A declaration may lose {@code final}, but not gain it. */
    private static boolean containsDeclaration(Set<String> current, String released) {
        return current.contains(released) || current.contains(released.replace(" final ", " "));
    }
}

package io.skep.guards;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A class in the test sources, as far as it decides whether its tests run. It is parsed from the source, because no
 * class path has the tests of all modules.
 *
 * @param supertypes the simple names of the types that it extends or implements
 * @param tagsOfTests for each test that it declares, the tags of the method and of the class
 */
record TestClass(
        Path file,
        String name,
        boolean isTopLevel,
        boolean isAbstract,
        List<String> supertypes,
        List<Set<String>> tagsOfTests,
        Set<String> tags) {

    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate");

    static List<TestClass> parse(List<Path> files) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<TestClass> classes = new ArrayList<>();
        try (StandardJavaFileManager sources = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, sources, null, List.of("-proc:none"), null, sources.getJavaFileObjectsFromPaths(files));
            for (CompilationUnitTree unit : task.parse()) {
                new TreeScanner<Void, Void>() {
                    @Override
                    public Void visitClass(ClassTree type, Void unused) {
                        classes.add(of(unit, type));
                        return super.visitClass(type, null);
                    }
                }.scan(unit, null);
            }
        }
        return classes;
    }

    private static TestClass of(CompilationUnitTree unit, ClassTree type) {
        Set<String> classTags = tagsIn(type.getModifiers());
        List<Set<String>> tagsOfTests = new ArrayList<>();
        for (Tree member : type.getMembers()) {
            if (member instanceof MethodTree method && isTest(method)) {
                Set<String> tags = tagsIn(method.getModifiers());
                tags.addAll(classTags);
                tagsOfTests.add(tags);
            }
        }
        return new TestClass(
                Path.of(unit.getSourceFile().toUri()),
                type.getSimpleName().toString(),
                unit.getTypeDecls().contains(type),
                type.getKind() == Tree.Kind.INTERFACE
                        || type.getModifiers().getFlags().contains(Modifier.ABSTRACT),
                Stream.concat(Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
                        .map(TestClass::simpleName)
                        .toList(),
                tagsOfTests,
                classTags);
    }

    private static boolean isTest(MethodTree method) {
        return method.getModifiers().getAnnotations().stream()
                .anyMatch(annotation -> TEST_ANNOTATIONS.contains(simpleName(annotation.getAnnotationType())));
    }

    private static Set<String> tagsIn(ModifiersTree modifiers) {
        Set<String> tags = new HashSet<>();
        for (AnnotationTree annotation : modifiers.getAnnotations()) {
            if (simpleName(annotation.getAnnotationType()).equals("Tag")) {
                ExpressionTree argument = annotation.getArguments().getFirst();
                ExpressionTree value = argument instanceof AssignmentTree named ? named.getExpression() : argument;
                tags.add(value.toString().replace("\"", ""));
            }
        }
        return tags;
    }

    private static String simpleName(Tree type) {
        return type.toString().replaceAll("<.*", "").replaceAll(".*\\.", "");
    }

    /** Returns whether Surefire hands this class to JUnit. */
    boolean isFoundBySurefire() {
        return isTopLevel && !isAbstract && name.endsWith("Test");
    }
}

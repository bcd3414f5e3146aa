package io.skep.cli.compatibility;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/**
 * One type as {@code javap -protected} prints it.
 *
 * @param kind the modifiers and keyword before the name, such as {@code public final class}
 * @param supertypes the direct supertypes, the superclass first
 */
record TypeDeclaration(String kind, String name, List<String> supertypes, List<String> members) {
    private static final Pattern HEADER = Pattern.compile("(.*?(?:class|interface)) ([\\w.$]+)(.*)\\{");
    private static final Pattern QUALIFIED_NAME = Pattern.compile("\\w+(?:\\.[\\w$]+)+");

    /** Returns the type as it is in this build. */
    static TypeDeclaration current(String name) {
        return parse(javap(name)).getFirst();
    }

    static List<String> javap(String name) {
        URL classFile = TypeDeclaration.class.getResource("/" + name.replace('.', '/') + ".class");
        if (classFile == null) {
            throw new AssertionError("The type " + name + " does not exist.");
        }
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        // Without an empty class path, javap opens every jar on each run.
        int exit = ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(writer, writer, "-protected", "-cp", "", classFile.toString());
        if (exit != 0) {
            throw new AssertionError(output.toString());
        }
        return output.toString()
                .lines()
                .filter(line -> !line.startsWith("Compiled from"))
                .toList();
    }

    static List<TypeDeclaration> parse(List<String> lines) {
        List<TypeDeclaration> types = new ArrayList<>();
        int start = 0;
        for (int end = 0; end < lines.size(); end++) {
            if (lines.get(end).equals("}")) {
                types.add(parse(lines.get(start), lines.subList(start + 1, end)));
                start = end + 1;
            }
        }
        return types;
    }

    private static TypeDeclaration parse(String header, List<String> members) {
        Matcher parts = HEADER.matcher(withoutTypeArguments(header));
        if (!parts.matches()) {
            throw new IllegalArgumentException("Not a type declaration: " + header);
        }
        return new TypeDeclaration(
                parts.group(1),
                parts.group(2),
                QUALIFIED_NAME
                        .matcher(parts.group(3))
                        .results()
                        .map(MatchResult::group)
                        .toList(),
                members.stream().map(String::strip).toList());
    }

    private static String withoutTypeArguments(String text) {
        String shorter = text.replaceAll("<[^<>]*>", "");
        return shorter.equals(text) ? text : withoutTypeArguments(shorter);
    }
}

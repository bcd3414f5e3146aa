package io.skep.plans.text.language;

import java.util.List;
import java.util.Random;

/** Generates random texts that resemble topologies and then corrupts them. The same seed produces the same texts. */
final class FuzzInputGenerator {

    private static final List<String> NAMES =
            List.of("a", "b", "x", "host", "swarm", "local", "var", "each", "é", "a-b");
    private static final List<String> OPERATORS =
            List.of("+", "-", "*", "/", "%", "==", "!=", "<", "<=", ">", ">=", "&&", "||");
    private static final List<String> MUTATION_TOKENS = List.of(
            "\0",
            "\uFEFF",
            "\uD800",
            "\r",
            "\r\n",
            "\t",
            "\u2028",
            "\u200D",
            "\u0301",
            "\uD83D\uDE00",
            "${",
            "%{",
            "$${",
            "~}",
            "}",
            "{",
            "[",
            "]",
            "(",
            ")",
            "\"",
            "'",
            "\\",
            "\\u",
            "<<EOT\n",
            "<<-X\n",
            "EOT\n",
            "#",
            "//",
            "/*",
            "*/",
            "...",
            "=>",
            "::",
            ".0",
            "[*]",
            ".*",
            "1e999999999",
            "9".repeat(1200),
            "0.0000001",
            "- ",
            ": ",
            "&a ",
            "*a",
            "<<: ",
            "!!str ",
            "|\n",
            ">\n",
            "---\n",
            "\n",
            ",",
            ";",
            "?",
            ":",
            "=",
            "null",
            "true",
            "for x in ",
            "if ",
            "else",
            "endif",
            "endfor",
            "\u00A0");

    private final Random random;
    private final List<String> functions;

    FuzzInputGenerator(long seed, List<String> functions) {
        this.random = new Random(seed);
        this.functions = functions;
    }

    /** Generates an HCL file that is mostly valid. */
    String hcl() {
        StringBuilder text = new StringBuilder();
        int items = 1 + random.nextInt(4);
        for (int item = 0; item < items; item++) {
            text.append(item(2));
        }
        return mutate(text.toString());
    }

    /** Generates a JSON file whose strings contain expressions. */
    String json() {
        return mutate("{" + "\"a\": " + json(3) + ", \"host\": {\"x\": " + json(3) + "}, \"//\": " + json(1) + "}");
    }

    /** Generates a YAML file whose strings contain expressions. */
    String yaml() {
        return mutate("a: " + yaml(3, "  ") + "\nhost:\n  x: " + yaml(3, "    ") + "\n");
    }

    private String item(int depth) {
        int kind = random.nextInt(depth > 0 ? 4 : 3);
        String name = pick(NAMES);
        return switch (kind) {
            case 0 -> name + " = " + expression(3) + "\n";
            case 1 -> name + " = <<-EOT\n  " + template(2) + "\n    line\n  EOT\n";
            case 2 -> name + " { " + pick(NAMES) + " = " + expression(2) + " }\n";
            default -> name + " \"" + pick(NAMES) + "\" {\n" + item(depth - 1) + item(depth - 1) + "}\n";
        };
    }

    private String expression(int depth) {
        int kind = random.nextInt(depth > 0 ? 16 : 5);
        return switch (kind) {
            case 0 -> String.valueOf(random.nextInt(20) - 5);
            case 1 -> "\"" + pick(NAMES) + "\"";
            case 2 ->
                pick(List.of("true", "false", "null", "[]", "{}", "1.5", "later", "secret", "later.x", "secret[0]"));
            case 3 -> "var." + pick(NAMES);
            case 4 -> "list";
            case 5 -> expression(depth - 1) + " " + pick(OPERATORS) + " " + expression(depth - 1);
            case 6 -> expression(depth - 1) + " ? " + expression(depth - 1) + " : " + expression(depth - 1);
            case 7 -> "[" + expression(depth - 1) + ", " + expression(depth - 1) + "]";
            case 8 -> "{" + pick(NAMES) + " = " + expression(depth - 1) + ", (" + expression(depth - 1) + ") = 1}";
            case 9 ->
                "[for k, v in " + expression(depth - 1) + " : " + expression(depth - 1) + " if " + expression(depth - 1)
                        + "]";
            case 10 -> "{for v in " + expression(depth - 1) + " : " + expression(depth - 1) + " => v...}";
            case 11 ->
                "(" + expression(depth - 1) + ")" + pick(List.of("[*]", ".*", ".a", "[0]", ".0", "[*].a", "[\"a\"]"));
            case 12, 13 -> call(depth - 1);
            case 14 -> pick(List.of("!", "-")) + expression(depth - 1);
            default -> "\"" + template(depth - 1) + "\"";
        };
    }

    private String call(int depth) {
        StringBuilder call = new StringBuilder(pick(functions)).append('(');
        int count = random.nextInt(4);
        for (int index = 0; index < count; index++) {
            call.append(index == 0 ? "" : ", ").append(expression(depth));
        }
        return call.append(count > 0 && random.nextInt(8) == 0 ? "...)" : ")").toString();
    }

    private String template(int depth) {
        return switch (random.nextInt(5)) {
            case 0 -> "text ${" + expression(depth) + "} more";
            case 1 -> "%{ if " + expression(depth) + " ~} a %{ else }b%{~ endif }";
            case 2 -> "%{ for x in " + expression(depth) + " }${x}%{ endfor }";
            case 3 -> "${" + expression(depth) + "}";
            default -> "$${a} %%{b} \\n \\u00e9";
        };
    }

    private String json(int depth) {
        return switch (random.nextInt(depth > 0 ? 6 : 3)) {
            case 0 -> String.valueOf(random.nextInt(100));
            case 1 -> pick(List.of("true", "null", "1.5e3", "\"\""));
            case 2 -> "\"" + template(2).replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
            case 3 -> "[" + json(depth - 1) + ", " + json(depth - 1) + "]";
            default -> "{\"" + pick(NAMES) + "\": " + json(depth - 1) + ", \"z\": " + json(depth - 1) + "}";
        };
    }

    private String yaml(int depth, String indent) {
        return switch (random.nextInt(depth > 0 ? 8 : 4)) {
            case 0 -> String.valueOf(random.nextInt(100));
            case 1 -> "'" + template(2).replace("'", "''") + "'";
            case 2 -> "|\n" + indent + template(2);
            case 3 -> pick(List.of("~", "true", "0x1F", ".inf", "*a", "&a x", "!!int 3", "plain ${1 + 1}"));
            case 4 -> "[" + yaml(0, indent) + ", " + yaml(0, indent) + "]";
            case 5 -> "\n" + indent + "- " + yaml(depth - 1, indent + "  ") + "\n" + indent + "- 2";
            default -> "\n" + indent + pick(NAMES) + ": " + yaml(depth - 1, indent + "  ") + "\n" + indent + "z: &a 1";
        };
    }

    private String mutate(String text) {
        StringBuilder mutated = new StringBuilder(text);
        int mutationCount = random.nextInt(3) == 0 ? 0 : random.nextInt(4);
        for (int mutation = 0; mutation < mutationCount && !mutated.isEmpty(); mutation++) {
            int start = random.nextInt(mutated.length());
            int end = Math.min(mutated.length(), start + 1 + random.nextInt(6));
            switch (random.nextInt(5)) {
                case 0 -> mutated.delete(start, end);
                case 1 -> mutated.insert(start, pick(MUTATION_TOKENS));
                case 2 -> mutated.replace(start, end, pick(MUTATION_TOKENS));
                case 3 -> mutated.insert(start, mutated.substring(start, end).repeat(1 + random.nextInt(4)));
                default -> mutated.setCharAt(start, (char) random.nextInt(random.nextBoolean() ? 128 : 0x10000));
            }
        }
        return mutated.toString();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}

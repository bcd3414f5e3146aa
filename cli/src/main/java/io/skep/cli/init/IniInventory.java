package io.skep.cli.init;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an inventory in Ansible's INI format. */
record IniInventory(String name, String text) {

    private static final Pattern SECTION = Pattern.compile("\\[([^]:]+)(?::(\\w+))?]\\s*(?:#.*)?");

    /** The start of {@code [::1]:2201} or {@code [a:c].example.org}. */
    private static final Pattern BRACKETED_HOST = Pattern.compile("\\[[^]]*:.*?][^\\s;]");

    private static final Pattern QUOTED = Pattern.compile("(\"[^\"]*\"|'[^']*')\\s*(?:#.*)?");
    private static final Pattern VARIABLE = Pattern.compile("([^\\s=]+)\\s*=\\s*(.*)");

    /**
     * Adds the file's groups to the inventory.
     *
     * @throws UserError if a line is invalid; the message includes its location
     */
    void read(Inventory inventory) {
        String group = Inventory.UNGROUPED;
        String part = "hosts";
        String[] lines = text.split("\\r?\\n", -1);
        for (int index = 0; index < lines.length; index++) {
            String place = name + ":" + (index + 1);
            String line = lines[index].strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
                continue;
            }
            Matcher section = SECTION.matcher(line);
            if (section.matches()
                    || (line.startsWith("[") && !BRACKETED_HOST.matcher(line).lookingAt())) {
                if (!section.matches()) {
                    throw new UserError(
                            place + ": invalid section header. Expected [group], [group:vars] or [group:children].");
                }
                group = section.group(1);
                part = section.group(2) == null ? "hosts" : section.group(2);
                continue;
            }
            switch (part) {
                case "hosts" -> host(inventory, group, line, place);
                case "vars" -> variable(inventory, group, line, place);
                case "children" -> inventory.child(group, withoutComment(line));
                default -> throw new UserError(place + ": unknown section type in [" + group + ":" + part + "].");
            }
        }
    }

    private static void host(Inventory inventory, String group, String line, String place) {
        List<String> words = words(line, place);
        Map<String, Inventory.Setting> variables = new LinkedHashMap<>();
        for (String word : words.subList(1, words.size())) {
            int equals = word.indexOf('=');
            if (equals <= 0) {
                throw new UserError(place + ": \"" + word + "\" is not a variable assignment. Expected name=value.");
            }
            variables.put(
                    word.substring(0, equals),
                    new Inventory.Setting(Inventory.Setting.unquoted(word.substring(equals + 1)), place));
        }
        inventory.host(group, words.getFirst(), variables, place);
    }

    private static void variable(Inventory inventory, String group, String line, String place) {
        Matcher matcher = VARIABLE.matcher(line);
        if (!matcher.matches()) {
            throw new UserError(place + ": invalid variable assignment. Expected name=value.");
        }
        Matcher quoted = QUOTED.matcher(matcher.group(2));
        String value = quoted.matches() ? quoted.group(1) : withoutComment(matcher.group(2));
        inventory.variable(group, matcher.group(1), new Inventory.Setting(Inventory.Setting.unquoted(value), place));
    }

    /** Splits as Python's shlex does: quotes anywhere in a word, backslash escapes, and a comment from any unquoted #. */
    private static List<String> words(String line, String place) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        char quote = 0;
        boolean begun = false;
        for (int at = 0; at < line.length(); at++) {
            char letter = line.charAt(at);
            char next = at + 1 < line.length() ? line.charAt(at + 1) : 0;
            if (quote == 0 && letter == '#') {
                break;
            } else if (letter == '\\' && next != 0 && (quote == 0 || (quote == '"' && (next == '"' || next == '\\')))) {
                word.append(next);
                begun = true;
                at++;
            } else if (quote == 0 && (letter == '"' || letter == '\'')) {
                quote = letter;
                begun = true;
            } else if (quote != 0 && letter == quote) {
                quote = 0;
            } else if (quote == 0 && Character.isWhitespace(letter)) {
                if (begun) {
                    words.add(word.toString());
                    word.setLength(0);
                }
                begun = false;
            } else {
                word.append(letter);
                begun = true;
            }
        }
        if (quote != 0) {
            throw new UserError(place + ": missing closing quote " + quote + ".");
        }
        if (begun) {
            words.add(word.toString());
        }
        return words;
    }

    private static String withoutComment(String line) {
        int comment = line.replace('\t', ' ').indexOf(" #");
        return comment < 0 ? line : line.substring(0, comment).strip();
    }
}

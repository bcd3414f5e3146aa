package io.skep.drivers.generic.inventory;

import io.skep.plans.failure.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an inventory in Ansible's INI format. */
record IniInventory(String fileName, String text) {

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
        String sectionType = "hosts";
        String[] lines = text.split("\\r?\\n", -1);
        for (int index = 0; index < lines.length; index++) {
            String location = fileName + ":" + (index + 1);
            String line = lines[index].strip();
            if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
                continue;
            }
            Matcher section = SECTION.matcher(line);
            if (section.matches()
                    || (line.startsWith("[") && !BRACKETED_HOST.matcher(line).lookingAt())) {
                if (!section.matches()) {
                    throw new UserError(
                            location + ": invalid section header. Expected [group], [group:vars] or [group:children].");
                }
                group = section.group(1);
                sectionType = section.group(2) == null ? "hosts" : section.group(2);
                continue;
            }
            switch (sectionType) {
                case "hosts" -> parseHost(inventory, group, line, location);
                case "vars" -> parseVariable(inventory, group, line, location);
                case "children" -> inventory.addChild(group, withoutComment(line));
                default ->
                    throw new UserError(location + ": unknown section type in [" + group + ":" + sectionType
                            + "]. Expected vars or children.");
            }
        }
    }

    private static void parseHost(Inventory inventory, String group, String line, String location) {
        List<String> tokens = tokenize(line, location);
        Map<String, Inventory.AnsibleVariable> variables = new LinkedHashMap<>();
        for (String token : tokens.subList(1, tokens.size())) {
            int equals = token.indexOf('=');
            if (equals <= 0) {
                throw new UserError(
                        location + ": \"" + token + "\" is not a variable assignment. Expected name=value.");
            }
            variables.put(
                    token.substring(0, equals),
                    new Inventory.AnsibleVariable(
                            Inventory.AnsibleVariable.unquote(token.substring(equals + 1)), location));
        }
        inventory.addHost(group, tokens.getFirst(), variables, location);
    }

    private static void parseVariable(Inventory inventory, String group, String line, String location) {
        Matcher matcher = VARIABLE.matcher(line);
        if (!matcher.matches()) {
            throw new UserError(location + ": invalid variable assignment. Expected name=value.");
        }
        Matcher quoted = QUOTED.matcher(matcher.group(2));
        String value = quoted.matches() ? quoted.group(1) : withoutComment(matcher.group(2));
        inventory.setGroupVariable(
                group,
                matcher.group(1),
                new Inventory.AnsibleVariable(Inventory.AnsibleVariable.unquote(value), location));
    }

    /** Splits as Python's shlex does: quotes anywhere in a word, backslash escapes, and a comment from any unquoted #. */
    private static List<String> tokenize(String line, String location) {
        List<String> tokens = new ArrayList<>();
        StringBuilder token = new StringBuilder();
        char quote = 0;
        boolean inToken = false;
        for (int index = 0; index < line.length(); index++) {
            char current = line.charAt(index);
            char next = index + 1 < line.length() ? line.charAt(index + 1) : 0;
            if (quote == 0 && current == '#') {
                break;
            } else if (current == '\\'
                    && next != 0
                    && (quote == 0 || (quote == '"' && (next == '"' || next == '\\')))) {
                token.append(next);
                inToken = true;
                index++;
            } else if (quote == 0 && (current == '"' || current == '\'')) {
                quote = current;
                inToken = true;
            } else if (quote != 0 && current == quote) {
                quote = 0;
            } else if (quote == 0 && Character.isWhitespace(current)) {
                if (inToken) {
                    tokens.add(token.toString());
                    token.setLength(0);
                }
                inToken = false;
            } else {
                token.append(current);
                inToken = true;
            }
        }
        if (quote != 0) {
            throw new UserError(location + ": missing closing quote " + quote + ".");
        }
        if (inToken) {
            tokens.add(token.toString());
        }
        return tokens;
    }

    private static String withoutComment(String line) {
        int comment = line.replace('\t', ' ').indexOf(" #");
        return comment < 0 ? line : line.substring(0, comment).strip();
    }
}

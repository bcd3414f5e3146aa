package io.skep.plans.hcl.lexer;

/** Checks identifiers and quotes strings so that the lexer reads them back unchanged. */
public final class HclQuoting {
    private HclQuoting() {}

    /** Returns whether the text is a valid HCL identifier. */
    public static boolean isIdentifier(String text) {
        return Identifiers.isIdentifier(text);
    }

    /** Returns the text as a quoted HCL string, escaping everything that would end the string or change its value. */
    public static String quote(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '$', '%' -> out.append(c).append(text.startsWith("{", index + 1) ? String.valueOf(c) : "");
                default -> {
                    if (Character.isISOControl(c) || c == '\uFEFF') {
                        out.append("\\u%04X".formatted((int) c));
                    } else {
                        out.append(c);
                    }
                }
            }
        }
        return out.append('"').toString();
    }
}

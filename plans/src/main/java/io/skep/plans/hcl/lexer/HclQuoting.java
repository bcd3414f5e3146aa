package io.skep.plans.hcl.lexer;

/** Checks identifiers and quotes strings so that the lexer reads them back unchanged. */
public final class HclQuoting {
    private HclQuoting() {}

    /** Returns whether the text is a valid HCL identifier. */
    public static boolean isName(String text) {
        return Identifiers.isName(text);
    }

    /** Returns the text as a quoted HCL string, escaping everything that would end the string or change its value. */
    public static String quoted(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        for (int index = 0; index < text.length(); index++) {
            char each = text.charAt(index);
            switch (each) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                case '$', '%' -> out.append(each).append(text.startsWith("{", index + 1) ? String.valueOf(each) : "");
                default -> {
                    if (Character.isISOControl(each) || each == '\uFEFF') {
                        out.append("\\u%04X".formatted((int) each));
                    } else {
                        out.append(each);
                    }
                }
            }
        }
        return out.append('"').toString();
    }
}

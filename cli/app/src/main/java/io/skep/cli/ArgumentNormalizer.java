package io.skep.cli;

import java.util.ArrayList;
import java.util.List;

/**
 * Converts Terraform-style flags such as {@code -auto-approve} to the form that picocli expects, {@code
 * --auto-approve}. Single-letter options, negative numbers and everything after {@code --} are left unchanged.
 */
final class ArgumentNormalizer {
    private ArgumentNormalizer() {}

    static List<String> normalize(List<String> args) {
        List<String> result = new ArrayList<>(args.size());
        boolean optionsEnded = false;
        for (String arg : args) {
            optionsEnded = optionsEnded || arg.equals("--");
            result.add(!optionsEnded && isLongOptionWithOneDash(arg) ? "-" + arg : arg);
        }
        return List.copyOf(result);
    }

    private static boolean isLongOptionWithOneDash(String arg) {
        return arg.length() > 2 && arg.charAt(0) == '-' && Character.isLetter(arg.charAt(1)) && arg.charAt(2) != '=';
    }
}

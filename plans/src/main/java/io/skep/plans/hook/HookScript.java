package io.skep.plans.hook;

import io.skep.plans.remote.Command;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Builds the script that starts a hook's command. The shell reads it from its input, which keeps values out of process lists. */
final class HookScript {

    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private HookScript() {}

    static boolean isVariableName(String name) {
        return VARIABLE_NAME.matcher(name).matches();
    }

    static byte[] of(Map<String, String> environment, List<String> command) {
        StringBuilder script = new StringBuilder();
        environment.forEach((name, value) -> script.append("export ")
                .append(Command.quoteAll(List.of(name + "=" + value)))
                .append('\n'));
        script.append("exec ").append(Command.quoteAll(command)).append(" < /dev/null\n");
        return script.toString().getBytes(StandardCharsets.UTF_8);
    }
}

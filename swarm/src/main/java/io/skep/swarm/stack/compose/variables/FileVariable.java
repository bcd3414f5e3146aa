package io.skep.swarm.stack.compose.variables;

import io.skep.plans.text.value.Value;

/**
 * A variable defined in a {@code .env} file.
 *
 * @param file gives the value as it goes to a container
 * @param text the value, with {@link SensitiveMarks} for the sensitive variables that it refers to
 */
public record FileVariable(EnvFileValues file, String name, String text) {

    /** Returns the path of the file, relative to the topology directory. */
    public String path() {
        return file.path();
    }

    /** Returns the value as it goes to a container. */
    public Value value() {
        return file.get(name);
    }

    /** Returns the value as a secret that is hidden wherever it turns up, even if it is a plain word. */
    public Value sensitive() {
        return file.sensitive(name);
    }
}

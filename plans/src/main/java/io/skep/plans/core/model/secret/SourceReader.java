package io.skep.plans.core.model.secret;

import io.skep.plans.text.value.Value.Entries;

/** Reads a secret again whose source the topology's language cannot express. Thread-safe. */
public interface SourceReader {
    /** Returns the expression of the sources that it reads. Plans and states store it. */
    String expression();

    /** Returns the secret's text, given its source's captured values in clear. Throws a {@code UserError} if it is gone. */
    String read(Entries captured);
}

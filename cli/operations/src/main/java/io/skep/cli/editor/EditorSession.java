package io.skep.cli.editor;

import io.skep.cli.context.CommandContext;
import java.io.OutputStream;

/** Serves one editor over the Language Server Protocol. The implementation and its libraries have a class loader of their own. */
public interface EditorSession {
    /**
     * Answers the messages on the context's input until the editor sends {@code exit} or closes the stream.
     *
     * @return whether the editor asked for a shutdown first, as the protocol requires
     */
    boolean serve(CommandContext context, OutputStream out) throws InterruptedException;
}

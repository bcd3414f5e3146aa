package io.skep.swarm.engineapi;

import java.io.IOException;
import java.io.OutputStream;

/** A request body that is too large to hold in memory. */
public interface RequestBody {
    /** Writes the body. It may close the stream. */
    void writeTo(OutputStream out) throws IOException;
}

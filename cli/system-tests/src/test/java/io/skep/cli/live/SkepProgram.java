package io.skep.cli.live;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs skep's commands for a live run. */
interface SkepProgram {

    /**
     * Runs skep and returns its exit code. If the thread is interrupted, skep has ended before this throws.
     *
     * @param environment the whole environment
     * @param output gets each line of both output streams
     */
    int run(List<String> args, Map<String, String> environment, Consumer<String> output)
            throws IOException, InterruptedException;
}

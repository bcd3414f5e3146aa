package io.skep.cli.live;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Runs skep's launcher as a child process. */
record InstalledSkep(Path launcher) implements SkepProgram {

    /**
     * A terminal signals the whole process group, and {@code kill} only this process. The child ignores the terminal,
     * so that it gets exactly one signal either way: at a second one, skep abandons its requests to the cloud.
     */
    private static final String IGNORING_THE_TERMINAL = "trap '' INT HUP; exec \"$0\" \"$@\"";

    @Override
    public int run(List<String> args, Map<String, String> environment, Consumer<String> output)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", IGNORING_THE_TERMINAL, launcher.toString()));
        command.addAll(args);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        // There is no time limit here: skep has its own, which SKEP_TIMEOUT_FACTOR raises.
        try {
            return Unhurried.call(
                    () -> {
                        process.inputReader(StandardCharsets.UTF_8).lines().forEach(output);
                        return process.waitFor();
                    },
                    // Process.destroy would also close the pipe, and lose what skep prints while it stops.
                    process.toHandle()::destroy);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}

package io.skep.cli.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs {@code tar}. Fixtures are archives because Git keeps no file permissions and ignores {@code .skep}. */
final class Tar {
    private Tar() {}

    /** Extracts an archive, and returns the path of one of its top-level directories. */
    static Path extract(Path archive, String name, Path target) throws IOException, InterruptedException {
        run("-xzf", archive.toString(), "--no-same-owner", "-C", target.toString());
        return target.resolve(name);
    }

    static void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("tar"));
        command.addAll(List.of(arguments));
        Process tar = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(tar.getInputStream().readAllBytes(), UTF_8);
        if (tar.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output);
        }
    }
}

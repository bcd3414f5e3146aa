package io.skep.provision.engine;

import io.skep.plans.remote.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Runs host commands in a real local shell, with stub programs in place of the machine's own.
 *
 * @param directory the working directory, which also holds the stubs
 */
public record LocalShell(Path directory) {

    /** The result of a command. Standard error is merged into the output. */
    public record Result(int exit, String output) {}

    /** Installs a stub program that runs a shell script. */
    public void stub(String name, String script) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    public Result run(Command command) throws IOException, InterruptedException {
        return run(command.line());
    }

    /** Runs a command line. Tests use this for commands whose host paths they had to rewrite. */
    public Result run(String line) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", line)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        shell.environment().merge("PATH", directory.toString(), (path, stubDirectory) -> stubDirectory + ":" + path);
        // The scripts skip their DNS checks behind a proxy. Stubs play the programs that would use the network.
        shell.environment().keySet().removeIf(name -> name.matches("(?i)https?_proxy"));
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output);
    }
}

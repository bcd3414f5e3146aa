package io.skep.cli.machine.host;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.store.MachineConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The SSH host key of a machine: learned when it is first reached, as Docker Machine's commands have no word for it, and never taken for another one
 * after that.
 *
 * @param machine whose key it is
 */
public record MachineHostKey(MachineContext context, MachineConfig machine) {
    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Asks the machine for its keys, unless they are known; waits for one that is still starting. */
    void learn(MachineAccess access) throws InterruptedException {
        if (Files.exists(file())) {
            follow(access);
            return;
        }
        List<String> words = List.of("ssh-keyscan", "-T", "10", "-p", String.valueOf(access.port()), access.address());
        String lines = scanned(words);
        long end = System.nanoTime() + START.toNanos();
        while (lines.isEmpty() && System.nanoTime() < end) {
            Thread.sleep(PAUSE);
            lines = scanned(words);
        }
        if (lines.isEmpty()) {
            throw MachineError.failed("no SSH server answers at " + access.address() + " port " + access.port()
                    + ". Is the machine running, and its SSH port open?");
        }
        context.store().write(file(), lines + "\n");
    }

    /** Takes the key that the machine was given when it was made. */
    void know(MachineAccess access, String line) {
        context.store().write(file(), access.known() + " " + line + "\n");
    }

    /** A machine that has another address than before is known there by the keys it had. */
    public void follow(MachineAccess access) {
        if (!Files.exists(file())) {
            return;
        }
        try {
            String before = Files.readString(file());
            String now = before.lines()
                    .map(line -> access.known() + line.substring(Math.max(0, line.indexOf(' '))) + "\n")
                    .collect(Collectors.joining());
            if (!now.equals(before)) {
                context.store().write(file(), now);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot read " + file(), failed);
        }
    }

    /** Takes the next machine of the name for another one. */
    void forget() {
        try {
            Files.deleteIfExists(file());
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot remove " + file(), failed);
        }
    }

    /** Where they are written, as OpenSSH reads them; nothing is there before the machine was first reached. */
    public Path file() {
        return context.store().folder(machine.name()).resolve("known_hosts");
    }

    private static String scanned(List<String> words) {
        String keys;
        try {
            Process process = new ProcessBuilder(words)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            keys = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException missing) {
            throw MachineError.failed(
                    "You must have a copy of the ssh-keyscan binary locally (package openssh-client)");
        }
        return keys.lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .collect(Collectors.joining("\n"));
    }
}

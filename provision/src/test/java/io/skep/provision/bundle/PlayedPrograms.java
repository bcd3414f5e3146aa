package io.skep.provision.bundle;

import io.skep.plans.remote.CommandResult;
import io.skep.provision.engine.SmallArchive;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** A docker command with images for amd64 and an apt-get with docker.io, in memory. They remember how they were called. */
public final class PlayedPrograms {

    private static final int AMD64 = 62;

    private final List<String> lines = new ArrayList<>();
    private final List<String> said = new ArrayList<>();
    private final Set<String> missing = new TreeSet<>();
    private String platform = "linux/amd64";

    /** An image that is only in its registry. */
    public PlayedPrograms lacks(String image) {
        missing.add(image);
        return this;
    }

    /** What its images are for. */
    public PlayedPrograms on(String other) {
        platform = other;
        return this;
    }

    /** The command lines. */
    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** What was told while they ran. */
    public List<String> said() {
        return List.copyOf(said);
    }

    /** As they are handed to whoever packs. */
    public LocalPrograms programs() {
        return new LocalPrograms(this::run, said::add);
    }

    private CommandResult run(List<String> words) throws IOException {
        lines.add(String.join(" ", words));
        String last = words.getLast();
        return switch (String.join(" ", words.subList(0, 2))) {
            case "docker version" -> new CommandResult(0, "amd64\n", "");
            case "docker image" ->
                missing.contains(last)
                        ? new CommandResult(1, "", "No such image: " + last)
                        : new CommandResult(0, platform + "\n", "");
            case "docker pull" -> {
                missing.remove(last);
                yield new CommandResult(0, "", "");
            }
            case "docker save" -> {
                SmallArchive.write(Path.of(words.get(3)), last, last);
                yield new CommandResult(0, "", "");
            }
            case "apt-cache madison" -> new CommandResult(0, "", "");
            case "apt-get -q" -> {
                Path folder = words.stream()
                        .filter(word -> word.startsWith("Dir::Cache::archives="))
                        .map(word -> Path.of(word.substring(word.indexOf('=') + 1)))
                        .findFirst()
                        .orElseThrow();
                packages(folder);
                Files.createDirectories(folder.resolve("partial"));
                yield new CommandResult(0, "", "");
            }
            default -> new CommandResult(127, "", "not found");
        };
    }

    /** Puts an engine's package and one that it needs into a folder. */
    public static void packages(Path folder) throws IOException {
        Files.writeString(folder.resolve("docker.io_20.10.24+dfsg1-1_amd64.deb"), "engine");
        Files.writeString(folder.resolve("libc6_2.36-9_amd64.deb"), "library");
    }

    /** Writes an archive as Docker packs its programs, whose engine is for amd64 and does nothing. */
    public static void engine(Path file) throws IOException {
        engine(file, AMD64);
    }

    static void engine(Path file, int machine) throws IOException {
        byte[] program = {0x7f, 'E', 'L', 'F', 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0, (byte) machine, 0, 1, 0, 0, 0};
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file));
                TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
            for (String name : List.of("docker/docker", "docker/dockerd")) {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(program.length);
                tar.putArchiveEntry(entry);
                tar.write(program);
                tar.closeArchiveEntry();
            }
        }
    }
}

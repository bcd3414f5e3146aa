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

/** In-memory fakes of a docker CLI that has amd64 images and an apt-get that has docker.io. They record their calls. */
public final class FakePrograms {

    private static final int AMD64 = 62;

    private final List<String> commandLines = new ArrayList<>();
    private final List<String> progressMessages = new ArrayList<>();
    private final Set<String> missing = new TreeSet<>();
    private String platform = "linux/amd64";

    /** Marks an image as missing locally, so that it must be pulled. */
    public FakePrograms withoutImage(String image) {
        missing.add(image);
        return this;
    }

    /** Sets the platform of the local images. */
    public FakePrograms withPlatform(String imagePlatform) {
        platform = imagePlatform;
        return this;
    }

    /** Returns the command lines that were run. */
    public List<String> commandLines() {
        return List.copyOf(commandLines);
    }

    /** Returns the progress messages. */
    public List<String> progressMessages() {
        return List.copyOf(progressMessages);
    }

    /** Returns the fakes in the form that {@link BundleBuilder} takes. */
    public LocalPrograms programs() {
        return new LocalPrograms(this::run, progressMessages::add);
    }

    private CommandResult run(List<String> args) throws IOException {
        commandLines.add(String.join(" ", args));
        String last = args.getLast();
        return switch (String.join(" ", args.subList(0, 2))) {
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
                SmallArchive.write(Path.of(args.get(3)), last, last);
                yield new CommandResult(0, "", "");
            }
            case "apt-cache madison" -> new CommandResult(0, "", "");
            case "apt-get -q" -> {
                Path directory = args.stream()
                        .filter(arg -> arg.startsWith("Dir::Cache::archives="))
                        .map(arg -> Path.of(arg.substring(arg.indexOf('=') + 1)))
                        .findFirst()
                        .orElseThrow();
                writePackages(directory);
                Files.createDirectories(directory.resolve("partial"));
                yield new CommandResult(0, "", "");
            }
            default -> new CommandResult(127, "", "not found");
        };
    }

    /** Writes an engine package and one dependency to a directory. */
    public static void writePackages(Path directory) throws IOException {
        Files.writeString(directory.resolve("docker.io_20.10.24+dfsg1-1_amd64.deb"), "engine");
        Files.writeString(directory.resolve("libc6_2.36-9_amd64.deb"), "library");
    }

    /** Writes a static binary archive that contains stub amd64 binaries. */
    public static void writeEngineArchive(Path file) throws IOException {
        writeEngineArchive(file, AMD64);
    }

    static void writeEngineArchive(Path file, int machine) throws IOException {
        byte[] elfHeader = {0x7f, 'E', 'L', 'F', 2, 1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 2, 0, (byte) machine, 0, 1, 0, 0, 0
        };
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file));
                TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
            for (String name : List.of("docker/docker", "docker/dockerd")) {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                entry.setSize(elfHeader.length);
                tar.putArchiveEntry(entry);
                tar.write(elfHeader);
                tar.closeArchiveEntry();
            }
        }
    }
}

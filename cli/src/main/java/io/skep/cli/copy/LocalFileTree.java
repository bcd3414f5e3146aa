package io.skep.cli.copy;

import io.skep.provision.ssh.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of this machine.
 *
 * @param folder where relative paths begin
 */
public record LocalFileTree(Path folder) implements FileTree {

    private static final PosixFilePermission[] FROM_THE_LEFT = PosixFilePermission.values();

    @Override
    public Optional<Entry> at(String path) throws IOException {
        Path file = folder.resolve(path);
        return Files.exists(file) ? entry(file) : Optional.empty();
    }

    @Override
    public List<Entry> in(String path) throws IOException {
        List<Path> inside;
        try (Stream<Path> files = Files.list(folder.resolve(path))) {
            inside = files.filter(Files::exists).sorted().toList();
        }
        List<Entry> entries = new ArrayList<>();
        for (Path each : inside) {
            entry(each).ifPresent(entries::add);
        }
        return entries;
    }

    @Override
    public InputStream read(String path) throws IOException {
        return Files.newInputStream(folder.resolve(path));
    }

    @Override
    public OutputStream write(String path, int mode) throws IOException {
        Path file = folder.resolve(path);
        OutputStream out = Files.newOutputStream(file);
        Files.setPosixFilePermissions(file, permissions(mode));
        return out;
    }

    @Override
    public void make(String path, int mode) throws IOException {
        Path made = Files.createDirectory(folder.resolve(path));
        Files.setPosixFilePermissions(made, permissions(mode));
    }

    private static Optional<Entry> entry(Path file) throws IOException {
        boolean inside = Files.isDirectory(file);
        if (!inside && !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        String name = String.valueOf(file.getFileName());
        return Optional.of(
                new Entry(name, inside, inside ? 0 : Files.size(file), mode(Files.getPosixFilePermissions(file))));
    }

    private static int mode(Set<PosixFilePermission> permissions) {
        int mode = 0;
        for (PosixFilePermission each : FROM_THE_LEFT) {
            mode = (mode << 1) | (permissions.contains(each) ? 1 : 0);
        }
        return mode;
    }

    private static Set<PosixFilePermission> permissions(int mode) {
        EnumSet<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int bit = 0; bit < FROM_THE_LEFT.length; bit++) {
            if (((mode >> (FROM_THE_LEFT.length - 1 - bit)) & 1) == 1) {
                permissions.add(FROM_THE_LEFT[bit]);
            }
        }
        return permissions;
    }
}

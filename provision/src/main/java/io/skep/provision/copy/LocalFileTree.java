package io.skep.provision.copy;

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
 * Gives access to the files of the local machine.
 *
 * @param directory the directory against which relative paths are resolved
 */
public record LocalFileTree(Path directory) implements FileTree {

    private static final PosixFilePermission[] PERMISSIONS_HIGH_TO_LOW = PosixFilePermission.values();

    @Override
    public Optional<Entry> stat(String path) throws IOException {
        Path file = directory.resolve(path);
        return Files.exists(file) ? toEntry(file) : Optional.empty();
    }

    @Override
    public List<Entry> list(String path) throws IOException {
        List<Path> children;
        try (Stream<Path> files = Files.list(directory.resolve(path))) {
            children = files.filter(Files::exists).sorted().toList();
        }
        List<Entry> entries = new ArrayList<>();
        for (Path child : children) {
            toEntry(child).ifPresent(entries::add);
        }
        return entries;
    }

    @Override
    public InputStream read(String path) throws IOException {
        return Files.newInputStream(directory.resolve(path));
    }

    @Override
    public OutputStream write(String path, int mode) throws IOException {
        Path file = directory.resolve(path);
        OutputStream out = Files.newOutputStream(file);
        Files.setPosixFilePermissions(file, toPermissions(mode));
        return out;
    }

    @Override
    public void createDirectory(String path, int mode) throws IOException {
        Path created = Files.createDirectory(directory.resolve(path));
        Files.setPosixFilePermissions(created, toPermissions(mode));
    }

    private static Optional<Entry> toEntry(Path file) throws IOException {
        boolean isDirectory = Files.isDirectory(file);
        if (!isDirectory && !Files.isRegularFile(file)) {
            return Optional.empty();
        }
        String name = String.valueOf(file.getFileName());
        return Optional.of(new Entry(
                name, isDirectory, isDirectory ? 0 : Files.size(file), toMode(Files.getPosixFilePermissions(file))));
    }

    private static int toMode(Set<PosixFilePermission> permissions) {
        int mode = 0;
        for (PosixFilePermission permission : PERMISSIONS_HIGH_TO_LOW) {
            mode = (mode << 1) | (permissions.contains(permission) ? 1 : 0);
        }
        return mode;
    }

    private static Set<PosixFilePermission> toPermissions(int mode) {
        EnumSet<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        for (int bit = 0; bit < PERMISSIONS_HIGH_TO_LOW.length; bit++) {
            if (((mode >> (PERMISSIONS_HIGH_TO_LOW.length - 1 - bit)) & 1) == 1) {
                permissions.add(PERMISSIONS_HIGH_TO_LOW[bit]);
            }
        }
        return permissions;
    }
}

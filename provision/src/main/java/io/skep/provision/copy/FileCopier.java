package io.skep.provision.copy;

import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.UserError;
import io.skep.provision.ssh.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Copies files as scp does: into the destination if it is a directory, and otherwise to the destination's name.
 * Host-to-host copies are streamed through the local machine and are not stored on it.
 *
 * @param trees returns the file tree of a host, or of the local machine for an empty argument
 * @param recursive whether directories are copied with their contents
 */
public record FileCopier(Function<Optional<String>, FileTree> trees, boolean recursive, CopyListener progress) {

    /** Fits into one write to OpenSSH. */
    private static final int BUFFER_SIZE = 255 * 1024;

    /**
     * Copies all sources to the destination.
     *
     * @throws UserError if a file cannot be copied; the error names the file, and files that were already copied remain
     */
    public void copy(List<CopyLocation> from, CopyLocation to) {
        boolean toDirectory = stat(to).map(FileTree.Entry::isDirectory).orElse(false);
        if (from.size() > 1 && !toDirectory) {
            throw new UserError("Cannot copy multiple files: " + to + " is not a directory.");
        }
        for (CopyLocation source : from) {
            FileTree.Entry entry =
                    stat(source).orElseThrow(() -> new UserError("No such file or directory: " + source));
            if (entry.isDirectory() && !recursive) {
                throw new UserError(source + " is a directory. Run `skep scp -r` to copy it recursively.");
            }
            String name = source.fileName();
            copy(source, entry, toDirectory && !name.isEmpty() ? to.resolve(name) : to);
        }
    }

    private void copy(CopyLocation from, FileTree.Entry entry, CopyLocation to) {
        try {
            if (entry.isDirectory()) {
                copyDirectory(from, entry, to);
            } else {
                copyFile(from, entry, to);
            }
        } catch (IOException e) {
            throw new UserError("Cannot copy " + from + " to " + to + ": " + FailureMessage.of(e), e);
        }
    }

    private void copyDirectory(CopyLocation from, FileTree.Entry entry, CopyLocation to) throws IOException {
        Optional<FileTree.Entry> existing = stat(to);
        if (existing.isPresent() && !existing.get().isDirectory()) {
            throw new UserError("Cannot overwrite file " + to + " with directory " + from + ".");
        } else if (existing.isEmpty()) {
            tree(to).createDirectory(to.path(), entry.mode());
        }
        for (FileTree.Entry child : tree(from).list(from.path())) {
            copy(from.resolve(child.name()), child, to.resolve(child.name()));
        }
    }

    private void copyFile(CopyLocation from, FileTree.Entry entry, CopyLocation to) throws IOException {
        if (from.equals(to)) {
            throw new UserError("Cannot copy " + from + " to itself.");
        }
        progress.started(from, to, entry.size());
        long copied = 0;
        try (InputStream in = tree(from).read(from.path());
                OutputStream out = tree(to).write(to.path(), entry.mode())) {
            byte[] buffer = new byte[BUFFER_SIZE];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                out.write(buffer, 0, read);
                copied += read;
                progress.copied(copied);
            }
        }
        progress.finished(copied);
    }

    private Optional<FileTree.Entry> stat(CopyLocation location) {
        try {
            return tree(location).stat(location.path());
        } catch (IOException e) {
            throw new UserError("Cannot access " + location + ": " + FailureMessage.of(e), e);
        }
    }

    private FileTree tree(CopyLocation location) {
        return trees.apply(location.host());
    }
}

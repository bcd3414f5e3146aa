package io.skep.cli.copy;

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

    private static final int PIECE = 256 * 1024;

    /**
     * Copies all sources to the destination.
     *
     * @throws UserError if a file cannot be copied; the error names the file, and files that were already copied remain
     */
    public void copy(List<CopyLocation> from, CopyLocation to) {
        boolean folder = at(to).map(FileTree.Entry::folder).orElse(false);
        if (from.size() > 1 && !folder) {
            throw new UserError("Cannot copy multiple files: " + to + " is not a directory.");
        }
        for (CopyLocation each : from) {
            FileTree.Entry entry =
                    at(each).orElseThrow(() -> new UserError("No such file or directory: " + each));
            if (entry.folder() && !recursive) {
                throw new UserError(each + " is a directory. Run `skep scp -r` to copy it recursively.");
            }
            String name = each.name();
            copy(each, entry, folder && !name.isEmpty() ? to.in(name) : to);
        }
    }

    private void copy(CopyLocation from, FileTree.Entry entry, CopyLocation to) {
        try {
            if (entry.folder()) {
                folder(from, entry, to);
            } else {
                file(from, entry, to);
            }
        } catch (IOException failed) {
            throw new UserError("Cannot copy " + from + " to " + to + ": " + reason(failed), failed);
        }
    }

    private void folder(CopyLocation from, FileTree.Entry entry, CopyLocation to) throws IOException {
        Optional<FileTree.Entry> there = at(to);
        if (there.isPresent() && !there.get().folder()) {
            throw new UserError("Cannot overwrite file " + to + " with directory " + from + ".");
        } else if (there.isEmpty()) {
            tree(to).make(to.path(), entry.mode());
        }
        for (FileTree.Entry inner : tree(from).in(from.path())) {
            copy(from.in(inner.name()), inner, to.in(inner.name()));
        }
    }

    private void file(CopyLocation from, FileTree.Entry entry, CopyLocation to) throws IOException {
        if (from.equals(to)) {
            throw new UserError("Cannot copy " + from + " to itself.");
        }
        progress.started(from, to, entry.size());
        long copied = 0;
        try (InputStream in = tree(from).read(from.path());
                OutputStream out = tree(to).write(to.path(), entry.mode())) {
            byte[] piece = new byte[PIECE];
            for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
                out.write(piece, 0, read);
                copied += read;
                progress.copied(copied);
            }
        }
        progress.finished(copied);
    }

    private Optional<FileTree.Entry> at(CopyLocation place) {
        try {
            return tree(place).at(place.path());
        } catch (IOException failed) {
            throw new UserError("Cannot access " + place + ": " + reason(failed), failed);
        }
    }

    private FileTree tree(CopyLocation place) {
        return trees.apply(place.host());
    }

    private static String reason(IOException failed) {
        String message = failed.getMessage();
        return message == null ? failed.getClass().getSimpleName() : message;
    }
}

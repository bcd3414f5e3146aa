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
 * Copies files as scp does: into the target where that is a folder, else to its name. What goes from host to host goes through this
 * machine, which keeps none of it.
 *
 * @param trees the files of a host, or of this machine for none
 * @param recursive whether folders are copied with what is in them
 */
public record FileCopier(Function<Optional<String>, FileTree> trees, boolean recursive, CopyListener progress) {

    private static final int PIECE = 256 * 1024;

    /** Copies all of them; what cannot be copied is a {@link UserError} that names it, and what was copied before stays. */
    public void copy(List<CopyLocation> from, CopyLocation to) {
        boolean folder = at(to).map(FileTree.Entry::folder).orElse(false);
        if (from.size() > 1 && !folder) {
            throw new UserError(to + " is no folder, and several files are to be copied into it.");
        }
        for (CopyLocation each : from) {
            FileTree.Entry entry =
                    at(each).orElseThrow(() -> new UserError("There is no file or folder " + each + "."));
            if (entry.folder() && !recursive) {
                throw new UserError(each + " is a folder. To copy it with what is in it, type: skep scp -r");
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
            throw new UserError(to + " is a file, and " + from + " is a folder.");
        } else if (there.isEmpty()) {
            tree(to).make(to.path(), entry.mode());
        }
        for (FileTree.Entry inner : tree(from).in(from.path())) {
            copy(from.in(inner.name()), inner, to.in(inner.name()));
        }
    }

    private void file(CopyLocation from, FileTree.Entry entry, CopyLocation to) throws IOException {
        if (from.equals(to)) {
            throw new UserError(from + " is to be copied to itself.");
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
            throw new UserError("Cannot look at " + place + ": " + reason(failed), failed);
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

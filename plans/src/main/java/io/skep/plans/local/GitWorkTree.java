package io.skep.plans.local;

import io.skep.plans.remote.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads which commit a directory has checked out. Writes nothing to the repository. */
public final class GitWorkTree {

    /** Git sets these for its hooks. They would point every command at the hook's repository. */
    public static final String REPOSITORY_VARIABLES =
            "GIT_(DIR|WORK_TREE|COMMON_DIR|INDEX_FILE|OBJECT_DIRECTORY|ALTERNATE_OBJECT_DIRECTORIES|NAMESPACE|PREFIX)";

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String HEAD = "# branch.oid ";

    private static final List<String> STATUS = List.of(
            "status",
            "--porcelain=v2",
            "-z",
            "--branch",
            "--no-ahead-behind",
            "--no-renames",
            "--untracked-files=all",
            "--ignored=matching");

    private GitWorkTree() {}

    /**
     * Returns the commit of the repository that contains a directory. A change anywhere in the work tree makes it dirty,
     * because builds and modules read files outside the directory. skep's own files do not.
     *
     * <p>Returns empty if there is no repository or no commit, if the repository ignores the directory, or if Git is not
     * installed or fails. A release needs no commit, so none of these is an error.
     */
    public static Optional<GitCommit> commitOf(Path directory, Map<String, String> environment)
            throws InterruptedException {
        try {
            Path real = directory.toRealPath();
            Optional<Path> root = Stream.iterate(real, Objects::nonNull, Path::getParent)
                    .filter(parent -> Files.exists(parent.resolve(".git")))
                    .findFirst();
            if (root.isEmpty()) {
                return Optional.empty();
            }
            CommandResult status = status(root.get(), real, environment);
            return status.isSuccess() ? parse(status.stdout(), root.get(), real) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static CommandResult status(Path root, Path directory, Map<String, String> environment)
            throws IOException, InterruptedException {
        // Java would look for git on its own PATH, and not on that of the given environment.
        List<String> command =
                new ArrayList<>(List.of("/usr/bin/env", "git", "--no-optional-locks", "-c", "core.fsmonitor=false"));
        // Git distrusts a repository of another user, as in a CI container, unless it is named. Its settings can run
        // programs, and so can a topology, so it is named only if the topology has the same owner.
        if (Files.getOwner(root.resolve(".git")).equals(Files.getOwner(directory))) {
            command.addAll(List.of("--git-dir=.git", "--work-tree=."));
        }
        command.addAll(STATUS);
        Map<String, String> own = new HashMap<>(environment);
        own.keySet().removeIf(name -> name.matches(REPOSITORY_VARIABLES));
        return new LocalProcess(command, Optional.of(root), Optional.empty(), TIMEOUT, _ -> {}, _ -> {}).runWith(own);
    }

    private static Optional<GitCommit> parse(String status, Path root, Path directory) {
        Optional<GitCommit> head = Optional.empty();
        boolean dirty = false;
        for (String entry : status.stripTrailing().split("\0", 0)) {
            if (entry.startsWith(HEAD)) {
                head = GitCommit.parse(entry.substring(HEAD.length()));
            } else if (entry.startsWith("! ")) {
                if ((root.relativize(directory) + "/").startsWith(entry.substring(2)) && entry.endsWith("/")) {
                    return Optional.empty();
                }
            } else if (!dirty && !entry.startsWith("#")) {
                // The path follows one field if the file is untracked, and eight if it is tracked.
                dirty = !isOwn(root, entry.split(" ", entry.startsWith("?") ? 2 : 9));
            }
        }
        return dirty ? head.map(commit -> new GitCommit(commit.id(), true)) : head;
    }

    private static boolean isOwn(Path root, String[] fields) {
        String path = fields[fields.length - 1];
        try {
            return ("/" + path).contains("/.skep/") || SkepFiles.isStored(root.resolve(path));
        } catch (IOException | InvalidPathException _) {
            return false;
        }
    }
}

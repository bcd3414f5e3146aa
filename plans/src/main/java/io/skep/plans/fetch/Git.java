package io.skep.plans.fetch;

import io.skep.plans.core.config.source.GitSource;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GitWorkTree;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.local.LocalProcess;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads one repository with the user's {@code git} program, configuration and credentials, in an empty directory. A
 * failure is a {@link UserError} that shows no credentials.
 */
final class Git {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int NOT_FOUND = 127;

    /** A commit gives the same files to every user, and leaves no process behind. */
    private static final List<String> SETTINGS = List.of(
            "core.autocrlf=false",
            "core.eol=lf",
            "core.hooksPath=/dev/null",
            "core.fsmonitor=false",
            "gc.auto=0",
            "maintenance.auto=false");

    private final GitSource source;
    private final Path directory;
    private final Map<String, String> environment;

    Git(GitSource source, Path directory, Map<String, String> environment) {
        this.source = source;
        this.directory = directory;
        this.environment = new HashMap<>(environment);
        this.environment.keySet().removeIf(name -> name.matches(GitWorkTree.REPOSITORY_VARIABLES));
    }

    /**
     * Returns the ID of the commit that the source's ref names now. It is abbreviated only if the ref is, and keeps a
     * suffix such as {@code ~1}.
     */
    String resolve() throws IOException {
        // Outside a repository of its own, git would read the settings of the one that holds the topology.
        createRepository("sha1");
        Map<String, String> refs = new TreeMap<>();
        require("ls-remote", "--", source.repository())
                .lines()
                .map(line -> line.split("\t", 2))
                .filter(fields -> fields.length == 2)
                .forEach(fields -> refs.put(fields[1], fields[0]));
        String revision = source.ref().orElse("HEAD");
        String ref = withoutSuffix(revision);
        return Stream.of("", "refs/", "refs/tags/", "refs/heads/")
                .flatMap(prefix -> Stream.of(prefix + ref + "^{}", prefix + ref))
                .flatMap(name -> Stream.ofNullable(refs.get(name)))
                .findFirst()
                .or(() -> Optional.ofNullable(refs.get(ref.replaceFirst("^origin/", "refs/heads/"))))
                .or(() -> Optional.of(ref.toLowerCase(Locale.ROOT)).filter(id -> id.matches("[0-9a-f]{4,64}")))
                .map(id -> id + revision.substring(ref.length()))
                .orElseThrow(() -> {
                    List<String> names = refs.keySet().stream()
                            .filter(name -> name.matches("refs/(heads|tags)/[^^]+"))
                            .map(name -> name.split("/", 3)[2])
                            .toList();
                    return new UserError(source.repository() + " has no "
                            + source.ref()
                                    .map(_ -> "tag or branch \"" + ref + "\"")
                                    .orElse("default branch")
                            + (names.isEmpty() ? ". It is empty." : ". It has " + Wording.list(names, 10) + "."));
                });
    }

    /**
     * Fills the directory with the files of a commit and its submodules. Returns the commit's full ID, or empty if the
     * repository does not have it.
     */
    Optional<String> checkOut(String revision) throws IOException {
        String id = withoutSuffix(revision);
        createRepository(id.length() > 40 ? "sha256" : "sha1");
        require("remote", "add", "--", "origin", source.repository());
        if (!id.equals(revision)
                || !run("fetch", "--quiet", "--no-tags", "--depth=1", "--", "origin", id)
                        .isSuccess()) {
            // An ancestor needs the history. Some servers hand out only whole branches and tags, and none takes an
            // abbreviated ID.
            require("fetch", "--quiet", "--tags", "origin");
        }
        CommandResult found = run("rev-parse", "--quiet", "--verify", revision + "^{commit}");
        if (!found.isSuccess()) {
            return Optional.empty();
        }
        String commit = found.stdout().strip();
        require("checkout", "--quiet", "--detach", commit);
        if (Files.exists(directory.resolve(".gitmodules"))) {
            require("submodule", "--quiet", "update", "--init", "--recursive");
        }
        List<Path> metadata;
        try (Stream<Path> paths = Files.walk(directory)) {
            metadata = paths.filter(path -> path.endsWith(".git")).toList();
        }
        for (Path path : metadata) {
            LocalDirectory.deleteRecursively(path);
        }
        return Optional.of(commit);
    }

    /** Returns the commit that the directory, a clone that another program made, has checked out. */
    String head() throws IOException {
        return require("--git-dir=.git", "rev-parse", "--verify", "HEAD").strip();
    }

    private static String withoutSuffix(String revision) {
        return revision.replaceFirst("[~^].*", "");
    }

    private void createRepository(String hash) throws IOException {
        LocalDirectory.deleteRecursively(directory.resolve(".git"));
        environment.put("GIT_DEFAULT_HASH", hash);
        require("init", "--quiet", "--template=");
    }

    private String require(String... arguments) throws IOException {
        CommandResult result = run(arguments);
        if (!result.isSuccess()) {
            throw failure(result);
        }
        return result.stdout();
    }

    private CommandResult run(String... arguments) throws IOException {
        // Java would look for git on its own PATH, and not on that of the given environment.
        List<String> command = new ArrayList<>(List.of("/usr/bin/env", "git"));
        SETTINGS.forEach(setting -> command.addAll(List.of("-c", setting)));
        command.addAll(List.of(arguments));
        try {
            CommandResult result = new LocalProcess(
                            command, Optional.of(directory), Optional.empty(), TIMEOUT, _ -> {}, _ -> {})
                    .runWith(environment);
            if (result.exitCode() == NOT_FOUND) {
                throw new UserError("A Git source needs the program git, which is not on the PATH. Install it.");
            } else if (result.exitCode() == LocalProcess.TIMED_OUT) {
                throw failure(result);
            }
            return result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("Fetching " + source.repository() + " was interrupted.", e);
        }
    }

    private UserError failure(CommandResult result) {
        // The user's configuration may rewrite the URL to one with a token.
        return new UserError("git cannot fetch " + source.repository() + ":\n"
                + GitSource.withoutCredentials(result.stderr().strip()));
    }
}

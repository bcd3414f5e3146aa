package io.skep.plans.git;

import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.config.source.GitSource;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.config.source.ModuleLock;
import io.skep.plans.core.config.source.ModuleSources;
import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the Git modules of a topology into its cache, and pins them in its lock file. The lock file changes only if
 * every module was loaded, and loses unused pins. Runs in one directory take turns. Without Git sources or a lock file, nothing is written,
 * and git runs only for what is not pinned or not cached. Use an installer once.
 */
public final class ModuleInstaller {

    private final Path directory;
    private final Map<String, String> environment;
    private final PinPolicy policy;
    private final Consumer<String> progress;
    private final ModuleCache cache;
    private final SortedMap<String, String> commits = new TreeMap<>();
    private @Nullable FileChannel turn;
    private ModuleLock previous = new ModuleLock(new TreeMap<>());

    public ModuleInstaller(
            Path directory, Map<String, String> environment, PinPolicy policy, Consumer<String> progress) {
        this.directory = directory;
        this.environment = environment;
        this.policy = policy;
        this.progress = progress;
        this.cache = new ModuleCache(directory);
    }

    /** Installs the modules and returns their pins, or empty if the reader's diagnostics have errors. */
    public Optional<ModuleLock> install(TopologyReader reader) {
        // A file lock keeps out other processes, but not other threads.
        synchronized (ModuleInstaller.class) {
            try {
                try {
                    return reader.readModules(directory, new ModuleSources(this::commitOf))
                            ? Optional.of(writeLock())
                            : Optional.empty();
                } finally {
                    if (turn != null) {
                        turn.close();
                    }
                }
            } catch (IOException e) {
                throw cannotWrite(e);
            }
        }
    }

    private ModuleLock writeLock() throws IOException {
        Path file = directory.resolve(ModuleLock.FILE);
        if (Files.exists(file)) {
            takeTurn();
        }
        ModuleLock lock = new ModuleLock(commits);
        if (policy != PinPolicy.READ_ONLY && !lock.equals(previous)) {
            if (Files.notExists(file)) {
                Files.createFile(file);
            }
            SourceFileWriter.write(file, lock.text());
            progress.accept("Wrote " + ModuleLock.FILE + ". Commit it, so that everyone uses the same modules.");
        }
        return lock;
    }

    /** Waits for other runs, and then reads the lock file as they left it. */
    private void takeTurn() throws IOException {
        if (turn == null) {
            GeneratedKeys.keepOutOfGit(Files.createDirectories(cache.directory()));
            turn = FileChannel.open(
                    cache.directory().resolve("init.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (turn.tryLock() == null) {
                progress.accept("Waiting for another skep init in this directory...");
                turn.lock();
            }
        }
        previous = ModuleLock.read(new ReferencedFiles(directory, environment, Map.of(), new ArrayList<>()));
    }

    private String commitOf(GitSource source) {
        try {
            takeTurn();
            String name = source.lockName();
            String pinned = previous.commits().get(name);
            if (pinned == null && policy == PinPolicy.READ_ONLY) {
                throw new UserError(
                        ModuleLock.FILE + " does not pin " + name + ", and -lockfile=readonly forbids changing it.",
                        NextStep.skep("init"));
            }
            Optional<String> pin = Optional.ofNullable(pinned).filter(_ -> policy != PinPolicy.UPGRADE);
            String commit = pin.filter(cache::isIntact).isPresent() ? pin.get() : fetch(source, pin);
            commits.put(name, commit);
            progress.accept("Using " + name + " at " + commit
                    + (pinned == null || pinned.equals(commit) ? "" : ", instead of " + pinned));
            return commit;
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private String fetch(GitSource source, Optional<String> pin) throws IOException {
        progress.accept("Fetching " + source.lockName() + "...");
        Path work = cache.directory().resolve("fetching");
        // A run that was killed leaves this directory behind.
        LocalDirectory.deleteRecursively(work);
        try {
            Git git = new Git(source, Files.createDirectory(work), environment);
            String id = pin.isPresent() ? pin.get() : git.resolve();
            if (cache.isIntact(id)) {
                return id;
            }
            String commit = git.checkOut(id)
                    .orElseThrow(() -> pin.isEmpty()
                            ? new UserError(source.repository() + " has no tag, branch or commit \"" + id + "\".")
                            : new UserError(
                                    source.repository() + " no longer has the commit " + id + " that " + ModuleLock.FILE
                                            + " pins. Its history was rewritten, or a tag was moved."
                                            + " Review what the ref names now before you upgrade to it.",
                                    NextStep.skep("init", "-upgrade")));
            cache.add(commit, work);
            return commit;
        } finally {
            LocalDirectory.deleteRecursively(work);
        }
    }

    private UserError cannotWrite(IOException cause) {
        return new UserError("Cannot install modules in " + directory + ": " + UserFiles.reason(cause) + ".", cause);
    }
}

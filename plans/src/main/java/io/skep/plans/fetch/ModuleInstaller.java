package io.skep.plans.fetch;

import io.skep.plans.core.config.files.ReferencedFiles;
import io.skep.plans.core.config.files.TerraformRoot;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.config.source.GitSource;
import io.skep.plans.core.config.source.ModuleCache;
import io.skep.plans.core.config.source.ModuleLock;
import io.skep.plans.core.config.source.ModuleLock.Pin;
import io.skep.plans.core.config.source.ModuleSources;
import io.skep.plans.core.config.source.RegistrySource;
import io.skep.plans.core.config.source.RemoteSource;
import io.skep.plans.core.config.source.TerraformModules;
import io.skep.plans.core.format.PinPolicy;
import io.skep.plans.core.format.SourceFileWriter;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalDirectory;
import io.skep.plans.provider.install.ModuleRegistry;
import io.skep.plans.text.UserFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the Git and registry modules of a topology into its cache, and pins them in its lock file. The lock file changes only if
 * every module was loaded, and loses unused pins. Runs in one directory take turns. Without such sources or a lock file, nothing is written,
 * and git and the network are used only for what is not pinned or not cached. Use an installer once.
 */
public final class ModuleInstaller {

    private final Path directory;
    private final Map<String, String> environment;
    private final PinPolicy policy;
    private final Consumer<String> progress;
    private final ModuleCache cache;
    private final SortedMap<String, Pin> pins = new TreeMap<>();
    private final Map<String, ModuleRegistry> registries = new HashMap<>();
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
                    return reader.readModules(directory, new ModuleSources(this::pinOf))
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
        ModuleLock lock = new ModuleLock(pins);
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
        previous = ModuleLock.read(new ReferencedFiles(directory, environment, new ArrayList<>()));
    }

    private Pin pinOf(RemoteSource source) {
        try {
            takeTurn();
            String name = source.lockName();
            Pin pinned = previous.pins().get(name);
            if (pinned == null && policy == PinPolicy.READ_ONLY) {
                throw new UserError(
                        ModuleLock.FILE + " does not pin " + name + ", and -lockfile=readonly forbids changing it.",
                        NextStep.skep("init"));
            }
            Optional<Pin> kept = Optional.ofNullable(pinned).filter(_ -> policy != PinPolicy.UPGRADE);
            Pin pin = kept.map(Pin::id).filter(cache::isIntact).isPresent() ? kept.get() : fetch(source, kept);
            pins.put(name, pin);
            progress.accept("Using " + name + " at " + nameOf(pin) + (pinned == null ? "" : change(pinned, pin)));
            return pin;
        } catch (IOException e) {
            throw cannotWrite(e);
        }
    }

    private static String nameOf(Pin pin) {
        return pin.version().isEmpty() ? pin.id() : pin.version();
    }

    private static String change(Pin before, Pin after) {
        if (before.equals(after)) {
            return "";
        }
        return nameOf(before).equals(nameOf(after)) ? ", whose files have changed" : ", instead of " + nameOf(before);
    }

    private Pin fetch(RemoteSource source, Optional<Pin> kept) throws IOException {
        progress.accept("Fetching " + source.lockName() + "...");
        Path work = cache.directory().resolve("fetching");
        // A run that was killed leaves this directory behind.
        LocalDirectory.deleteRecursively(work);
        try {
            Path files = Files.createDirectories(work.resolve("files"));
            return switch (source) {
                case GitSource git -> Pin.ofCommit(fetchCommit(git, kept.map(Pin::id), files));
                case RegistrySource registry -> fetchVersion(registry, kept, files);
            };
        } finally {
            LocalDirectory.deleteRecursively(work);
        }
    }

    private String fetchCommit(GitSource source, Optional<String> pin, Path files) throws IOException {
        Git git = new Git(source, files, environment);
        Optional<Path> clone =
                pin.isEmpty() ? terraformModules().flatMap(modules -> modules.cloneOf(source)) : Optional.empty();
        Optional<String> chosen =
                clone.isPresent() ? Optional.of(new Git(source, clone.get(), environment).head()) : pin;
        String id = chosen.isPresent() ? chosen.get() : git.resolve();
        if (cache.isIntact(id)) {
            return id;
        }
        String commit = git.checkOut(id)
                .orElseThrow(() -> chosen.isEmpty()
                        ? noCommit(source)
                        : new UserError(
                                source.repository() + " no longer has the commit " + id + " that "
                                        + (pin.isEmpty() ? "Terraform installed" : ModuleLock.FILE + " pins")
                                        + ". Its history was rewritten, or a tag was moved."
                                        + " Review what the ref names now before you upgrade to it.",
                                NextStep.skep("init", "-upgrade")));
        cache.add(commit, files);
        return commit;
    }

    /** A first pin is what Terraform installed, because a newer module might change the objects that skep takes over. */
    private Optional<TerraformModules> terraformModules() {
        return policy != PinPolicy.UPGRADE && TerraformRoot.isEnabledIn(directory)
                ? Optional.of(TerraformModules.read(directory))
                : Optional.empty();
    }

    private static UserError noCommit(GitSource source) {
        return new UserError(source.repository() + " has no tag, branch or commit \""
                + source.ref().orElse("HEAD") + "\".");
    }

    /** Pins the files and not their location, which may be a signed URL, and differs between a registry and its mirror. */
    private Pin fetchVersion(RegistrySource source, Optional<Pin> kept, Path files) throws IOException {
        ModuleRegistry registry = registries.get(source.host());
        if (registry == null) {
            registry = ModuleRegistry.discover(source.host(), environment, progress);
            registries.put(source.host(), registry);
        }
        Optional<String> chosen =
                kept.map(Pin::version).or(() -> terraformModules().flatMap(modules -> modules.version(source)));
        String version = chosen.isPresent() ? chosen.get() : registry.newest(source.path(), source.versions());
        String release = source.path() + " " + version;
        String subdirectory = download(registry.locate(source.path(), version), files, release);
        Pin pin = new Pin(ModuleCache.contentId(files), version, subdirectory);
        if (!kept.orElse(pin).equals(pin)) {
            throw new UserError(
                    "The files of " + release + " differ from those that " + ModuleLock.FILE + " pins, and were"
                            + " discarded. The version was published again, or its tag was moved."
                            + " Review it before you upgrade to it.",
                    NextStep.skep("init", "-upgrade"));
        }
        cache.add(pin.id(), files);
        return pin;
    }

    /** Fills a directory with the files at a location, and returns the subdirectory that the location names. */
    private String download(ModuleRegistry.Location location, Path files, String release) throws IOException {
        Optional<GitSource> repository;
        try {
            repository = GitSource.parse(location.address());
        } catch (UserError e) {
            throw new UserError("The registry gives an unusable source for " + release + ". " + e.getMessage(), e);
        }
        if (repository.isPresent()) {
            Git git = new Git(repository.get(), files, environment);
            if (git.checkOut(git.resolve()).isEmpty()) {
                throw noCommit(repository.get());
            }
            return repository.get().subdirectory();
        }
        Path archive = files.resolveSibling("archive");
        String subdirectory = location.download(archive);
        ModuleArchive.unpack(archive, files, release);
        return subdirectory;
    }

    private UserError cannotWrite(IOException cause) {
        return new UserError("Cannot install modules in " + directory + ": " + UserFiles.reason(cause) + ".", cause);
    }
}

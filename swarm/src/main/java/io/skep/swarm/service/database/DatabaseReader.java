package io.skep.swarm.service.database;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.NodeView;
import io.skep.swarm.engineapi.RegistryAuth;
import io.skep.swarm.engineapi.document.ObservedValues;
import io.skep.swarm.engineapi.document.SwarmService;
import io.skep.swarm.engineapi.document.SwarmTask;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.ImageView;
import io.skep.swarm.image.Registry;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeOutputs;
import io.skep.swarm.service.placement.Placement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the versions of a database's files and images. The files decide. Where they note no version, or an outdated one, the last
 * image that has run on them does. An image's tag counts only if no engine can describe the image.
 */
record DatabaseReader(ReadContext context, EngineReader manager) {
    /** After this long, a task has started, although others of its image have failed. */
    private static final Duration SETTLED = Duration.ofMinutes(1);

    /**
     * Reads the files that a service is to get.
     *
     * @param holder the service that has these files now
     */
    DatabaseFiles files(Database database, DatabaseService service, Placement placement, Optional<SwarmService> holder)
            throws RemoteException, InterruptedException {
        DatabaseService.Storage storage = service.storageOf(database).orElseThrow();
        List<SwarmTask> tasks = holder.isEmpty() ? List.of() : newestFirst(holder.get());
        Optional<SwarmTask> started =
                tasks.stream().filter(task -> hasStarted(task, tasks)).findFirst();
        List<Address> hosts = hosts(started.or(() -> tasks.stream().findFirst()), placement, storage);
        List<DataDirectory> directories = FanOut.map(hosts, host -> read(host, storage));

        List<DatabaseVersion> versions = new ArrayList<>();
        List<Address> holding = new ArrayList<>();
        for (int index = 0; index < hosts.size(); index++) {
            DataDirectory directory = directories.get(index);
            versions.addAll(directory.versions(database));
            if (directory.isInitialized(database) || !directory.isKnown()) {
                holding.add(hosts.get(index));
            }
        }
        // Without tasks, as after a scale to zero, nothing says that the image has failed.
        Optional<String> writer = started.map(task -> task.template().image())
                .or(() -> holder.map(tasks.isEmpty() ? SwarmService::image : SwarmService::previousImage))
                .filter(image -> !image.isEmpty());
        boolean isKnown = !hosts.isEmpty() && directories.stream().allMatch(DataDirectory::isKnown);
        boolean initialized = directories.stream().anyMatch(directory -> directory.isInitialized(database))
                || (!isKnown && writer.isPresent());
        // MariaDB and MySQL write newer files without a note of it.
        if (initialized
                && writer.isPresent()
                && (versions.isEmpty() || (database != Database.POSTGRES && started.isPresent()))) {
            ImageName image = new ImageName(writer.get());
            statedVersion(database, image, holding)
                    .or(() -> DatabaseProduct.inTag(database, image))
                    .ifPresent(versions::add);
        }
        Optional<ImageName> proven =
                started.map(task -> new ImageName(task.template().image()));
        Optional<DatabaseVersion> stated =
                proven.isEmpty() ? Optional.empty() : statedVersion(database, proven.get(), holding);
        Optional<String> ownNumbering = proven.filter(image -> DatabaseProduct.inTag(database, image)
                        .flatMap(tagged -> stated.filter(real -> real.major() != tagged.major()))
                        .isPresent())
                .map(ImageName::repository);
        return new DatabaseFiles(database, storage.source(), holding, initialized, versions, ownNumbering);
    }

    private List<SwarmTask> newestFirst(SwarmService service) throws RemoteException, InterruptedException {
        return SwarmTask.ofService(manager, service.id()).stream()
                .filter(task -> !task.nodeId().isEmpty())
                .sorted(Comparator.comparing(
                                (SwarmTask task) -> task.createdAt().orElse(Instant.EPOCH))
                        .thenComparingLong(SwarmTask::version)
                        .reversed())
                .toList();
    }

    /** A server that refuses its files counts as running until it exits, so an image whose tasks fail has to prove itself. */
    private boolean hasStarted(SwarmTask task, List<SwarmTask> all) {
        boolean hasLasted = task.isRunning()
                ? task.since()
                        .filter(since -> since.plus(SETTLED).isBefore(context.now()))
                        .isPresent()
                : !task.containerId().isEmpty() && task.lifetime().compareTo(SETTLED) > 0;
        // A server that never passes its health check has opened the files all the same.
        boolean hasRun = task.isRunning()
                || task.state().equals("starting")
                || (Set.of("shutdown", "complete").contains(task.state())
                        && !task.containerId().isEmpty());
        return hasLasted
                || task.error().contains("unhealthy container")
                || (hasRun
                        && all.stream()
                                .noneMatch(other ->
                                        other.hasFailed() && other.template().equals(task.template())));
    }

    private List<Address> hosts(Optional<SwarmTask> last, Placement placement, DatabaseService.Storage storage)
            throws RemoteException, InterruptedException {
        List<NodeView> all = last.isPresent() ? List.of() : manager.nodes();
        // The label that ties a new service to its volume is not on a node before the apply.
        boolean isUnplaced = storage.type().equals("volume") && all.stream().noneMatch(placement::satisfiesConstraints);
        Stream<String> nodes = Stream.concat(
                last.map(SwarmTask::nodeId).stream(),
                all.stream()
                        .filter(node -> isUnplaced || placement.satisfiesConstraints(node))
                        .map(NodeView::id));
        return nodes.flatMap(id -> NodeOutputs.answeringNodeWithId(context, id).stream())
                .map(Address::host)
                .sorted()
                .toList();
    }

    /** A failure only warns, because the user may need the run to repair that host. The images then decide. */
    private DataDirectory read(Address host, DatabaseService.Storage storage) throws InterruptedException {
        try {
            return DataDirectory.read(context, host, storage);
        } catch (RemoteException e) {
            context.warnNow(CHECK_SKIPPED, "the version of a database's files was not read: " + FailureMessage.of(e));
            return DataDirectory.UNKNOWN;
        }
    }

    /** Returns why an image cannot use the files, as far as it can be told without a pull. */
    Optional<VersionConflict> conflict(DatabaseFiles files, ImageName image) throws InterruptedException {
        if (files.versions().isEmpty() || !image.isWellFormed()) {
            return Optional.empty();
        }
        Optional<DatabaseVersion> server = statedVersion(files.database(), image, files.hosts())
                .or(() -> DatabaseProduct.inTag(files.database(), image)
                        .filter(_ -> !files.ownNumbering().equals(Optional.of(image.repository()))));
        if (server.isEmpty()
                && DatabaseProduct.isNewerPostgres(image.withoutDigest(), files.versions())
                && followsTag(image)) {
            return Optional.of(new VersionConflict(
                    "PostgreSQL 18 or later", files.versions().getLast(), files.source()));
        }
        return server.flatMap(version ->
                files.brokenBy(version).map(written -> new VersionConflict(version.title(), written, files.source())));
    }

    /** Returns whether an image is the one that its tag names today. */
    private boolean followsTag(ImageName image) throws InterruptedException {
        return !image.hasDigest()
                || (Registry.lookUp(context, manager, image.withoutDigest(), RegistryAuth.NONE)
                                instanceof Registry.LookupResult.Resolved found
                        && found.digest().equals(image.digest()));
    }

    private Optional<DatabaseVersion> statedVersion(Database database, ImageName image, List<Address> hosts)
            throws InterruptedException {
        for (Address host : image.isWellFormed() ? hosts : List.<Address>of()) {
            try {
                Optional<DatabaseVersion> stated = ImageView.find(HostEngines.reader(context, host), image)
                        .map(found -> ObservedValues.texts(found.config().path("Env")))
                        .flatMap(env -> DatabaseProduct.inImage(database, DatabaseService.variables(env)));
                if (stated.isPresent()) {
                    return stated;
                }
            } catch (RemoteException e) {
                context.warnNow(
                        CHECK_SKIPPED, "the version of a database's image was not read: " + FailureMessage.of(e));
            }
        }
        return Optional.empty();
    }
}

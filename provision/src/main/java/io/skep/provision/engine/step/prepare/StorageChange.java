package io.skep.provision.engine.step.prepare;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineSnapshot;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.check.EngineContents;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.VersionNote;
import io.skep.provision.engine.store.StorageQuota;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Refuses a change of {@code daemon.json} after which an engine would start without its containers, volumes or swarm
 * membership. Four settings move an engine's storage: {@code data-root}, {@code userns-remap}, {@code storage-driver}
 * and the containerd image store. Losing sight of images is allowed, because they can be pulled again.
 */
public final class StorageChange {

    public static final String IMAGE_STORE_FEATURE = "containerd-snapshotter";

    private static final String DATA_ROOT = "data-root";
    private static final String REMAP = "userns-remap";
    private static final int MAX_NAMES = 5;

    /** An engine that remaps its users keeps its data in the subdirectory {@code UID.GID} of its data root. */
    private static final Pattern REMAPPED_ROOT = Pattern.compile("(.*)(/\\d+\\.\\d+)");

    private final EngineHost host;
    private final EngineStatus.Running running;
    private final ObjectNode before;
    private final ObjectNode after;

    private StorageChange(EngineHost host, EngineStatus.Running running, SettingsChange change) {
        this.host = host;
        this.running = running;
        this.before = change.before().daemonJson();
        this.after = change.after().daemonJson();
    }

    /**
     * Fails if the change would hide more than images. An engine that does not respond cannot be checked.
     *
     * @param upgrades whether another version will run with the new settings
     */
    public static void check(EngineHost host, SettingsChange change, boolean upgrades)
            throws RemoteException, InterruptedException {
        if (change.status().daemon().isPresent()) {
            new StorageChange(host, change.status().daemon().get(), change).check(upgrades);
        }
    }

    /** Fails if the change brings a size limit to a file system that cannot enforce it. */
    public static void checkQuota(
            EngineHost host, EngineSpec spec, EngineFiles before, EngineFiles after, EngineSnapshot snapshot)
            throws RemoteException, InterruptedException {
        Set<String> changed = DaemonSettings.changedKeys(before.daemonJson(), after.daemonJson());
        if (changed.contains("storage-opts") || changed.contains(DATA_ROOT)) {
            StorageQuota.check(host, spec, after.daemonJson(), snapshot.setup().flags(after));
        }
    }

    private void check(boolean upgrades) throws RemoteException, InterruptedException {
        boolean movesRoot = changesDataRoot() || changesRemapping();
        if (movesRoot || differs("storage-driver", running.storageDriver())) {
            checkUnused();
        }
        if (movesRoot) {
            checkNoVolumes();
        }
        if (switchesImageStore(upgrades)) {
            checkOnlyTasks();
        }
    }

    /** Fails if the engine is a swarm node or has containers. */
    private void checkUnused() {
        boolean swarmMember = !running.swarmState().equals("inactive");
        if (!swarmMember && running.containers() <= 0) {
            return;
        }
        String advice = swarmMember ? "Remove the host from the swarm first" : "Remove its containers first";
        if (changesDataRoot() && !changesRemapping()) {
            advice = howToMove(
                    withoutRemapping(running.dataRoot()), after.path(DATA_ROOT).asString("/var/lib/docker"));
        }
        String contents = swarmMember ? "its swarm membership" : "containers";
        throw new UserError(host.name() + ": the engine stores " + contents + " in " + running.dataRoot() + " ("
                + running.storageDriver()
                + "). Changing data_root, storage_driver or userns-remap would lose that data. " + advice);
    }

    /** Returns how to move all of an engine's data, which a swarm's only manager survives too. */
    public static String howToMove(String from, String to) {
        return "To move the data, run `systemctl stop docker.socket docker` on the host, which stops its containers, and `"
                + Command.quoteAll(List.of("mkdir", "-p", to)) + " && "
                + Command.quoteAll(List.of("cp", "-a", from + "/.", to + "/")) + "`. Set \"" + DATA_ROOT
                + "\" in /etc/docker/daemon.json to the new directory, run `systemctl start docker`, and apply again."
                + " In a swarm, move one node at a time, after `skep drain` if others can take its tasks";
    }

    /** Returns the configured data root of an engine that reports this one. */
    public static String withoutRemapping(String dataRoot) {
        return REMAPPED_ROOT.matcher(dataRoot).replaceFirst("$1");
    }

    /** Fails if the engine has volumes that the next data root lacks. */
    private void checkNoVolumes() throws RemoteException, InterruptedException {
        Optional<String> nextRoot = nextDataRoot();
        List<String> volumes = EngineContents.read(host.connection(), nextRoot).volumes();
        if (!volumes.isEmpty()) {
            String advice = nextRoot.map(this::howToCopyVolumes).orElse("Save their data and remove them first");
            throw new UserError(host.name() + ": the engine stores volumes in " + running.dataRoot() + ": "
                    + abbreviate(volumes) + ". Changing data_root or userns-remap would hide them. " + advice
                    + " with `docker volume rm`");
        }
    }

    /**
     * Returns where the engine will keep its data, or empty if a new remapping puts it in a subdirectory that is not
     * known yet.
     */
    private Optional<String> nextDataRoot() {
        String root = after.path(DATA_ROOT).asString("/var/lib/docker");
        if (!isRemapped(after)) {
            return Optional.of(root);
        } else if (changesRemapping()) {
            return Optional.empty();
        }
        Matcher current = REMAPPED_ROOT.matcher(running.dataRoot());
        return Optional.of(current.find() ? root + current.group(2) : root);
    }

    private String howToCopyVolumes(String nextRoot) {
        String create = Command.quoteAll(List.of("mkdir", "-p", nextRoot));
        String copy = Command.quoteAll(List.of("cp", "-a", running.dataRoot() + "/volumes", nextRoot + "/"));
        return "Copy them first, with `" + create + " && " + copy + "` on the host, or remove them";
    }

    /**
     * Fails if the engine has standalone containers. A new image store does no other harm: the swarm membership stays,
     * and tasks are replaced.
     */
    private void checkOnlyTasks() throws RemoteException, InterruptedException {
        List<String> containers = running.containers() == 0
                ? List.of()
                : EngineContents.read(host.connection(), Optional.empty()).containers();
        if (!containers.isEmpty()) {
            throw new UserError(host.name() + ": turning the containerd image store "
                    + (running.usesContainerdStore() ? "off" : "on")
                    + " would hide these containers: " + abbreviate(containers)
                    + ". Remove them with `docker rm` first and create them again afterward, or leave "
                    + IMAGE_STORE_FEATURE + " as it is");
        }
    }

    public static String abbreviate(List<String> names) {
        return Wording.list(names, MAX_NAMES);
    }

    private boolean changesDataRoot() {
        String inUse = isRemapped(before) ? withoutRemapping(running.dataRoot()) : running.dataRoot();
        return differs(DATA_ROOT, inUse) || (before.has(DATA_ROOT) && !after.has(DATA_ROOT));
    }

    private boolean changesRemapping() {
        return !after.path(REMAP).asString("").equals(before.path(REMAP).asString(""))
                && (isRemapped(after)
                        || REMAPPED_ROOT.matcher(running.dataRoot()).matches());
    }

    private static boolean isRemapped(ObjectNode file) {
        return !file.path(REMAP).asString("").isEmpty();
    }

    /**
     * Returns whether the containerd image store is turned on or off. Engines before 23.0 ignore the setting. If it is
     * removed, engines from 29 on keep the store that they have.
     */
    private boolean switchesImageStore(boolean upgrades) {
        JsonNode next = after.path("features").path(IMAGE_STORE_FEATURE);
        boolean ignored = !upgrades && running.version().matches("(1\\d|20)\\..*");
        if (ignored || next.equals(before.path("features").path(IMAGE_STORE_FEATURE))) {
            return false;
        }
        return next.isBoolean()
                ? next.asBoolean() != running.usesContainerdStore()
                : running.usesContainerdStore() && VersionNote.Topic.CONTAINERD_STORE.excludes(running.version());
    }

    private boolean differs(String key, String inUse) {
        String configured = after.path(key).asString("");
        return !configured.isEmpty() && !configured.equals(inUse);
    }
}

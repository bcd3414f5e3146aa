package io.skep.swarm.service.mount;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.Scripts;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.engineapi.EngineJson;
import io.skep.swarm.engineapi.ListedContainer;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.manager.NodeEngine;
import io.skep.swarm.service.spec.ServiceSpec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * An anonymous volume to which a running task has written. The next task starts without these files.
 *
 * @param service the service's name in the swarm
 * @param task the task's ID
 * @param volume the name that the engine has generated
 * @param path where the task sees the files
 * @param disposable whether the topology says that the files can be lost. The impact lists them, but skep does not keep them.
 */
public record TaskFiles(String service, Address host, String task, String volume, String path, boolean disposable) {
    /** The label with which a stack's mount says that its files can be lost. */
    public static final String DISPOSABLE_LABEL = "io.skep.disposable";

    static final Command READ = Command.readOnly(
                    "sh", "-c", Scripts.load(TaskFiles.class, "task-files.sh"), "skep-task-files")
            .withTimeout(Duration.ofMinutes(10));

    /** Returns the hosts of the swarm's nodes whose engines run. */
    public static List<Address> hostsToSearch(ReadContext context) {
        return context.outputs(Kinds.NODE).keySet().stream()
                .filter(node -> context.observed(node.engine()) instanceof Observed.Present engine
                        && NodeEngine.of(engine.values()).running())
                .map(Address::host)
                .toList();
    }

    /** Searches all tasks of a host with one command. That costs far more than a listing, and most hosts need none. */
    public static List<TaskFiles> read(ReadContext context, Address host) throws RemoteException, InterruptedException {
        if (HostEngines.reader(context, host).containers(/* all= */ false).stream()
                .noneMatch(container ->
                        container.isTask() && !container.anonymousVolumes().isEmpty())) {
            return List.of();
        }
        CommandResult result = context.connectReadOnly(host).query(READ);
        if (result.exitCode() != 0) {
            throw new RemoteException(
                    "the search exited with " + result.exitCode() + ": "
                            + result.stderr().strip(),
                    /* retryable= */ false);
        }
        return Scripts.answers(result.stdout().lines()).getOrDefault("files", List.of()).stream()
                .flatMap(answer -> parse(host, EngineJson.parse(answer)).stream())
                .sorted(Comparator.comparing(TaskFiles::service)
                        .thenComparing(TaskFiles::task)
                        .thenComparing(TaskFiles::path))
                .toList();
    }

    /**
     * What a search of several hosts has found.
     *
     * @param unsearched the hosts whose tasks are not known
     */
    public record Search(List<TaskFiles> written, List<Address> unsearched) {}

    /** Searches several hosts. A failure ends nothing, because the user may need the plan to repair that host. */
    public static Search search(ReadContext context, List<Address> hosts, int parallelism) throws InterruptedException {
        List<Search> each = FanOut.map(hosts, parallelism, host -> search(context, host));
        return new Search(
                each.stream().flatMap(found -> found.written().stream()).toList(),
                each.stream().flatMap(found -> found.unsearched().stream()).toList());
    }

    private static Search search(ReadContext context, Address host) throws InterruptedException {
        try {
            return new Search(read(context, host), List.of());
        } catch (RemoteException e) {
            context.warnNow(
                    CHECK_SKIPPED,
                    "the anonymous volumes on " + host.label() + " were not searched: " + FailureMessage.of(e));
        }
        try {
            return new Search(assumeWritten(context, host), List.of());
        } catch (RemoteException e) {
            return new Search(List.of(), List.of(host));
        }
    }

    /** Returns every anonymous volume of a host's tasks, because any of them may have files. */
    private static List<TaskFiles> assumeWritten(ReadContext context, Address host)
            throws RemoteException, InterruptedException {
        return HostEngines.reader(context, host).containers(/* all= */ false).stream()
                .filter(ListedContainer::isTask)
                .flatMap(task -> task.mounts()
                        .map(mount -> new TaskFiles(
                                task.labels()
                                        .path("com.docker.swarm.service.name")
                                        .asString(""),
                                host,
                                task.labels().path("com.docker.swarm.task.id").asString(""),
                                mount.path("Name").asString(""),
                                ImageVolumes.clean(mount.path("Destination").asString("")),
                                /* disposable= */ false)))
                .filter(files -> KeptVolumes.isGeneratedName(files.volume()))
                .toList();
    }

    /** Returns empty if the task mounts the volume by its name. */
    private static Optional<TaskFiles> parse(Address host, JsonNode answer) {
        String path = ImageVolumes.clean(answer.path("path").asString(""));
        String stack = answer.path("stack").asString("");
        Optional<JsonNode> mount = answer.path("mounts")
                .valueStream()
                .filter(each ->
                        ImageVolumes.clean(each.path("target").asString("")).equals(path))
                .findFirst();
        if (mount.isPresent() && !mount.get().path("source").asString("").isEmpty()) {
            return Optional.empty();
        }
        // Compose carries an anonymous volume over to the next container, so in its files such a mount gives up
        // nothing.
        boolean disposable = mount.isPresent()
                && (stack.isEmpty() || mount.get().path("labels").has(DISPOSABLE_LABEL));
        return Optional.of(new TaskFiles(
                answer.path("service").asString(""),
                host,
                answer.path("task").asString(""),
                answer.path("volume").asString(""),
                path,
                disposable));
    }

    /** Returns whether a service mounts this very volume by its name, so that the files outlast the task. */
    public boolean isKeptBy(ServiceSpec spec) {
        return LocalVolumeSpec.mountedBy(spec).contains(volume);
    }

    /** Returns whether the files are data of a service with these attributes, and not scratch. */
    public boolean matterTo(Entries attributes) {
        return !disposable
                && KeptVolumes.hasSingleTask(ServiceSpec.of(attributes))
                && !KeptVolumes.isGivenUp(attributes, path);
    }
}

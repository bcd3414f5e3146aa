package io.skep.cli.health.data;

import io.skep.cli.warning.WarningSelection;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.state.State;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.warning.WarningType;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.impact.HostContents;
import io.skep.swarm.service.mount.LocalVolumeSpec;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.service.writer.SecondWriters;
import io.skep.swarm.service.writer.SoleWriter;
import io.skep.swarm.warning.StackWarnings;
import io.skep.swarm.warning.VolumeWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the services whose local data can have two writers, unless the topology accepts that. No release is refused for them. */
public record SharedData(State state, ReadContext context, WarningSelection selection) {

    public List<Problem> read() throws InterruptedException {
        List<Problem> problems = new ArrayList<>();
        Map<String, List<String>> written = new TreeMap<>();
        for (Address address : state.resources().keySet()) {
            if (address.is(Kinds.SERVICE) && context.observed(address) instanceof Observed.Present present) {
                ServiceSpec service = ServiceSpec.of(present.values());
                List<String> overlap = SecondWriters.overlap(service);
                if (needsTelling(VolumeWarnings.START_FIRST, address, overlap)) {
                    problems.add(problem(
                            ObjectNames.dockerName(address),
                            "with the order start-first, its old and its new task write to " + new LocalVolumes(overlap)
                                    + " at once",
                            "Set its update and rollback order to stop-first, and apply. That restarts no task.",
                            VolumeWarnings.START_FIRST));
                }
                if (needsTelling(StackWarnings.CONTAINER_SHARES_DATA, address, SoleWriter.written(service))) {
                    written.put(ObjectNames.dockerName(address), SoleWriter.written(service));
                }
            }
        }
        if (!written.isEmpty()) {
            FanOut.map(TaskFiles.hostsToSearch(context), host -> containersOn(host, written))
                    .forEach(problems::addAll);
        }
        return problems;
    }

    /** The block of the service or of one of its volumes can accept a warning. */
    private boolean needsTelling(WarningType type, Address service, List<String> data) {
        if (data.isEmpty()) {
            return false;
        }
        Stream<Address> volumes = state.resources().values().stream()
                .filter(stored -> stored.address().is(Kinds.VOLUME)
                        && data.contains(LocalVolumeSpec.of(stored.spec()).name()))
                .map(ResourceState::address);
        List<Address> about = Stream.concat(Stream.of(service), volumes).toList();
        return !selection.unaccepted(List.of(type.about(about, type.cause()))).isEmpty();
    }

    private List<Problem> containersOn(Address host, Map<String, List<String>> written) throws InterruptedException {
        try {
            return HostContents.writersBesideTasks(context, host, written).entrySet().stream()
                    .map(found -> problem(
                            found.getKey(),
                            "the container " + found.getValue() + " on " + host.label() + " can write to its data too",
                            "Remove the container on " + host.label() + ", with `docker stop` and `docker rm`.",
                            StackWarnings.CONTAINER_SHARES_DATA))
                    .toList();
        } catch (RemoteException e) {
            return List.of(Problem.warning(
                    "volume",
                    Subject.of(SubjectKind.HOST, host.label()),
                    "its containers could not be listed",
                    FailureMessage.of(e),
                    Problem.manual("Check the connection to " + host.label() + ".")));
        }
    }

    private static Problem problem(String service, String cause, String remedy, WarningType type) {
        return Problem.warning(
                "volume",
                Subject.of(SubjectKind.SERVICE, service),
                "The data of service " + service + " can have two writers",
                cause,
                Problem.manual(remedy + " If the data may be shared, add " + type.id() + " to accept_warnings."));
    }
}

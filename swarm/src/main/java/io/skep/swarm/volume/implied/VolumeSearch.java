package io.skep.swarm.volume.implied;

import static io.skep.plans.warning.ProgressWarnings.CHECK_SKIPPED;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.core.survey.PlannedImplication;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Reachability;
import io.skep.swarm.engineapi.ApiPath;
import io.skep.swarm.manager.HostEngines;
import io.skep.swarm.service.placement.LocalVolumes;
import io.skep.swarm.volume.copy.OldCopy;
import io.skep.swarm.volume.copy.VolumeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Asks the hosts for the Docker volumes that skep does not manage yet. */
record VolumeSearch(PlannedImplication.Draft draft, List<Address> nodes) {

    /**
     * What the hosts have under one name.
     *
     * @param silent the hosts that could not be asked, and that the user has not given up
     * @param isRemote whether the volume was created by hand, with a driver or options that keep its data on no node
     */
    record Found(SortedMap<Address, VolumeCopy.Answer> answers, List<Address> silent, boolean isRemote) {

        List<Address> withData() {
            return answers.entrySet().stream()
                    .filter(host ->
                            host.getValue().has("unmarked") || host.getValue().generation() > 0)
                    .map(Map.Entry::getKey)
                    .toList();
        }

        Optional<Address> withOldCopy() {
            return answers.entrySet().stream()
                    .flatMap(host -> OldCopy.in(host.getKey(), host.getValue()).stream())
                    .max(OldCopy.BY_TIME)
                    .map(OldCopy::host);
        }

        boolean hasOptions() {
            return answers.values().stream()
                    .anyMatch(answer -> answer.otherDriver().isPresent());
        }
    }

    private record Reply(Address host, Optional<VolumeCopy.Answer> answer, boolean isRemote) {}

    /** Asks the hosts whose tasks use the volume, or else all that are or will be nodes. */
    Found find(String name, List<Address> inUse) throws InterruptedException {
        PlanContext plan = draft.changes();
        SortedSet<Address> hosts = new TreeSet<>(inUse);
        if (inUse.isEmpty()) {
            hosts.addAll(nodes);
            plan.addresses(Kinds.NODE).forEach(node -> hosts.add(node.host()));
        }
        List<Address> silent = new ArrayList<>();
        List<Address> answering = new ArrayList<>();
        for (Address host : hosts) {
            Reachability found = plan.reachability(host);
            if (found.engineAnswers()) {
                answering.add(host);
            } else if (found.isSilent() && !found.isLost() && plan.isStored(host.node())) {
                silent.add(host);
            }
        }
        SortedMap<Address, VolumeCopy.Answer> answers = new TreeMap<>();
        List<Reply> replies = FanOut.map(answering, draft.parallelism(), host -> ask(host, name));
        for (Reply reply : replies) {
            reply.answer().ifPresentOrElse(answer -> answers.put(reply.host(), answer), () -> silent.add(reply.host()));
        }
        return new Found(answers, silent, replies.stream().anyMatch(Reply::isRemote));
    }

    private Reply ask(Address host, String name) throws InterruptedException {
        ReadContext reads = draft.reads();
        try {
            VolumeCopy.Answer answer = VolumeCopy.on(reads, host, name).read(reads);
            boolean isRemote = answer.otherDriver().isPresent()
                    && HostEngines.reader(reads, host)
                            .find(ApiPath.to("/volumes", name))
                            .filter(volume -> !LocalVolumes.isOnNode(
                                    volume.path("Driver").asString(""),
                                    volume.at("/Options/type").asString("")))
                            .isPresent();
            return new Reply(host, Optional.of(answer), isRemote);
        } catch (RemoteException e) {
            reads.warnNow(
                    CHECK_SKIPPED,
                    "volume " + name + " was not looked for on " + host.label() + ": " + FailureMessage.of(e));
            return new Reply(host, Optional.empty(), false);
        }
    }
}

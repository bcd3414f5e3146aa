package io.skep.swarm.volume.undeclared;

import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.swarm.service.mount.TaskFiles;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The files that the task of one service has in anonymous volumes, with the advice that keeps them. */
public record FilesAtRisk(String service, List<TaskFiles> files) {
    /** Groups files by their service, and leaves out the disposable ones. */
    public static List<FilesAtRisk> byService(List<TaskFiles> files) {
        Map<String, List<TaskFiles>> groups = files.stream()
                .filter(each -> !each.disposable())
                .collect(Collectors.groupingBy(TaskFiles::service, TreeMap::new, Collectors.toList()));
        return groups.entrySet().stream()
                .map(group -> new FilesAtRisk(group.getKey(), group.getValue()))
                .toList();
    }

    /** Returns the paths as a phrase. */
    public String paths() {
        return files.stream().map(TaskFiles::path).distinct().collect(Collectors.joining(" and "));
    }

    /** Returns the command that keeps the files of a service that skep manages. */
    public NextStep restart() {
        return NextStep.skep("restart", "-service=" + service);
    }

    /** Returns the advice for a service that the topology does not have. */
    public String howToMount() {
        String mounts = files.stream()
                .map(each -> " --mount-add " + Command.quote("source=" + each.volume() + ",target=" + each.path()))
                .collect(Collectors.joining());
        return "To keep the files, run this on a manager, and keep the service on "
                + files.getFirst().host().label() + " with a constraint:\n  docker service update" + mounts + " "
                + service;
    }
}

package io.skep.swarm.volume.undeclared;

import io.skep.plans.remote.Command;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.HclLiterals;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.TaskFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The files that the tasks of one service have in anonymous volumes, with the advice that keeps them.
 *
 * <p>The advice declares the anonymous volume itself, under its generated name. A copy would miss what the task writes
 * until it is replaced, and the copy of a running database may not be usable.
 */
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

    /** Returns the advice for a service that the topology does not have. */
    public String howToCopy() {
        TaskFiles first = files.getFirst();
        return "If you need the files, first copy them out of " + places(files) + ". For example, run this on "
                + first.host().label() + ":\n  docker cp -a $(docker ps -qf name=" + first.task() + "):"
                + Command.quote(first.path()) + " .";
    }

    /** Returns the lines to add to the topology. */
    public String howToKeep() {
        TaskFiles first = files.getFirst();
        Map<Boolean, List<TaskFiles>> ofFirstTask = files.stream()
                .collect(Collectors.partitioningBy(each -> each.task().equals(first.task())));
        List<TaskFiles> kept = ofFirstTask.getOrDefault(true, List.of());
        List<TaskFiles> others = ofFirstTask.getOrDefault(false, List.of());

        List<String> lines = new ArrayList<>(List.of("To keep the files, add this to the topology:"));
        kept.forEach(each -> lines.add(volumeBlock(each)));
        if (first.stack().isEmpty()) {
            lines.add("Add this to the service's block, and apply:");
            kept.forEach(each -> lines.add(mountBlock(each)));
        } else {
            lines.add("Add this to the block of the stack " + first.stack() + ", and apply:");
            lines.add("  anonymous_volumes = {");
            kept.forEach(each -> lines.add(
                    "    " + ImageVolumes.stackEntry(each.stack(), service, each.path()) + " = " + reference(each)));
            lines.add("  }");
        }
        if (!others.isEmpty()) {
            lines.add("All tasks then share those files on " + first.host().label()
                    + ". First copy what you need out of " + places(others) + ".");
        }
        lines.add(ImageVolumes.howToGiveUp(first.stack(), first.path()));
        return String.join("\n", lines);
    }

    private static String volumeBlock(TaskFiles kept) {
        return "  volume \"%s\" {\n    name = \"%s\"\n    host = %s\n  }"
                .formatted(label(kept), kept.volume(), kept.host().reference());
    }

    private static String mountBlock(TaskFiles kept) {
        return "  mount {\n    source = %s\n    target = %s\n  }"
                .formatted(reference(kept), HclLiterals.string(kept.path()));
    }

    private static String reference(TaskFiles kept) {
        return "volume." + label(kept) + ".name";
    }

    private static String label(TaskFiles kept) {
        return (kept.service() + kept.path()).replaceAll("\\W+", "_").replaceFirst("^(?![A-Za-z])", "data_");
    }

    private static String places(List<TaskFiles> files) {
        return Wording.list(
                files.stream()
                        .map(each -> "the volume " + each.volume() + " on "
                                + each.host().label())
                        .toList(),
                5);
    }
}

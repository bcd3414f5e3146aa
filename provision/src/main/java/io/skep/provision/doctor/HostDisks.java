package io.skep.provision.doctor;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Scripts;
import io.skep.plans.retry.TimeLimits;
import io.skep.provision.doctor.FileSystemUsage.Use;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file systems that a host's engine and volumes depend on. They are no part of the observed state, because every
 * write would then be drift, and make saved plans stale.
 *
 * @param unanswered what is on a file system that did not answer in time, such as a hung NFS mount
 * @param dataRootCovered whether a disk was mounted over the data root after the engine had started
 */
public record HostDisks(List<FileSystemUsage> fileSystems, List<Use> unanswered, boolean dataRootCovered) {

    /** What is known of a host that was not asked. */
    public static final HostDisks UNREAD = new HostDisks(List.of(), List.of(), false);

    private static final String SCRIPT = TimeLimits.scaleScript(Scripts.load(HostDisks.class, "disks.sh"))
            .replace("ENGINE_IS_UP", Rootless.SAFE_TO_QUERY);

    /** The start of each {@link Query#command}. */
    static final String COMMAND_PREFIX = Command.readOnly("sh", "-c", SCRIPT).line();

    /** The size of a block, the blocks in all, those free for any user and for root, and the inodes in all and free. */
    private static final Pattern MEASURED = Pattern.compile("(\\S+)" + " (\\d{1,20})".repeat(6) + " (/.*)");

    /** Returns the problems of these file systems, as {@code status} and {@code doctor} report them. */
    public List<Problem> problems(String host) {
        return DiskChecks.of(host, this);
    }

    /**
     * The question for one host. Its command ends within seconds, whatever the mounts do.
     *
     * @param volumes the names of the volumes that the host may have
     */
    public record Query(List<String> volumes) {

        public Command command() {
            return Command.readOnly(Stream.concat(Stream.of("sh", "-c", SCRIPT, "sh"), volumes.stream())
                    .toArray(String[]::new));
        }

        /** Reads the result of {@link #command}. A file system with several uses is listed once. */
        public HostDisks parse(CommandResult result) {
            Map<String, List<String>> answers = Scripts.answers(result.stdout().lines());
            Map<String, Matcher> measured = new HashMap<>();
            answers.getOrDefault("measured", List.of()).stream()
                    .map(MEASURED::matcher)
                    .filter(Matcher::matches)
                    .forEach(figures -> measured.put(figures.group(1), figures));
            List<Use> unanswered = new ArrayList<>();
            Map<Identity, List<Use>> shared = new LinkedHashMap<>();
            Map<Identity, Matcher> figuresOf = new HashMap<>();
            for (Use use : uses()) {
                Matcher figures = measured.get(keyOf(use));
                if (figures != null) {
                    Identity identity = new Identity(figures.group(8), figures.group(3));
                    shared.computeIfAbsent(identity, _ -> new ArrayList<>()).add(use);
                    figuresOf.putIfAbsent(identity, figures);
                } else if (!answers.getOrDefault("absent", List.of()).contains(keyOf(use))) {
                    unanswered.add(use);
                }
            }
            return new HostDisks(
                    shared.entrySet().stream()
                            .map(each -> usage(Objects.requireNonNull(figuresOf.get(each.getKey())), each.getValue()))
                            .toList(),
                    unanswered,
                    answers.containsKey("covered"));
        }

        /** A directory with a project quota has a size of its own. */
        private record Identity(String mountPoint, String blocks) {}

        private List<Use> uses() {
            return Stream.<Use>concat(
                            Stream.of(new Use.DataRoot(), new Use.Containerd(), new Use.Root()),
                            volumes.stream().map(Use.Volume::new))
                    .toList();
        }

        private static String keyOf(Use use) {
            return switch (use) {
                case Use.DataRoot _ -> "data";
                case Use.Containerd _ -> "containerd";
                case Use.Root _ -> "root";
                case Use.Volume(String name) -> "volume/" + name;
            };
        }

        /** Uses floating point, because a file system without a limit may report the largest unsigned number. */
        private static FileSystemUsage usage(Matcher figures, List<Use> uses) {
            double kilobytesPerBlock = number(figures, 2) / 1024;
            return new FileSystemUsage(
                    figures.group(8),
                    uses,
                    (long) (number(figures, 3) * kilobytesPerBlock),
                    (long) (number(figures, 4) * kilobytesPerBlock),
                    (long) (Math.max(0, number(figures, 5) - number(figures, 4)) * kilobytesPerBlock),
                    (long) number(figures, 6),
                    (long) number(figures, 7));
        }

        private static double number(Matcher figures, int group) {
            return Double.parseDouble(figures.group(group));
        }
    }
}

package io.skep.swarm.volume.successor;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value.Entries;
import io.skep.swarm.impact.HostSurvey;
import io.skep.swarm.service.spec.ServiceSpec;
import io.skep.swarm.volume.copy.VolumeCopy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the hosts have in the volumes and directories that a plan starts or ceases to mount.
 *
 * @param answers what each host that responded has said
 * @param isComplete whether every host with an engine has responded
 */
public record MountSurvey(SortedMap<Address, VolumeCopy.Answer> answers, boolean isComplete) {

    public static final Survey<?> SURVEY = Survey.ofChanges(MountSurvey.class, MountSurvey::read);

    private static final MountSurvey NONE = new MountSurvey(new TreeMap<>(), /* isComplete= */ false);

    /**
     * A volume with files that a service of skep had, and that nothing uses now.
     *
     * @param name the name that it had then, even if it is an old copy now
     * @param notes those of its former {@linkplain VolumeUse uses}
     */
    record Unused(Address host, String name, List<String> notes) {}

    /**
     * A volume with files that {@code docker compose} has created.
     *
     * @param key its key in the Compose file
     * @param services the Compose services whose containers mount it, with a dash for any other container
     */
    record OfCompose(Address host, String name, String key, List<String> services) {}

    static MountSurvey of(PlanContext context) {
        return context.survey(MountSurvey.class).orElse(NONE);
    }

    private static Optional<MountSurvey> read(ReadContext context, SurveyScope scope, List<Change> changes)
            throws InterruptedException {
        List<String> sources = changes.stream()
                .filter(change -> change.address().is(Kinds.SERVICE))
                .flatMap(MountSurvey::editedMounts)
                .map(DataMount::source)
                .distinct()
                .toList();
        if (sources.isEmpty() || scope.desired().apply(Kinds.SERVICE).isEmpty()) {
            return Optional.empty();
        }
        SortedMap<Address, VolumeCopy.Answer> answers = new TreeMap<>();
        FanOut.map(HostSurvey.withEngines(context, changes), scope.parallelism(), host -> ask(context, host, sources))
                .forEach(found -> answers.putAll(found));
        boolean isComplete =
                context.outputs(Kinds.ENGINE).keySet().stream().allMatch(engine -> answers.containsKey(engine.host()));
        return answers.isEmpty() ? Optional.empty() : Optional.of(new MountSurvey(answers, isComplete));
    }

    private static Stream<DataMount> editedMounts(Change change) {
        List<DataMount> before = mounts(change.valuesBefore());
        List<DataMount> after = mounts(change.valuesAfter());
        return Stream.concat(
                before.stream().filter(mount -> !after.contains(mount)),
                after.stream().filter(mount -> !before.contains(mount)));
    }

    private static List<DataMount> mounts(Optional<Entries> service) {
        return service.map(ServiceSpec::of).map(DataMount::in).orElse(List.of());
    }

    private static Map<Address, VolumeCopy.Answer> ask(ReadContext context, Address host, List<String> sources)
            throws InterruptedException {
        return VolumeCopy.readSources(context, host, sources)
                .map(answer -> Map.of(host, answer))
                .orElse(Map.of());
    }

    /** Returns whether some host has files in a volume or a directory. */
    boolean hasFiles(String source) {
        return lines("files").anyMatch(source::equals);
    }

    /** Returns whether a path is no directory on some host, as with a mounted configuration file. */
    boolean isSingleFile(String source) {
        return lines("single").anyMatch(source::equals);
    }

    /** Returns whether it is certain that no host has files in a volume or a directory. */
    boolean isEmpty(String source) {
        return isComplete && lines("empty").filter(source::equals).count() == answers.size();
    }

    private Stream<String> lines(String key) {
        return answers.values().stream().flatMap(answer -> answer.all(key).stream());
    }

    List<Unused> unused() {
        List<Unused> found = new ArrayList<>();
        answers.forEach((host, answer) -> answer.wordsOf("unused")
                .forEach(words -> found.add(new Unused(host, words.getFirst(), words.subList(1, words.size())))));
        return found;
    }

    List<OfCompose> ofCompose() {
        List<OfCompose> found = new ArrayList<>();
        answers.forEach((host, answer) -> answer.wordsOf("compose")
                .forEach(words -> found.add(
                        new OfCompose(host, words.getFirst(), words.get(1), words.subList(2, words.size())))));
        return found;
    }
}

package io.skep.swarm.image.build;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.context.BuildContext;
import io.skep.swarm.image.context.FileNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells the code in a build from its settings. A context such as {@code .} also has the files that the topology is made from, so
 * their edits change the image's tag. The digest of the code leaves them out.
 *
 * @param digests the digests that the code in a context has now. There are several if the topology has begun to read a file, which
 *     may have been there before.
 * @param hasSettings whether the context has more than code
 */
public record BuiltCode(List<String> digests, boolean hasSettings) {
    /** The output with the code of the latest builds, and the last one's settings. */
    static final String OUTPUT = "code";

    private static final String SETTINGS = "files";
    private static final String BUILDS = "builds";
    private static final int MAX_BUILDS = 12;

    /** The env files and Compose files of other workspaces, which this run does not read. */
    private static final Pattern OTHER_SETTINGS =
            Pattern.compile("\\.env(\\..+)?|.+\\.env|(docker-)?compose([.-].+)?\\.ya?ml");

    /** Returns an image's spec with a note of the files in its context that the topology reads. */
    static Entries withSettings(Entries spec, List<String> files) {
        List<String> sorted = files.stream().distinct().sorted().toList();
        return files.isEmpty()
                ? spec
                : spec.with(ResourceState.OUTSIDE_VALUES, Entries.NONE.with(SETTINGS, Values.texts(sorted)));
    }

    static List<String> settingsIn(Entries spec) {
        return Values.textsOf(Values.entriesOf(spec, ResourceState.OUTSIDE_VALUES), SETTINGS);
    }

    /** Returns the {@link #OUTPUT} after a build of these files. */
    static Entries afterBuild(ReadContext context, Entries prior, ImageName name, Entries spec, BuildContext files)
            throws IOException {
        Value build = Values.texts(List.of(name.text(), digest(context, spec, files, codeIn(files, settingsIn(spec)))));
        List<Value> builds = Stream.concat(Stream.of(build), builds(prior))
                .distinct()
                .limit(MAX_BUILDS)
                .toList();
        return Entries.NONE.with(BUILDS, new Value.Items(builds)).with(SETTINGS, Values.texts(settingsIn(spec)));
    }

    private static Stream<Value> builds(Entries outputs) {
        return Values.itemsOf(Values.entriesOf(outputs, OUTPUT), BUILDS).stream();
    }

    /** Returns the digest of the code in a build, if the outputs of its image remember it. */
    public static Optional<String> recorded(Entries outputs, String name) {
        return builds(outputs)
                .map(build -> OpaqueValues.texts(build).toList())
                .filter(build -> build.getFirst().equals(name))
                .map(List::getLast)
                .findFirst();
    }

    /** Reads the context of an image with this planned spec and these stored outputs. */
    public static BuiltCode read(ReadContext context, Entries spec, Entries outputs) throws IOException {
        BuildContext files = ImageSpec.of(spec).files(context.directory());
        List<String> before = Values.textsOf(Values.entriesOf(outputs, OUTPUT), SETTINGS);
        BuildContext code = codeIn(
                files, Stream.concat(before.stream(), settingsIn(spec).stream()).toList());
        List<String> digests = new ArrayList<>(List.of(digest(context, spec, files, code)));
        BuildContext asBefore = codeIn(files, before);
        if (!asBefore.paths().equals(code.paths())) {
            digests.add(digest(context, spec, files, asBefore));
        }
        return new BuiltCode(digests, !code.paths().equals(files.paths()));
    }

    /** A directory that has nothing but settings goes with them. */
    private static BuildContext codeIn(BuildContext files, Collection<String> named) {
        Set<Path> settings = new HashSet<>();
        named.forEach(file -> settings.add(FileNames.resolve(Path.of(""), file)));
        files.paths().stream()
                .filter(path ->
                        OTHER_SETTINGS.matcher(path.getFileName().toString()).matches())
                .filter(path -> !Files.isDirectory(files.root().resolve(path), LinkOption.NOFOLLOW_LINKS))
                .forEach(settings::add);
        Set<Path> leftOut = new HashSet<>();
        settings.forEach(file -> withParents(file).forEach(leftOut::add));
        List<Path> code =
                files.paths().stream().filter(path -> !leftOut.contains(path)).toList();
        code.forEach(path -> withParents(path).forEach(leftOut::remove));
        return files.without(leftOut.stream()
                .filter(Set.copyOf(files.paths())::contains)
                .map(Path::toString)
                .toList());
    }

    private static Stream<Path> withParents(Path path) {
        return IntStream.rangeClosed(1, path.getNameCount()).mapToObj(count -> path.subpath(0, count));
    }

    /** Another stage of the same files is another program. */
    private static String digest(ReadContext context, Entries spec, BuildContext files, BuildContext code)
            throws IOException {
        String digest = code.paths().equals(files.paths()) ? files.digest(PinnedContext.memos(context)) : code.digest();
        return ImageSpec.shorten(digest) + ImageSpec.of(spec).target().known().orElse("");
    }
}

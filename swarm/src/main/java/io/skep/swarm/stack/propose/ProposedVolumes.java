package io.skep.swarm.stack.propose;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.ImageName;
import io.skep.swarm.image.KnownImageVolumes;
import io.skep.swarm.stack.adapt.AnonymousMounts;
import io.skep.swarm.stack.adapt.ComposeProject;
import io.skep.swarm.stack.adapt.ServiceNote;
import io.skep.swarm.stack.adapt.ServiceTraits;
import io.skep.swarm.stack.adapt.SourceMounts;
import io.skep.swarm.stack.compose.ComposeMerger;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Proposes {@link AnonymousMounts} for the paths that a project's own files reveal. Contacts no engine. */
public final class ProposedVolumes {
    private final ComposeProject project;
    private final Map<String, String> entries = new LinkedHashMap<>();
    private final List<ServiceNote> notes = new ArrayList<>();

    public ProposedVolumes(ComposeProject project) {
        this.project = project;
        project.services().keySet().stream()
                .map(name -> new ServiceTraits(project, name))
                .filter(service -> !isJob(service))
                .forEach(service -> {
                    paths(service).forEach(path -> propose(service, path));
                    noteUndecidedImage(service);
                });
    }

    /** Returns the project with the proposed mounts. */
    public ComposeProject project() {
        Mapping model = new AnonymousMounts(entries)
                .applyTo(
                        project.model(),
                        project.model().range(),
                        project.reader().diagnostics());
        return new ComposeProject(
                project.files(),
                project.paths(),
                project.name(),
                model,
                project.profiles(),
                project.variables(),
                project.reader());
    }

    /** Returns a stack's attributes with the proposal, if there is any. */
    public SequencedMap<String, Value> addTo(SequencedMap<String, Value> attributes) {
        SequencedMap<String, Value> all = new LinkedHashMap<>(attributes);
        if (!entries.isEmpty()) {
            all.put(AnonymousMounts.FIELD, Values.textEntries(entries));
        }
        return all;
    }

    public List<ServiceNote> notes() {
        return List.copyOf(notes);
    }

    /** A job often has a database's image only for its client. */
    private static boolean isJob(ServiceTraits service) {
        return service.isAwaited("service_completed_successfully")
                || service.definition()
                        .mapping("deploy")
                        .text("mode")
                        .orElse("")
                        .endsWith("-job")
                || (service.isNamedLikeOneShot() && !service.isServer());
    }

    private List<String> paths(ServiceTraits service) {
        Mapping definition = service.definition();
        List<String> covered = AnonymousMounts.coveredPaths(definition);
        return Stream.concat(AnonymousMounts.anonymousPaths(definition).stream(), imagePaths(service).stream())
                .distinct()
                .filter(path -> !covered.contains(path) && !isBuildOutput(definition, path))
                .toList();
    }

    /** A lasting volume at a path such as {@code /app/node_modules} would hide what each later build installs. */
    private static boolean isBuildOutput(Mapping service, String path) {
        return service.has("build") && SourceMounts.BUILD_OUTPUT.matcher(path).matches();
    }

    private List<String> imagePaths(ServiceTraits service) {
        Mapping definition = service.definition();
        return definition.has("build")
                ? dockerfile(definition).map(DockerfileVolumes.Found::paths).orElse(List.of())
                : KnownImageVolumes.of(imageOf(definition));
    }

    private static ImageName imageOf(Mapping definition) {
        return new ImageName(definition.text("image").orElse(""));
    }

    private Optional<DockerfileVolumes.Found> dockerfile(Mapping definition) {
        Mapping build = definition.mapping("build");
        Path dockerfile = project.files()
                .path(build.text("context").orElse(project.directory()))
                .resolve(build.text("dockerfile").orElse("Dockerfile"));
        try {
            String text = new String(Files.readAllBytes(dockerfile), StandardCharsets.UTF_8);
            return Optional.of(DockerfileVolumes.of(text, ComposeMerger.strings(build, "args"), build.text("target")));
        } catch (IOException _) {
            // Loading the stack reports a build without a Dockerfile.
            return Optional.empty();
        }
    }

    /** Says nothing of a service that has chosen a place for its data. The apply checks that place. */
    private void noteUndecidedImage(ServiceTraits service) {
        Mapping definition = service.definition();
        boolean isUndecided = definition.has("build")
                ? dockerfile(definition)
                        .map(DockerfileVolumes.Found::hasUndecidedBase)
                        .orElse(false)
                : KnownImageVolumes.isUndecided(imageOf(definition));
        boolean hasPlaceForData = Stream.concat(
                        AnonymousMounts.coveredPaths(definition).stream(), paths(service).stream())
                .anyMatch(KnownImageVolumes.UNDECIDED_PATHS::contains);
        if (isUndecided && !hasPlaceForData) {
            notes.add(
                    new ServiceNote(
                            service.name(),
                            "The image's tag does not tell where it keeps data, so skep adds no volume."
                                    + " If there is data to keep across restarts, mount a volume for it. The first apply names each VOLUME of the image."));
        }
    }

    private void propose(ServiceTraits service, String path) {
        if (!service.hasOneReplica()) {
            notes.add(new ServiceNote(
                    service.name(),
                    "Each container has its own files in " + path + ", and loses them when it restarts."));
            notes.add(new ServiceNote(
                    service.name(),
                    "To let its containers share a volume on one host, add the path to " + AnonymousMounts.FIELD
                            + " in the topology."));
            return;
        }
        String key = freeKey(service.name() + "-" + path.substring(path.lastIndexOf('/') + 1));
        entries.put(service.name() + ":" + path, key);
        notes.add(new ServiceNote(
                service.name(), path + " gets the new, empty volume " + key + ", to survive restarts."));
    }

    private String freeKey(String name) {
        String base = name.replaceAll("[^A-Za-z0-9]+", "-").replaceAll("^-|-$", "");
        String key = base;
        for (int number = 2; isTaken(key); number++) {
            key = base + "-" + number;
        }
        return key;
    }

    private boolean isTaken(String key) {
        return entries.containsValue(key)
                || project.model().mapping("volumes").entries().containsKey(key);
    }
}

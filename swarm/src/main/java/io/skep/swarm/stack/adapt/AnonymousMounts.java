package io.skep.swarm.stack.adapt;

import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Type;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.service.mount.ImageVolumes;
import io.skep.swarm.service.mount.KeptVolumes;
import io.skep.swarm.service.mount.TaskFiles;
import io.skep.swarm.stack.compose.ShortVolume;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A stack's {@code anonymous_volumes}, which names a volume for each path where a task would get an anonymous one. Compose
 * carries such a volume over to the next container, and a swarm does not.
 *
 * @param entries by {@code SERVICE:PATH}: a volume's key, the generated name of a volume that exists, or an empty string
 *     if the files can be lost
 */
public record AnonymousMounts(Map<String, String> entries) {
    public static final String FIELD = "anonymous_volumes";

    public static final Attribute ATTRIBUTE = Attribute.optional(
                    FIELD,
                    new Type.MapOf(new Type.Text(), /* shared= */ false),
                    "What takes the place of each anonymous volume, such as \"web:/uploads\": a volume's key, the generated name of a volume that exists, or \"\" if the files can be lost.")
            .neededToPlan();

    private static final Pattern ENTRY = Pattern.compile("([^:]+):(/.+)");
    private static final Pattern VOLUME = Pattern.compile("|[A-Za-z0-9][\\w.-]*");

    /** Returns a stack's model with the mounts that its block asks for. */
    public static Mapping apply(EvaluatedBlock block, Mapping model) {
        SensitiveAttributes.reject(block, FIELD, block.body().get(FIELD));
        Entries given = Values.entriesOf(block.body(), FIELD);
        Map<String, String> entries = new TreeMap<>();
        if (!OpaqueValues.containsSecret(block.body().get(FIELD))) {
            given.entries()
                    .keySet()
                    .forEach(key -> Values.textOf(given, key).ifPresent(volume -> entries.put(key, volume)));
        }
        return new AnonymousMounts(entries).applyTo(model, block.rangeOf(FIELD), block.diagnostics());
    }

    /** Returns the model as if its files had these mounts, and reports the entries that do not fit. */
    public Mapping applyTo(Mapping model, SourceRange location, Diagnostics diagnostics) {
        AdaptedModel adapted = new AdaptedModel(model);
        Set<String> services = model.mapping("services").entries().keySet();
        entries.forEach((key, volume) -> {
            Matcher entry = ENTRY.matcher(key);
            String subject = "\"" + FIELD + "\" has \"" + key + "\", but ";
            if (!entry.matches() || !VOLUME.matcher(volume).matches()) {
                diagnostics.error(
                        "Invalid value",
                        subject
                                + "an entry is a service with a path, and a volume's key, as in \"web:/uploads\" = \"uploads\".",
                        location);
            } else if (!services.contains(entry.group(1))) {
                diagnostics.add(
                        Diagnostic.error(
                                        "No such service in the stack",
                                        subject + "the stack has no service " + entry.group(1) + ".",
                                        location)
                                .withHint(
                                        "If the service has another name now, write that here, and it keeps its data. Otherwise remove the entry."));
            } else if (coveredPaths(adapted.service(entry.group(1))).contains(ImageVolumes.clean(entry.group(2)))) {
                diagnostics.add(
                        Diagnostic.error(
                                        "Path is mounted twice",
                                        subject + "the service has another mount there.",
                                        location)
                                .withHint(
                                        "Remove the entry or that mount. The service gets only the files of the one that stays."));
            } else {
                mount(adapted, entry.group(1), ImageVolumes.clean(entry.group(2)), volume);
            }
        });
        return adapted.model();
    }

    private static void mount(AdaptedModel adapted, String service, String path, String volume) {
        SourceRange location = adapted.service(service).range();
        Mapping mount = AdaptedModel.mapping(Map.of("type", "volume", "target", path), location);
        for (YamlNode anonymous : adapted.service(service).items("volumes")) {
            if (target(anonymous).equals(path)) {
                adapted.replace(service, "volumes", anonymous, List.of());
                mount = anonymous instanceof Mapping withOptions ? withOptions : mount;
            }
        }
        if (volume.isEmpty()) {
            Mapping labels = AdaptedModel.mapping(Map.of(TaskFiles.DISPOSABLE_LABEL, "true"), location);
            mount = mount.with("volume", mount.mapping("volume").with("labels", labels));
        } else {
            mount = mount.with("source", YamlNode.stringScalar(volume, location));
            define(adapted, volume, location);
        }
        adapted.add(mount, "services", service, "volumes");
    }

    private static void define(AdaptedModel adapted, String volume, SourceRange location) {
        if (!adapted.model().mapping("volumes").entries().containsKey(volume)) {
            Map<String, String> definition = KeptVolumes.isGeneratedName(volume) ? Map.of("name", volume) : Map.of();
            adapted.set(AdaptedModel.mapping(definition, location), "volumes", volume);
        }
    }

    /** Returns the paths at which a service's definition asks for an anonymous volume. */
    public static List<String> anonymousPaths(Mapping service) {
        return service.items("volumes").stream()
                .filter(AnonymousMounts::isAnonymous)
                .map(AnonymousMounts::target)
                .toList();
    }

    /** Returns the paths at which a service's definition mounts anything else. */
    public static List<String> coveredPaths(Mapping service) {
        Stream<String> volumes = service.items("volumes").stream()
                .filter(mount -> !isAnonymous(mount))
                .map(AnonymousMounts::target);
        Stream<String> memory =
                service.texts("tmpfs").stream().map(mount -> ImageVolumes.clean(mount.split(":", 2)[0]));
        return Stream.concat(volumes, memory).toList();
    }

    private static boolean isAnonymous(YamlNode entry) {
        return entry instanceof Mapping mount
                ? mount.text("type").orElse("volume").equals("volume")
                        && mount.text("source").isEmpty()
                : ShortVolume.parse(YamlNode.text(entry).orElse("")).source().isEmpty();
    }

    private static String target(YamlNode entry) {
        return ImageVolumes.clean(
                entry instanceof Mapping mount
                        ? mount.text("target").orElse("")
                        : ShortVolume.parse(YamlNode.text(entry).orElse("")).target());
    }
}

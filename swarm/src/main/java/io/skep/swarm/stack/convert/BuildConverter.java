package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.image.build.ImageBlock;
import io.skep.swarm.image.build.ImageSchema;
import io.skep.swarm.secret.ContentKind;
import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Converts the {@code build} key of a service to an {@code image} block. */
final class BuildConverter {
    private static final Set<String> CONVERTED =
            Set.of("context", "dockerfile", "args", "secrets", "target", "platforms");

    /**
     * The keys that are ignored with a warning, because the image works the same without them. A key in none of these
     * sets is an error, because ignoring it would build a different image than the file asks for.
     */
    private static final Set<String> IGNORABLE = Set.of("labels", "no_cache", "provenance", "pull", "sbom", "tags");

    /** The keys that are ignored silently, because they only make a build faster. */
    private static final Set<String> HARMLESS = Set.of("cache_from", "cache_to");

    private BuildConverter() {}

    /**
     * Returns the body of the block.
     *
     * @param defaultContext the directory of the stack's first Compose file
     */
    static Entries convert(ComposeService service, StackSpec stack, String defaultContext) {
        Mapping build = service.definition().mapping("build");
        SourceRange location = service.location("build");
        BlockDraft draft = new BlockDraft(new ImageBlock().schema(), service.path("build"), location, service.stack());
        draft.put(ImageSchema.CONTEXT, Values.text(build.text("context").orElse(defaultContext)), "context", location);
        draft.copy(build, ImageSchema.DOCKERFILE, ImageSchema.TARGET);
        draft.put(ImageSchema.ARGS, args(service, build.mapping("args")), "args", build.keyRange("args"));
        Entries secrets = secrets(service, build);
        if (!secrets.equals(Entries.NONE)) {
            draft.put(ImageSchema.SECRETS, secrets, "secrets", build.keyRange("secrets"));
        }
        List<String> platforms = build.texts("platforms");
        Optional<String> platform = service.definition()
                .text("platform")
                .or(() -> platforms.stream().findFirst());
        platform.ifPresent(text -> draft.put(ImageSchema.PLATFORM, Values.text(text), "platforms", location));
        if (platforms.size() > 1 && service.definition().text("platform").isEmpty()) {
            service.reportError(
                    "build.platforms",
                    "skep builds an image for one platform. Choose it with the service's \"platform\".",
                    build.keyRange("platforms"));
        }
        for (String key : build.entries().keySet()) {
            if (IGNORABLE.contains(key)) {
                service.reportUnsupported(
                        "build." + key, "skep builds the image without this setting.", build.keyRange(key));
            } else if (!CONVERTED.contains(key) && !HARMLESS.contains(key) && !key.startsWith("x-")) {
                service.reportError(
                        "build." + key,
                        "skep cannot build with this setting. Remove it, or push the image to a registry.",
                        build.keyRange(key));
            }
        }
        return draft.build()
                .with(ImageSchema.BUILD_HOST, stack.buildHost())
                .with(ImageSchema.PRELOAD, stack.buildPreload());
    }

    /** Returns the build's secrets by their ID in the build, which is a secret's {@code target} or else its name. */
    private static Entries secrets(ComposeService service, Mapping build) {
        Map<String, Value> values = new TreeMap<>();
        for (YamlNode item : build.items("secrets")) {
            Mapping reference = YamlNode.longSyntax(item, "source");
            String source = reference.text("source").orElse("");
            String id = reference.text("target").orElse(source);
            Optional<Mapping> definition = service.stack()
                    .findDefinition("secrets", source)
                    .filter(secret -> secret.text("file").isPresent()
                            || secret.text("environment").isPresent());
            if (definition.isEmpty()) {
                service.reportError(
                        "build.secrets",
                        "A build can use only a secret that the file defines with \"file\" or \"environment\", and \""
                                + source + "\" is not one.",
                        item.range());
            }
            definition
                    .flatMap(new ContentConverter(
                            service.stack(), ContentKind.SECRET, "secrets." + source, item.range())::text)
                    .ifPresent(value -> values.put(id, value));
        }
        return Entries.of(values);
    }

    /** A name without a value inherits the value of the stack's variable, and is left out if there is none. */
    private static Entries args(ComposeService service, Mapping args) {
        Map<String, Value> values = new TreeMap<>();
        args.entries()
                .forEach((name, entry) -> YamlNode.text(entry.value())
                        .<Value>map(Values::text)
                        .or(() -> service.stack().variables().value(name))
                        .ifPresent(value -> values.put(name, value)));
        return Entries.of(values);
    }
}

package io.skep.plans.core.model.secret;

import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Masked;
import io.skep.plans.text.value.Value.Secret;
import io.skep.plans.text.value.Value.Source;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The content of the files that Compose services mount, which is sensitive because any of them may hold a password. It
 * differs from other secrets in one way: an encrypted plan carries it among its sources, so that it applies without
 * the files. Everywhere else, in the plan too, there is only its digest.
 */
public final class MountedFiles {
    /** The attribute of a config that holds text. */
    public static final String TEXT = "value";

    /** The attribute of a config that holds any other content. */
    public static final String BINARY = "base64";

    /** The name under which a source captures the file's path. It marks the secret as a mounted file. */
    private static final String PATH = "mounted_file";

    /** Starts the names of the files among a plan's sources. No topology file can have such a name. */
    private static final String SOURCE_PREFIX = ".skep/mounted/";

    static final String STACK_LABEL = "com.docker.stack.namespace";

    private MountedFiles() {}

    /** Returns the content of a text file, whose path is relative to the topology's directory. */
    public static Secret text(String path, String content) {
        return of(path, content, "sensitive(base64decode(filebase64(" + PATH + ")))");
    }

    /** Like {@link #text}, for content in Base64. */
    public static Secret binary(String path, String base64) {
        return of(path, base64, "sensitive(filebase64(" + PATH + "))");
    }

    private static Secret of(String path, String content, String expression) {
        return new Secret(Values.text(content), new Source(expression, Entries.NONE.with(PATH, Values.text(path))));
    }

    /** Returns the file's path if the value is the content of a mounted file, or its digest. */
    public static Optional<String> pathOf(Value value) {
        return switch (value) {
            case Secret secret -> pathOf(secret.source());
            case Masked masked -> pathOf(masked.source());
            default -> Optional.empty();
        };
    }

    private static Optional<String> pathOf(Source source) {
        return source.captured().get(PATH) instanceof Text(String path) ? Optional.of(path) : Optional.empty();
    }

    /** Returns the file's path if the spec is that of a config with the content of a mounted file. */
    public static Optional<String> pathIn(Entries spec) {
        return pathOf(spec.get(TEXT)).or(() -> pathOf(spec.get(BINARY)));
    }

    /** Returns whether a config's values hold its content in clear. */
    public static boolean hasClearContent(Entries config) {
        return config.get(TEXT) instanceof Text || config.get(BINARY) instanceof Text;
    }

    /** Returns a plan's sources, with the mounted files of its resources added. */
    public static SortedMap<String, String> addTo(SortedMap<String, String> sources, Collection<Resource> resources) {
        SortedMap<String, String> all = new TreeMap<>(sources);
        for (Resource resource : resources) {
            for (String attribute : List.of(TEXT, BINARY)) {
                if (resource.spec().get(attribute) instanceof Secret(Text(String content), Source source)) {
                    // Encoded, because a secret that occurs in the text of a source counts as disclosed.
                    pathOf(source)
                            .ifPresent(path -> all.put(
                                    SOURCE_PREFIX + path,
                                    Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8))));
                }
            }
        }
        return all;
    }

    /** Returns a resolver that takes mounted files from a plan's sources, and leaves all else to another. */
    public static ValueResolver resolver(Map<String, String> sources, ValueResolver others) {
        return (source, outputs) -> pathOf(source)
                .map(path -> sources.get(SOURCE_PREFIX + path))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8))
                .<Value>map(content -> new Secret(Values.text(content), source))
                .or(() -> {
                    try {
                        return others.resolve(source, outputs);
                    } catch (UserError e) {
                        throw pathOf(source).map(path -> unreadable(path, e)).orElse(e);
                    }
                });
    }

    private static UserError unreadable(String path, UserError cause) {
        return new UserError(
                "Cannot read " + path + ", which a service mounts. A saved plan carries such a file only if it is"
                        + " encrypted. Apply the plan in a directory that has the file, or set SKEP_STATE_PASSPHRASE,"
                        + " run `skep state rekey` and plan again.",
                cause);
    }
}

package io.skep.plans.provider.object;

import io.skep.plans.local.LocalPaths;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file that an object such as a {@code local_file} keeps on this machine. Only its attributes tell.
 *
 * @param content its text, if the attributes hold it
 * @param source the file that it is a copy of
 */
public record WrittenFile(Path path, Optional<String> content, Optional<String> source) {

    /** Returns the file in an object's attributes, as the state or a change has them. */
    public static Optional<WrittenFile> of(Entries attributes, LocalPaths paths) {
        try {
            // A provider does not expand ~.
            return text(attributes, "filename")
                    .map(name -> new WrittenFile(
                            paths.directory().resolve(name).normalize(),
                            Stream.of("content", "sensitive_content")
                                    .flatMap(attribute -> text(attributes, attribute).stream())
                                    .findFirst()
                                    .or(() -> text(attributes, "content_base64").flatMap(WrittenFile::decode)),
                            text(attributes, "source")));
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Returns whether the content is known only after apply. */
    public boolean isUnknown() {
        return content.isEmpty() && source.isEmpty();
    }

    /** Returns whether both are known to have the same content. */
    public boolean hasContentOf(WrittenFile other) {
        return !isUnknown() && List.of(content, source).equals(List.of(other.content, other.source));
    }

    private static Optional<String> text(Entries attributes, String name) {
        Value value = attributes.get(name);
        return OpaqueValues.reveal(value instanceof Value.Masked ? StoredSecret.content(value) : value)
                        instanceof Value.Text(String text)
                ? Optional.of(text)
                : Optional.empty();
    }

    private static Optional<String> decode(String base64) {
        try {
            return Optional.of(new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // The provider reports it.
        }
    }

    /** Leaves out the content, which may be a private key. */
    @Override
    public String toString() {
        return path.toString();
    }
}

package io.skep.swarm.stack.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A mount in Compose's short syntax: {@code TARGET}, {@code SOURCE:TARGET} or {@code SOURCE:TARGET:OPTIONS}.
 *
 * @param source a volume name or a host path; empty for an anonymous volume
 * @param options options such as {@code ro}, {@code nocopy} or a propagation mode
 */
public record ShortVolume(Optional<String> source, String target, List<String> options) {
    private static final Pattern DRIVE = Pattern.compile("[a-zA-Z]:[\\\\/]");

    /**
     * Matches a mount whose volume has a one-letter name, such as {@code v:/data:ro}. The letter must not be read as a
     * Windows drive, because the mount would then have no absolute target.
     */
    private static final Pattern ONE_LETTER_VOLUME = Pattern.compile("[a-zA-Z]:/[^:]*(:[a-zA-Z,]*)?");

    public ShortVolume {
        options = List.copyOf(options);
    }

    public static ShortVolume parse(String text) {
        List<String> parts = splitSections(text);
        if (parts.size() == 1) {
            return new ShortVolume(Optional.empty(), text, List.of());
        }
        String options = String.join(":", parts.subList(2, parts.size()));
        return new ShortVolume(
                Optional.of(parts.get(0)), parts.get(1), options.isEmpty() ? List.of() : List.of(options.split(",")));
    }

    /** Splits at the colons that do not follow a Windows drive letter. */
    private static List<String> splitSections(String text) {
        boolean allowDriveLetters = !ONE_LETTER_VOLUME.matcher(text).matches();
        List<String> sections = new ArrayList<>();
        int start = 0;
        for (int colon = text.indexOf(':'); colon >= 0; colon = text.indexOf(':', colon + 1)) {
            if (!allowDriveLetters
                    || colon != start + 1
                    || !DRIVE.matcher(text).region(start, text.length()).lookingAt()) {
                sections.add(text.substring(start, colon));
                start = colon + 1;
            }
        }
        sections.add(text.substring(start));
        return sections;
    }

    /** Returns whether a source is a host path and not a volume name. */
    public static boolean isPath(String source) {
        return isAbsolute(source) || source.startsWith(".") || source.startsWith("~");
    }

    /** Returns whether a path is absolute on Linux or on Windows. */
    public static boolean isAbsolute(String path) {
        return path.startsWith("/")
                || path.startsWith("\\\\")
                || DRIVE.matcher(path).lookingAt();
    }
}

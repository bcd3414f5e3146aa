package io.skep.swarm.compose;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A mount in one word: {@code TARGET}, {@code SOURCE:TARGET} or {@code SOURCE:TARGET:OPTIONS}.
 *
 * @param source a volume's name or a path; empty for a volume without a name
 * @param options {@code ro}, {@code nocopy}, a propagation
 */
public record ShortVolume(Optional<String> source, String target, List<String> options) {
    private static final Pattern DRIVE = Pattern.compile("[a-zA-Z]:[\\\\/]");

    /** With a drive letter, {@code v:/data:ro} would have no absolute target. */
    private static final Pattern ONE_LETTER_VOLUME = Pattern.compile("[a-zA-Z]:/[^:]*(:[a-zA-Z,]*)?");

    public ShortVolume {
        options = List.copyOf(options);
    }

    public static ShortVolume parse(String text) {
        List<String> parts = sections(text);
        if (parts.size() == 1) {
            return new ShortVolume(Optional.empty(), text, List.of());
        }
        String options = String.join(":", parts.subList(2, parts.size()));
        return new ShortVolume(
                Optional.of(parts.get(0)), parts.get(1), options.isEmpty() ? List.of() : List.of(options.split(",")));
    }

    /** Splits at the colons that do not follow a Windows drive letter. */
    private static List<String> sections(String text) {
        boolean drives = !ONE_LETTER_VOLUME.matcher(text).matches();
        List<String> sections = new ArrayList<>();
        int start = 0;
        for (int colon = text.indexOf(':'); colon >= 0; colon = text.indexOf(':', colon + 1)) {
            if (!drives
                    || colon != start + 1
                    || !DRIVE.matcher(text).region(start, text.length()).lookingAt()) {
                sections.add(text.substring(start, colon));
                start = colon + 1;
            }
        }
        sections.add(text.substring(start));
        return sections;
    }

    /** Whether a source is a path of a host and no volume's name. */
    public static boolean isPath(String source) {
        return isAbsolute(source) || source.startsWith(".") || source.startsWith("~");
    }

    /** Whether a path is absolute on Linux or on Windows. */
    public static boolean isAbsolute(String path) {
        return path.startsWith("/")
                || path.startsWith("\\\\")
                || DRIVE.matcher(path).lookingAt();
    }
}

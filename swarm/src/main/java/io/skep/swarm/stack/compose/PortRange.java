package io.skep.swarm.stack.compose;

import io.skep.swarm.stack.compose.yaml.YamlNode;
import io.skep.swarm.stack.compose.yaml.YamlNode.Mapping;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of {@code ports}, in short or long syntax.
 *
 * @param address the host IP address, or an empty string if there is none
 * @param published the published ports; the first is 0 if the swarm chooses the port
 */
public record PortRange(String address, Span published, Span target, String protocol, String mode) {

    private static final Pattern SHORT = Pattern.compile("(?:(.*):(?=[^:]*:))?(?:([^:]*):)?([^:/]+)(?:/(\\w*))?");
    private static final Pattern SPAN = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");
    private static final int MAX_LENGTH = 100;

    public record Span(int first, int last) {

        public int length() {
            return last - first + 1;
        }

        /** Returns the port at an index. A span of one port returns that port for every index. */
        public int at(int index) {
            return Math.min(first + index, last);
        }

        public boolean contains(long port) {
            return first <= port && port <= last;
        }
    }

    /** Returns the entry, or empty if it is malformed or has a port above 65535. */
    public static Optional<PortRange> parse(YamlNode entry) {
        if (entry instanceof Mapping port) {
            return of(
                    "",
                    port.text("published").orElse(""),
                    port.text("target").orElse(""),
                    port.text("protocol").orElse(""),
                    port.text("mode").orElse("ingress"));
        }
        Matcher parts = SHORT.matcher(
                YamlNode.text(entry).filter(text -> text.length() <= MAX_LENGTH).orElse(""));
        return parts.matches()
                ? of(group(parts, 1), group(parts, 2), group(parts, 3), group(parts, 4), "ingress")
                : Optional.empty();
    }

    /** Returns the number of ports that the entry publishes. */
    public int count() {
        return Math.max(published.length(), target.length());
    }

    private static Optional<PortRange> of(
            String address, String published, String target, String protocol, String mode) {
        String name = protocol.isEmpty() ? "tcp" : protocol.toLowerCase(Locale.ROOT);
        return parseSpan(published.isEmpty() ? "0" : published)
                .flatMap(publishedSpan -> parseSpan(target)
                        .map(targetSpan -> new PortRange(address, publishedSpan, targetSpan, name, mode)));
    }

    private static String group(Matcher parts, int group) {
        return Optional.ofNullable(parts.group(group)).orElse("");
    }

    private static Optional<Span> parseSpan(String text) {
        Matcher range = SPAN.matcher(text);
        if (!range.matches()) {
            return Optional.empty();
        }
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
        return first <= last && last <= 65_535 ? Optional.of(new Span(first, last)) : Optional.empty();
    }
}

package io.skep.provision.setting.core;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A file on a host whose lines skep edits. Other lines keep their bytes, whatever their encoding and line ends.
 *
 * @param given the path that was asked for
 * @param path where the file is, at the end of any link
 * @param raw the lines, with one character for each byte
 */
public record HostText(String given, String path, Optional<HostFile> file, List<String> raw) {

    /** Reads what {@code say_text} or {@code say_content} has reported. */
    public static HostText of(SettingFacts facts, String path) {
        String real = facts.first("real", path).orElse(path);
        Optional<HostFile> file = facts.file(real);
        String text = file.flatMap(HostFile::content)
                .map(bytes -> new String(bytes, ISO_8859_1))
                .orElse("");
        List<String> lines = List.of(text.split("\n", -1));
        return new HostText(path, real, file, lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines);
    }

    /** Returns a line as text, without a carriage return at its end. */
    public static String decode(String raw) {
        return new String(raw.getBytes(ISO_8859_1), UTF_8).replaceFirst("\r$", "");
    }

    public static String encode(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    public static byte[] join(List<String> raw) {
        return raw.stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining())
                .getBytes(ISO_8859_1);
    }

    public List<String> lines() {
        return raw.stream().map(HostText::decode).toList();
    }

    /** Returns the indexes of the lines that match. */
    public List<Integer> find(Predicate<String> matches) {
        return IntStream.range(0, raw.size())
                .filter(index -> matches.test(decode(raw.get(index))))
                .boxed()
                .toList();
    }

    /** Returns false if there is something whose lines skep does not have. */
    public boolean isEditable() {
        return file.map(found -> found.base64().isPresent()).orElse(true);
    }

    public boolean requireEditable(SettingChange change) {
        if (!isEditable()) {
            change.refuse(path + " is not a regular file of at most 4 MiB");
        }
        return isEditable();
    }

    /** Writes other lines, unless the file has changed since it was read. */
    public void write(SettingChange change, List<String> lines, FileOwner owner, String validate) {
        if (!lines.equals(raw) && requireEditable(change)) {
            change.run("expect", path, HostFile.fingerprintOf(file));
            change.guard().touches(given);
            change.write(path, join(lines), owner, 0644, validate);
        }
    }

    /** Replaces lines with those of a note, or appends those. The file's other lines are not sent, because they may be secret. */
    public void splice(SettingChange change, List<Integer> indexes, String note) {
        if (requireEditable(change)) {
            change.run("expect", path, HostFile.fingerprintOf(file));
            change.run("splice", path, numbers(indexes), note);
        }
    }

    /** Copies lines to a note, on the host. */
    public void keep(UndoRecord record, String note, List<Integer> indexes) {
        record.putOnHost(note, "keep_lines", path, numbers(indexes), record.path(note));
    }

    private static String numbers(List<Integer> indexes) {
        return indexes.stream().map(index -> String.valueOf(index + 1)).collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
        return path;
    }
}

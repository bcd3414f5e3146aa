package io.skep.provision.setting.kind;

import static io.skep.plans.schema.Attribute.optional;
import static io.skep.plans.schema.Attribute.required;
import static io.skep.provision.setting.core.SettingKind.CONTENT;
import static io.skep.provision.setting.core.SettingKind.FLAG;
import static io.skep.provision.setting.core.SettingKind.TEXT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.skep.plans.hcl.codec.RegexSize;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.core.FileOwner;
import io.skep.provision.setting.core.HostFile;
import io.skep.provision.setting.core.HostText;
import io.skep.provision.setting.core.Setting;
import io.skep.provision.setting.core.SettingChange;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingIntent;
import io.skep.provision.setting.core.SettingKind;
import io.skep.provision.setting.core.SettingObservation;
import io.skep.provision.setting.core.SettingProblems;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.core.UndoRecord;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One line in a file that others own, or the absence of lines. Its record has the digest of the line that skep wrote, and the lines
 * that it took away, each with its place.
 */
record LineSetting(
        Optional<String> path,
        Optional<String> content,
        Optional<String> match,
        Optional<String> after,
        Optional<String> before,
        boolean absent,
        Optional<List<String>> validate)
        implements Setting {

    static final SettingKind KIND = SettingKind.of(
                    "line",
                    "lines",
                    LineSetting.class,
                    Schema.of(
                            required("path", TEXT, "The file, which must exist.")
                                    .replacing(),
                            optional(CONTENT, TEXT, "The line. It may be sensitive."),
                            optional(
                                            "match",
                                            TEXT,
                                            "A regular expression for the lines that it replaces. Default: the line itself.")
                                    .replacing(),
                            optional("after", TEXT, "A new line goes after the last one that matches this. One must."),
                            optional(
                                    "before",
                                    TEXT,
                                    "A new line goes before the first one that matches this. Default: at the end."),
                            optional("absent", FLAG, "Whether no line may match. Default: false.")
                                    .replacing(),
                            FileSetting.VALIDATE))
            .normalizedBy(LineSetting::withMatch)
            .controlledBy("after", "before", "validate");

    private static final String WRITTEN = "written";
    private static final String REPLACED = "replaced";

    /** A line that skep took away. Its neighbors are digests, which find its place after other lines have come or gone. */
    private record Taken(int index, String previous, String next, String raw) {

        static Taken at(List<String> lines, int index) {
            return new Taken(index, digestAt(lines, index - 1), digestAt(lines, index + 1), lines.get(index));
        }

        static Taken parse(String note) {
            String[] fields = note.split(":", -1);
            return new Taken(
                    Integer.parseInt(fields[0]),
                    fields[1],
                    fields[2],
                    new String(Base64.getDecoder().decode(fields[3]), ISO_8859_1));
        }

        String note() {
            return index + ":" + previous + ":" + next + ":"
                    + Base64.getEncoder().encodeToString(raw.getBytes(ISO_8859_1));
        }

        /** Returns the gap that has most of its neighbors, and of those the nearest to where it was. */
        int placeIn(List<String> lines) {
            return IntStream.rangeClosed(0, lines.size())
                    .boxed()
                    .min(Comparator.comparingInt(
                                    (Integer gap) -> (digestAt(lines, gap - 1).equals(previous) ? 0 : 1)
                                            + (digestAt(lines, gap).equals(next) ? 0 : 1))
                            .thenComparingInt(gap -> Math.abs(gap - index)))
                    .orElseThrow();
        }

        private static String digestAt(List<String> lines, int index) {
            return index < 0 || index >= lines.size() ? "" : digest(HostText.decode(lines.get(index)));
        }
    }

    /** The pattern identifies the line, so that another content is an update. */
    private static Entries withMatch(Entries spec) {
        Entries single = spec.get(CONTENT) instanceof Value.Text(String text)
                ? spec.with(CONTENT, Values.text(text.replaceFirst("\r?\n\\z", "")))
                : spec;
        return single.get("match") instanceof Value.Nothing && single.get(CONTENT) instanceof Value.Text(String line)
                ? single.with("match", Values.text("^" + Pattern.quote(line) + "$"))
                : single;
    }

    private static String digest(String line) {
        return SettingScript.digest(line);
    }

    private static Predicate<String> finder(String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return line -> compiled.matcher(line).find();
    }

    @Override
    public Optional<String> subject() {
        return path.flatMap(file -> match.map(pattern -> pattern + " in " + file));
    }

    @Override
    public String record(String claim) {
        return "line/" + SettingScript.digest(claim);
    }

    @Override
    public void validate(SettingProblems problems) {
        problems.require(CONTENT, absent || problems.isSet(CONTENT), "Set \"content\", or absent = true.");
        problems.require(
                CONTENT,
                content.stream().allMatch(line -> line.matches("[^\r\n\0]*")),
                "\"content\" must be one line. Write a block for each, or use for_each.");
        problems.require(
                "match",
                problems.isSet("match"),
                "Set \"match\". Only content that is known and not sensitive can identify its line.");
        problems.require(
                "after",
                !problems.isSet("after") || !problems.isSet("before"),
                "Set only one of \"after\" and \"before\".");
        Map.of("match", match, "after", after, "before", before)
                .forEach((field, pattern) -> pattern.ifPresent(text -> checkPattern(problems, field, text)));
        FileSetting.checkValidation(problems, validate);
    }

    private static void checkPattern(SettingProblems problems, String field, String pattern) {
        problems.match(field, Stream.of(pattern), "[^\r\n\0]+", "a regular expression on one line");
        problems.require(field, RegexSize.estimate(pattern) <= 100_000, "\"" + field + "\" is too large.");
        if (!problems.errors().containsKey(field)) {
            try {
                Predicate<String> finds = finder(pattern);
                problems.require(
                        field,
                        !field.equals("match")
                                || !Stream.of("", "#", "a b", "\t0=").allMatch(finds),
                        "\"match\" matches every line, so the block would empty the file. Use a file block for that.");
            } catch (PatternSyntaxException e) {
                problems.require(
                        field, false, "\"" + field + "\" is not a regular expression: " + e.getDescription() + ".");
            }
        }
    }

    @Override
    public void query(SettingScript script, SettingIntent intent) {
        script.run("say_text", path);
    }

    /** Returns the lines that the block is about. What skep wrote is among them even if the pattern does not match it. */
    private List<Integer> selected(HostText text, UndoRecord record) {
        return text.find(finder(match.orElseThrow())
                .or(line -> !absent && content.equals(Optional.of(line)))
                .or(line -> digest(line).equals(record.text(WRITTEN))));
    }

    private Optional<String> found(SettingFacts facts) {
        HostText text = HostText.of(facts, path.orElseThrow());
        List<Integer> selected = selected(text, facts.record(record(subject().orElseThrow())));
        return selected.isEmpty()
                ? Optional.empty()
                : Optional.of(selected.stream()
                        .map(index -> HostText.decode(text.raw().get(index)))
                        .collect(Collectors.joining("\n")));
    }

    @Override
    public boolean observe(SettingObservation seen) {
        Optional<String> lines = found(seen.facts());
        Optional<LineSetting> next = seen.desired(LineSetting.class);
        if (absent) {
            seen.setFound(lines.map(there -> seen.hide(Values.text(there))));
        } else if (!seen.intent().keeps(CONTENT) && seen.intent().phase() != SettingIntent.Phase.LEAVING) {
            // The desired line may be there already, without matching the pattern.
            next.filter(other -> other.subject().equals(subject()) && lines.isPresent())
                    .flatMap(other -> other.found(seen.facts()))
                    .or(() -> lines)
                    .ifPresent(there -> seen.setHidden(CONTENT, there));
        }
        // A replacement compares the old pattern, but it also takes what the new one matches.
        next.filter(other -> !other.subject().equals(subject()))
                .flatMap(other -> other.found(seen.facts()))
                .ifPresent(
                        there -> seen.change("newly_matched", seen.hide(Values.text(there)), seen.configured(CONTENT)));
        return absent || lines.isPresent();
    }

    @Override
    public void apply(SettingChange change) {
        HostText text = HostText.of(change.facts(), path.orElseThrow());
        UndoRecord record = change.record();
        List<Integer> selected = new ArrayList<>(selected(text, record));
        if (!text.requireEditable(change) || (change.keeps(CONTENT) && !absent && !selected.isEmpty())) {
            return;
        } else if (text.file().isEmpty() && !absent) {
            change.missing("file " + text.path());
        }
        // The line that stays in place comes first.
        selected.stream()
                .filter(index -> !absent
                        && content.equals(Optional.of(HostText.decode(text.raw().get(index)))))
                .findFirst()
                .ifPresent(exact -> {
                    selected.remove(/* element */ exact);
                    selected.addFirst(exact);
                });
        if (!record.has(REPLACED) || (absent && record.lines(REPLACED).isEmpty())) {
            record.put(
                    REPLACED,
                    selected.stream()
                            .map(index -> Taken.at(text.raw(), index).note())
                            .toList());
        }
        List<String> lines = new ArrayList<>(text.raw());
        if (!absent) {
            String line = content.orElse("");
            String raw = HostText.encode(line)
                    + (!lines.isEmpty() && lines.getFirst().endsWith("\r") ? "\r" : "");
            record.put(WRITTEN, digest(line));
            if (selected.isEmpty()) {
                lines.add(place(change, text), raw);
            } else {
                int index = selected.removeFirst();
                lines.set(index, HostText.decode(lines.get(index)).equals(line) ? lines.get(index) : raw);
            }
        }
        selected.stream().sorted(Comparator.reverseOrder()).forEach(index -> lines.remove(index.intValue()));
        text.write(change, lines, FileOwner.UNCHANGED, FileSetting.validation(validate));
    }

    private int place(SettingChange change, HostText text) {
        List<Integer> anchors = after.or(() -> before)
                .map(pattern -> text.find(finder(pattern)))
                .orElse(List.of());
        if (anchors.isEmpty()) {
            after.filter(_ -> text.file().isPresent()).ifPresent(pattern -> change.missing(anchor(pattern)));
            return text.raw().size();
        }
        return after.isPresent() ? anchors.getLast() + 1 : anchors.getFirst();
    }

    private String anchor(String pattern) {
        return "line in " + path.orElse("") + " that matches " + pattern;
    }

    @Override
    public void remove(SettingChange change) {
        HostText text = HostText.of(change.facts(), path.orElseThrow());
        UndoRecord record = change.record();
        List<Taken> taken = new ArrayList<>(
                record.lines(REPLACED).stream().map(Taken::parse).toList());
        List<Integer> own = text.find(line -> digest(line).equals(record.text(WRITTEN)));
        boolean isIntact = absent ? selected(text, record).isEmpty() : !own.isEmpty();
        if (!record.has(REPLACED) || text.file().flatMap(HostFile::base64).isEmpty() || !isIntact) {
            change.tell("the file stays as it is, because the line is no longer as skep left it");
        } else if (!absent || !taken.isEmpty()) {
            change.tell(taken.isEmpty() ? "the line is deleted" : "the earlier lines are restored");
            List<String> lines = new ArrayList<>(text.raw());
            if (!absent && taken.isEmpty()) {
                lines.remove(own.getFirst().intValue());
            } else if (!absent) {
                lines.set(own.getFirst(), taken.removeFirst().raw());
            }
            taken.forEach(line -> lines.add(line.placeIn(lines), line.raw()));
            text.write(change, lines, FileOwner.UNCHANGED, FileSetting.validation(validate));
        }
        record.close();
    }

    @Override
    public List<String> holds() {
        return subject().map("line "::concat).stream().toList();
    }

    @Override
    public boolean edits(Setting other) {
        return path.isPresent()
                && switch (other) {
                    case LineSetting line ->
                        line.path.equals(path)
                                && !line.absent
                                && !line.subject().equals(subject())
                                && line.content.filter(this::selects).isPresent();
                    case FileSetting file -> file.path().equals(path) && !file.createOnly();
                    case LinkSetting _ -> false;
                    case FileSetting.Absent _ -> !absent && other.path().equals(path);
                    default -> other.holds().contains("path " + path.get());
                };
    }

    private boolean selects(String line) {
        return content.equals(Optional.of(line))
                || match.filter(pattern -> finder(pattern).test(line)).isPresent();
    }

    @Override
    public boolean provides(String thing) {
        return thing.startsWith(anchor(""))
                && content.filter(finder(thing.substring(anchor("").length()))).isPresent();
    }

    @Override
    public Setting simulated() {
        return this;
    }
}

package io.skep.provision.setting;

import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.setting.SettingReadings.Reading;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns a host's answers into the observed values of one setting. A field that cannot be read keeps its stored value. One that the
 * host spells differently, such as a mode, keeps the stored or configured spelling while that still describes the host.
 */
final class ObservedSetting {

    /** The observed value that holds further differences for the plan, each as a list of before and after. */
    static final String CHANGES = "changes";

    /** The difference of a mount that holds containerd's data, but does not hold back its start. */
    static final String CONTAINERD_WAITS = "containerd_waits";

    static final String CONTENT_AT_NEW_PATH = "content_at_new_path";

    private static final Value.Source OBSERVED = new Value.Source("", Entries.NONE);

    private final SettingKind kind;
    private final RefreshTarget target;
    private final KeptFields kept;
    private final List<Reading> readings;

    /** The readings of the same path or name as the first. */
    private final List<Reading> own;

    private Entries values;
    private Entries changes = Entries.NONE;

    private ObservedSetting(SettingKind kind, RefreshTarget target, KeptFields kept, List<Reading> readings) {
        this.kind = kind;
        this.kept = kept;
        this.target = target;
        this.readings = readings;
        this.own = readings.stream()
                .filter(reading -> subject(reading).equals(subject(readings.getFirst())))
                .toList();
        SortedMap<String, Value> known = new TreeMap<>(target.spec().entries());
        known.values().removeIf(value -> !OpaqueValues.origins(List.of(value)).isEmpty());
        this.values = new Entries(known);
    }

    static Observed of(SettingKind kind, RefreshTarget target, KeptFields kept, List<Reading> readings) {
        return new ObservedSetting(kind, target, kept, readings).observed();
    }

    private Observed observed() {
        boolean nothingToRead = readings.isEmpty() && target.stored().isPresent();
        // After an interrupted update, only the outputs still name what the stored spec has dropped.
        List<String> stored =
                target.stored().map(spec -> SettingSpec.of(spec).claims(kind)).orElse(List.of());
        SortedSet<String> claims = new TreeSet<>(SettingType.claimsIn(target.outputs()));
        boolean owesRemoval = !stored.containsAll(claims);
        claims.addAll(stored);
        if (!has("exists") && !nothingToRead && !owesRemoval) {
            return new Observed.Absent(has("managed") && target.stored().isPresent() ? "skep's record of it" : "");
        }
        if (!readings.isEmpty()) {
            readFields();
        }
        if (KeptFields.hasContent(kept.names()) || (kept.removed() && has("loses"))) {
            hideStoredContent();
        }
        if (target.desired().isEmpty() && !kept.isRefreshOnly(target)) {
            values = values.with(
                    "on_removal",
                    all("removal").isEmpty() ? Value.NOTHING : Values.text(String.join("; ", all("removal"))));
        } else if (target.desired().isPresent()) {
            if (target.stored().isEmpty()) {
                change("managed", Values.bool(false), Values.bool(true));
            }
            if (has("due")) {
                change("restart_due", Values.bool(true), Values.bool(false));
            }
            if (has("containerd_ignores")) {
                change(CONTAINERD_WAITS, Values.bool(false), Values.bool(true));
            }
            showFileAtNewPath();
        }
        return new Observed.Present(
                changes.entries().isEmpty() ? values : values.with(CHANGES, changes),
                KeptFields.record(SettingType.outputs(kind, claims), kept.names(), target.outputs()));
    }

    private void readFields() {
        if (kind.reportsEffect()) {
            values = values.with(
                    SettingKind.IN_EFFECT, Values.bool(!own.getFirst().answer().has(SettingKind.IN_EFFECT)));
        }
        for (String field : List.of("owner", "group")) {
            first(field)
                    .ifPresent(name -> set(
                            field,
                            Values.text(name.equals("UNKNOWN") ? all(field).getLast() : name),
                            spec -> all(field).contains(text(spec, field))));
        }
        first("mode")
                .map(mode -> Integer.parseInt(mode, 8))
                .ifPresent(mode -> set(
                        "mode",
                        Values.text("%04o".formatted(mode)),
                        spec -> text(spec, "mode").replaceFirst("^0+(?=.)", "").equals(Integer.toOctalString(mode))));
        first("shell").ifPresent(shell -> set("shell", Values.text(shell), _ -> false));
        Stream.of("uid", "size")
                .forEach(field ->
                        first(field).ifPresent(number -> set(field, Value.Numeric.spelled(number), _ -> false)));
        Stream.of("sudo", "enabled", "running")
                .forEach(field ->
                        first(field).ifPresent(flag -> set(field, Values.bool(flag.equals("true")), _ -> false)));
        Stream.of("names", "groups")
                .forEach(field ->
                        set(field, Values.texts(all(field).stream().sorted().toList()), _ -> false));
        List<String> keys = SettingSpec.keyLines(all("keys"));
        set(
                "keys",
                Values.texts(keys),
                spec -> SettingSpec.keyLines(SettingSpec.of(spec).keys()).equals(keys));
        if (!own.getFirst().answer().has("repository")) {
            values = values.with("repository", Value.NOTHING);
        }
        if (kind == SettingKind.SYSCTL) {
            readParameters();
        }
        own.stream()
                .filter(reading -> Stream.of("same", "content", "other").anyMatch(reading.answer()::has))
                .findFirst()
                .ifPresent(reading -> Stream.of(SettingKind.CONTENT, SettingKind.CONTENT_BASE64)
                        .forEach(field -> {
                            set(
                                    field,
                                    content(reading, field),
                                    spec -> bytes(reading)
                                            .filter(bytes -> Arrays.equals(
                                                    bytes,
                                                    SettingSpec.of(Entries.NONE.with(field, spec.get(field)))
                                                            .bytes()
                                                            .orElse(null)))
                                            .isPresent());
                            values = values.with(field, hide(values.get(field)));
                        }));
    }

    /** Release 0.3.0 copied ignored content into the state, so only what the topology has is safe to show. */
    private void hideStoredContent() {
        for (String field : List.of(SettingKind.CONTENT, SettingKind.CONTENT_BASE64)) {
            if (values.get(field) instanceof Value.Text content
                    && !content.text().isEmpty()
                    && !content.equals(target.desired().orElse(Entries.NONE).get(field))) {
                values = values.with(field, new Value.Secret(content, OBSERVED));
            }
        }
    }

    private void readParameters() {
        SortedMap<String, String> parameters = new TreeMap<>();
        all("values").stream()
                .map(entry -> entry.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], SettingSpec.parameter(pair[1])));
        parameters.replaceAll((key, value) -> specs().flatMap(
                        spec -> Stream.ofNullable(SettingSpec.of(spec).values().get(key)))
                .filter(spelling -> SettingSpec.parameter(spelling).equals(value))
                .findFirst()
                .orElse(value));
        values = values.with("values", Values.textEntries(parameters));
    }

    /** A replacement compares the old path, but it also overwrites whatever is at the new one. */
    private void showFileAtNewPath() {
        if (kind == SettingKind.FILE
                && !KeptFields.hasContent(kept.names())
                && own.size() < readings.size()
                && readings.getLast().answer().has("exists")) {
            Reading next = readings.getLast();
            String field = next.spec().entries().containsKey(SettingKind.CONTENT)
                    ? SettingKind.CONTENT
                    : SettingKind.CONTENT_BASE64;
            if (!next.answer().has("same")) {
                Value after = OpaqueValues.containsUnknown(next.spec().get(field))
                        ? Values.text("(known after apply)")
                        : next.spec().get(field);
                change(CONTENT_AT_NEW_PATH, hide(content(next, field)), after);
            }
        }
    }

    private static Optional<byte[]> bytes(Reading reading) {
        return reading.answer().has("same")
                ? SettingSpec.of(reading.spec()).bytes()
                : reading.answer().all("content").stream().findFirst().map(Base64.getDecoder()::decode);
    }

    private static Value content(Reading reading, String field) {
        return Values.text(bytes(reading)
                .map(bytes -> {
                    if (field.equals(SettingKind.CONTENT_BASE64)) {
                        return Base64.getEncoder().encodeToString(bytes);
                    }
                    String text = new String(bytes, StandardCharsets.UTF_8);
                    return Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8))
                            ? text
                            : "(" + bytes.length + " bytes that are not UTF-8)";
                })
                .orElseGet(() -> "(" + String.join("", reading.answer().all("other")) + ")"));
    }

    /** The content is sensitive under both of its fields if it is or was under either. */
    private Value hide(Value content) {
        return isSensitive() && content instanceof Value.Text ? new Value.Secret(content, OBSERVED) : content;
    }

    private boolean isSensitive() {
        return specs().anyMatch(SettingBlock::isSensitive);
    }

    /** Sets a field if it is managed, in the spelling of the first spec that describes the host. */
    private void set(String field, Value observed, Predicate<Entries> describesHost) {
        List<Entries> managing =
                specs().filter(spec -> spec.entries().containsKey(field)).toList();
        if (!managing.isEmpty()) {
            values = values.with(
                    field,
                    managing.stream()
                            .filter(spec -> !OpaqueValues.containsUnknown(spec.get(field)) && describesHost.test(spec))
                            .findFirst()
                            .map(spec -> Values.revealed(spec.get(field)))
                            .orElse(observed));
        }
    }

    private void change(String name, Value before, Value after) {
        changes = changes.with(name, new Value.Items(List.of(before, after)));
    }

    private Stream<Entries> specs() {
        return Stream.concat(target.stored().stream(), target.desired().stream());
    }

    private Optional<String> subject(Reading reading) {
        return SettingSpec.of(reading.spec()).subject(kind);
    }

    private static String text(Entries spec, String field) {
        return spec.get(field) instanceof Value.Text(String text) ? text : "";
    }

    private boolean has(String name) {
        return own.stream().anyMatch(reading -> reading.answer().has(name));
    }

    private Optional<String> first(String name) {
        return all(name).stream().findFirst();
    }

    private List<String> all(String name) {
        return own.stream()
                .flatMap(reading -> reading.answer().all(name).stream())
                .distinct()
                .toList();
    }
}

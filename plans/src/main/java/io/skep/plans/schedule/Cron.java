package io.skep.plans.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A schedule in the syntax of crontab(5), in a time zone. {@link #parse} refuses a schedule that would never run.
 *
 * <p>Daylight saving skips an hour of the wall clock in spring, and repeats one in autumn:
 *
 * <ul>
 * <li>A schedule for only some hours runs a skipped time at the moment when the clocks change. It runs a repeated time
 *     only once, at the first occurrence.
 * <li>A schedule for all 24 hours leaves out the skipped hour, and runs in both of the repeated hours. So its runs stay
 *     evenly spaced.
 * </ul>
 *
 * @param weekdays the days of the week, from 0 for Sunday
 * @param eitherDay whether a date needs to match only one of {@code days} and {@code weekdays}
 */
public record Cron(
        String text,
        ZoneId zone,
        List<Integer> minutes,
        List<Integer> hours,
        List<Integer> days,
        List<Integer> months,
        List<Integer> weekdays,
        boolean eitherDay) {

    public static final String DEFAULT_ZONE = "UTC";

    /** How late a run may start, for example after a reboot or while the previous run lasts. */
    public static final Duration GRACE = Duration.ofMinutes(5);

    private static final Map<String, String> MACROS = Map.of(
            "@hourly", "0 * * * *",
            "@daily", "0 0 * * *",
            "@midnight", "0 0 * * *",
            "@weekly", "0 0 * * 0",
            "@monthly", "0 0 1 * *",
            "@yearly", "0 0 1 1 *",
            "@annually", "0 0 1 1 *");
    private static final Pattern TERM = Pattern.compile("(?:\\*|(\\w+)(?:-(\\w+))?)(?:/(\\d{1,2}))?");

    /** The longest time after which a date falls on the same weekday again. */
    private static final int YEARS_TO_SEARCH = 41;

    private record Field(String name, int first, int last, String names) {

        List<Integer> parse(String text) {
            return Stream.of(text.split(",", -1))
                    .flatMap(this::parseTerm)
                    .distinct()
                    .sorted()
                    .toList();
        }

        private Stream<Integer> parseTerm(String text) {
            Matcher term = TERM.matcher(text);
            if (!term.matches()) {
                throw invalid(text, "a value, a range such as 1-5, or a step such as */15");
            }
            int from = term.group(1) == null ? first : value(term.group(1));
            boolean isOpen = term.group(1) == null || term.group(3) != null;
            int to = term.group(2) != null ? value(term.group(2)) : isOpen ? last : from;
            // Sunday is both 0 and 7, so that a range can end with it.
            int end = last == 7 && to == 0 && from > 0 ? 7 : to;
            int step = term.group(3) == null ? 1 : Integer.parseInt(term.group(3));
            if (end < from || step == 0 || step > last) {
                throw invalid(text, "a rising range with a step from 1 to " + last);
            }
            return Stream.iterate(from, each -> each <= end, each -> each + step)
                    .map(each -> last == 7 ? each % 7 : each);
        }

        private int value(String text) {
            int index = List.of(names.split(" ", -1)).indexOf(text.toLowerCase(Locale.ROOT));
            int value = index >= 0 ? first + index : text.matches("\\d{1,2}") ? Integer.parseInt(text) : -1;
            if (value < first || value > last) {
                throw invalid(text, "between " + first + " and " + last);
            }
            return value;
        }

        private IllegalArgumentException invalid(String text, String expected) {
            return new IllegalArgumentException("the " + name + " \"" + text + "\" is not " + expected);
        }
    }

    /** Throws an {@link IllegalArgumentException} with a clause for the user if the schedule or the zone is not valid. */
    public static Cron parse(String text, String zone) {
        String[] fields = MACROS.getOrDefault(text.strip(), text.strip()).split(" +", -1);
        if (fields.length != 5 || !text.matches("[\\w@*,/ -]+")) {
            throw new IllegalArgumentException(
                    "schedule \"" + text + "\" is not valid. Write the minute, hour, day of the"
                            + " month, month and day of the week, as in \"30 2 * * mon-fri\", or a shorthand such as \"@daily\"");
        }
        ZoneId zoneId = parseZone(zone);
        Cron cron;
        try {
            cron = new Cron(
                    text,
                    zoneId,
                    new Field("minute", 0, 59, "").parse(fields[0]),
                    new Field("hour", 0, 23, "").parse(fields[1]),
                    new Field("day of the month", 1, 31, "").parse(fields[2]),
                    new Field("month", 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec").parse(fields[3]),
                    new Field("day of the week", 0, 7, "sun mon tue wed thu fri sat").parse(fields[4]),
                    !fields[2].startsWith("*") && !fields[4].startsWith("*"));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("schedule \"" + text + "\" is not valid, because " + e.getMessage(), e);
        }
        if (cron.datesFrom(LocalDate.EPOCH).findFirst().isEmpty()) {
            throw new IllegalArgumentException("schedule \"" + text + "\" names a date that does not exist");
        }
        return cron;
    }

    /** Returns why {@link #parse} refuses the schedule, or empty if it does not. */
    public static Optional<String> problem(String text, String zone) {
        try {
            parse(text, zone);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Refuses offsets such as UTC+2, because POSIX and Java disagree about their sign. */
    private static ZoneId parseZone(String name) {
        if (!ZoneId.getAvailableZoneIds().contains(name)) {
            throw new IllegalArgumentException("time_zone \"" + name
                    + "\" is not in the IANA time zone database. Use a name such as \"Europe/Berlin\" or \"UTC\"");
        }
        return ZoneId.of(name);
    }

    public boolean followsWallClock() {
        return hours.size() < 24;
    }

    /** Returns the first scheduled time after the given instant. */
    public Instant next(Instant after) {
        // Four matching dates are enough. The search starts a day early, so the first two may have no time left.
        // Daylight saving may skip the only time of the third.
        return datesFrom(LocalDate.ofInstant(after, zone).minusDays(1))
                .limit(4)
                .flatMap(date ->
                        hours.stream().flatMap(hour -> minutes.stream().map(minute -> date.atTime(hour, minute))))
                .flatMap(this::instantsOf)
                .filter(after::isBefore)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private Stream<LocalDate> datesFrom(LocalDate first) {
        return first.datesUntil(first.plusYears(YEARS_TO_SEARCH)).filter(date -> {
            boolean day = days.contains(date.getDayOfMonth());
            boolean weekday = weekdays.contains(date.getDayOfWeek().getValue() % 7);
            return months.contains(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
        });
    }

    private Stream<Instant> instantsOf(LocalDateTime time) {
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (!followsWallClock()) {
            return offsets.stream().map(time::toInstant);
        }
        return Stream.of(
                offsets.isEmpty()
                        ? zone.getRules().getTransition(time).getInstant()
                        : time.toInstant(offsets.getFirst()));
    }

    @Override
    public String toString() {
        return text + " (" + zone + ")";
    }
}

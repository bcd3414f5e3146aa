package io.skep.cli.view;

import io.skep.cli.rehearsal.RehearsalReport;
import io.skep.cli.simulation.SimulatorDifference;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.Table;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the report of a rehearsal as text or JSON. */
public final class RehearsalView {

    private RehearsalView() {}

    public static String text(RehearsalReport report) {
        List<String> sections = new ArrayList<>();
        Table steps = new Table("STEP", "RESULT", "ACTION");
        for (int index = 0; index < report.steps().size(); index++) {
            RehearsalReport.StepResult step = report.steps().get(index);
            steps.addRow(Integer.toString(index + 1), step.status(), step.title());
        }
        Table services = new Table("SERVICE", "BEFORE", "LOWEST", "AFTER");
        report.services()
                .forEach(counts -> services.addRow(
                        counts.service(), cell(counts.before()), cell(counts.lowest()), cell(counts.after())));
        Stream.of(steps, services).filter(table -> !table.isEmpty()).forEach(table -> sections.add(table.render()));
        report.quorum()
                .ifPresent(quorum -> sections.add("Lowest quorum margin: " + quorum.margin() + " (" + quorum.up()
                        + " of " + Wording.count(quorum.managers(), "manager") + " up"
                        + (quorum.margin() < 0 ? ", no quorum)\n" : ")\n")));
        sections.add("Not reproduced:\n"
                + generalDifferences(report).stream()
                        .map(text -> "  - " + text + "\n")
                        .collect(Collectors.joining()) + RehearsalReport.describe(report.differences()));
        if (!report.notRehearsed().isEmpty()) {
            sections.add("Not rehearsed, because the copy does not have what changes:\n"
                    + report.notRehearsed().stream()
                            .map(address -> "  - " + address + "\n")
                            .collect(Collectors.joining()));
        }
        report.failures()
                .forEach(failure -> sections.add("Failed: " + failure.title() + " (" + failure.address() + ")\n"
                        + failure.error().indent(2)));
        report.services()
                .forEach(service -> service.taskError()
                        .ifPresent(error ->
                                sections.add("The last failed task of " + service.service() + ": " + error + "\n")));
        sections.add(summary(report));
        return "\n" + String.join("\n", sections);
    }

    public static String summary(RehearsalReport report) {
        String verdict = switch (report.exitCode()) {
            case SUCCESS ->
                report.steps().isEmpty() && !report.notRehearsed().isEmpty()
                        ? "The rehearsal had nothing to try."
                        : report.notRehearsed().isEmpty()
                                ? "The rehearsal passed."
                                : "The rehearsal passed, but covered only part of the change.";
            case INTERRUPTED -> "The rehearsal was interrupted.";
            default -> "The rehearsal failed.";
        };
        return verdict + " The real cluster was not changed.";
    }

    public static JsonWriter.Fields json(RehearsalReport report) {
        List<JsonWriter.Fields> differences = new ArrayList<>();
        generalDifferences(report).forEach(text -> differences.add(difference(text, List.of())));
        report.differences().forEach((text, addresses) -> differences.add(difference(text, addresses)));
        return JsonWriter.object()
                .with("hosts", report.simulated() ? "simulated" : "lab")
                .with(
                        "result",
                        switch (report.exitCode()) {
                            case SUCCESS -> "passed";
                            case INTERRUPTED -> "interrupted";
                            default -> "failed";
                        })
                .withEach(
                        "steps",
                        report.steps(),
                        step -> JsonWriter.object()
                                .with("address", step.address().toString())
                                .with("title", step.title())
                                .with("status", step.status()))
                .withEach(
                        "services",
                        report.services(),
                        counts -> JsonWriter.object()
                                .with("name", counts.service())
                                .with("before", counts.before())
                                .with("lowest", counts.lowest())
                                .with("after", counts.after())
                                .with("task_error", counts.taskError()))
                .with(
                        "quorum",
                        report.quorum()
                                .map(quorum -> JsonWriter.object()
                                        .with("lowest_margin", quorum.margin())
                                        .with("up", quorum.up())
                                        .with("managers", quorum.managers())))
                .withEach(
                        "failures",
                        report.failures(),
                        failure -> JsonWriter.object()
                                .with("address", failure.address().toString())
                                .with("title", failure.title())
                                .with("error", failure.error()))
                .with("not_reproduced", differences)
                .with("not_rehearsed", report.notRehearsed());
    }

    private static List<String> generalDifferences(RehearsalReport report) {
        return report.simulated()
                ? Stream.of(SimulatorDifference.values())
                        .map(SimulatorDifference::description)
                        .toList()
                : List.of("The copy has no data and no traffic, and its containers cannot reach outside networks.");
    }

    private static JsonWriter.Fields difference(String text, Collection<Address> addresses) {
        return JsonWriter.object().with("description", text).with("addresses", addresses);
    }

    private static String cell(Optional<Long> count) {
        return count.map(Object::toString).orElse("-");
    }
}

package io.skep.cli.view;

import io.skep.cli.health.AlikeProblems;
import io.skep.cli.health.ClusterHealth;
import io.skep.cli.health.HostHealth;
import io.skep.cli.health.RootCauses;
import io.skep.cli.health.RunningOperation;
import io.skep.cli.terminal.JsonWriter;
import io.skep.cli.terminal.NextStepFormat;
import io.skep.cli.terminal.TextWidth;
import io.skep.cli.warning.HostMessages;
import io.skep.plans.failure.NextStep;
import io.skep.plans.resource.Address;
import io.skep.provision.problem.Problem;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Renders the problems for {@code status} and {@code doctor}, as text and as JSON.
 *
 * @param operation the operation that another process is running
 * @param invocation the command prefix that runs skep in the same directory
 * @param hosts the hosts whose resources' problems are told once if they are alike
 */
public record ProblemsView(
        List<Problem> problems,
        Optional<RunningOperation> operation,
        String invocation,
        TextWidth width,
        List<Address> hosts) {

    /** Returns a view of every problem, errors first. */
    public static ProblemsView of(ClusterHealth health, String invocation, TextWidth width) {
        return new ProblemsView(health.problems(), health.operation(), invocation, width, List.of());
    }

    /** Returns a view that tells each cause once. The errors come last, where they stay on the screen. */
    public static ProblemsView brief(ClusterHealth health, String invocation, TextWidth width) {
        return new ProblemsView(
                RootCauses.of(health).stream()
                        .sorted(Comparator.comparing(Problem::isError))
                        .toList(),
                health.operation(),
                invocation,
                width,
                health.hosts().stream().map(HostHealth::address).toList());
    }

    /**
     * Returns a paragraph for the running operation, if any, and one for each problem with its next steps.
     *
     * @param ifNone the text to show if there are no problems. It is left out while another process changes the
     *     cluster, because drift is not checked then.
     */
    String text(String ifNone) {
        List<String> paragraphs = new ArrayList<>();
        operation.ifPresent(running -> paragraphs.add(wrap("Running now: " + running.name() + ", by " + running.who()
                + ", since " + running.since().truncatedTo(ChronoUnit.SECONDS) + "."
                + (running.changing() ? " Drift is not checked until it ends." : ""))));
        List<NextStep> previous = List.of();
        for (HostMessages.HostGroup<Problem> group : AlikeProblems.group(problems, hosts)) {
            Problem problem = group.first();
            String steps = problem.nextSteps().size() > 1 && problem.nextSteps().equals(previous)
                    ? "Next steps: as above."
                    : NextStepFormat.block(problem.nextSteps(), invocation, width.indentedBy(2));
            paragraphs.add(wrap((problem.isError() ? "Error: " : "Warning: ") + problem.sentence()
                            + group.otherHostsAfter("\n  ") + "\n"
                            + String.join("\n", problem.effects()).indent(2))
                    + "\n"
                    + steps.indent(2).stripTrailing());
            previous = problem.nextSteps();
        }
        if (problems.isEmpty() && operation.filter(RunningOperation::changing).isEmpty()) {
            paragraphs.add(wrap(ifNone));
        }
        return String.join("\n\n", paragraphs);
    }

    /** Wraps each line of prose between words. */
    String wrap(String prose) {
        return prose.lines().map(line -> width.wrapLine(line, "  ")).collect(Collectors.joining("\n"));
    }

    /** Returns one line for each problem, with its remedy. */
    List<String> lines() {
        return problems.stream()
                .map(problem -> problem.sentence() + " "
                        + problem.effects().stream().map(effect -> effect + " ").collect(Collectors.joining())
                        + remedy(problem) + ".")
                .toList();
    }

    /** Adds the keys {@code operation} and {@code findings}. */
    JsonWriter.Fields addTo(JsonWriter.Fields document) {
        return document.with(
                        "operation",
                        operation.map(running -> JsonWriter.object()
                                .with("name", running.name())
                                .with("who", running.who())
                                .with("since", running.since().toString())))
                .withEach("findings", problems, ProblemsView::json);
    }

    private static JsonWriter.Fields json(Problem problem) {
        return JsonWriter.object()
                .with("severity", problem.isError() ? "error" : "warning")
                .with("check", problem.check())
                .with("host", problem.host())
                .with("what", problem.description())
                .with("effects", problem.effects())
                .with("remedy", remedy(problem))
                .with(
                        "subject",
                        JsonWriter.object()
                                .with("kind", problem.subject().kind())
                                .with("name", problem.subject().name()))
                .with("next_steps", NextStepFormat.json(problem.nextSteps()));
    }

    /** Returns the next steps as prose, without a final period. */
    private static String remedy(Problem problem) {
        return problem.nextSteps().stream()
                .map(step -> (step instanceof NextStep.RunSkep
                                ? "Run `" + NextStepFormat.line(step, "skep") + "`"
                                : NextStepFormat.line(step, "skep"))
                        .replaceFirst("\\.$", ""))
                .collect(Collectors.joining(". "));
    }
}

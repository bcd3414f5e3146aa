package io.skep.cli.view.review;

import io.skep.cli.view.plan.PlanSection;
import io.skep.cli.view.plan.summary.ImpactView;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Renders a plan as a pull request comment. The user's text appears only as code, where neither markup nor mentions
 * take effect. Sections that do not fit are shortened, the longest first.
 */
public final class PlanMarkdown {

    /**
     * The size limit of the comment. GitHub accepts 65,536 characters. This limit counts bytes, which is stricter, and
     * leaves room for text that a pipeline adds.
     */
    private static final int MAX_BYTES = 60_000;

    private static final int MAX_TOPOLOGY_NAME = 100;
    private static final String SHORTENED =
            "> This comment is shortened to fit. `skep show -html` shows the whole plan.\n";

    /**
     * Matches the colored symbol that starts a line. The groups are the indentation, the symbol, and the slash that
     * follows in a replacement's symbol, such as {@code -/+}.
     */
    private static final Pattern LEADING_SYMBOL = Pattern.compile("(?m)^( +)\u001b\\[3[123]m([-+~])\u001b\\[0m(/?)");

    private static final Pattern BACKTICKS = Pattern.compile("`+");

    private PlanMarkdown() {}

    /**
     * A part of the comment.
     *
     * @param brief the lines that stand in for {@code full} if that is too long
     * @param frame puts the heading and the markup around the lines
     */
    private record Part(String full, List<String> brief, UnaryOperator<String> frame) {

        int size() {
            return bytes(frame.apply(full));
        }

        /**
         * Returns the full text if it fits into the budget of bytes. Otherwise returns the brief lines, and drops lines
         * from their end until they fit.
         */
        String within(int budget) {
            if (size() <= budget) {
                return frame.apply(full);
            }
            int kept = brief.size();
            while (kept > 0 && bytes(shortened(kept)) > budget) {
                kept = kept * 9 / 10;
            }
            return shortened(kept);
        }

        private String shortened(int kept) {
            return frame.apply(String.join("", brief.subList(0, kept)))
                    + (kept == brief.size() ? "" : "... and " + (brief.size() - kept) + " more.\n\n");
        }
    }

    /** Returns the comment. */
    public static String render(PlanReview review) {
        List<Part> parts = new ArrayList<>();
        review.impact().forEach(topic -> parts.add(topic(topic)));
        if (!review.warnings().isEmpty()) {
            parts.add(warnings(review.warnings()));
        }
        review.costs()
                .ifPresent(costs -> parts.add(new Part(
                        costs + "\n", costs.lines().map(line -> line + "\n").toList(), text -> fence("text", text))));
        review.sections().forEach(section -> parts.add(section(section)));

        String name = review.topology().substring(0, Math.min(review.topology().length(), MAX_TOPOLOGY_NAME));
        String head = "### skep plan for " + code(name) + "\n\n**" + review.conclusion() + "**\n\n";
        int remaining = MAX_BYTES - bytes(head) - bytes(SHORTENED);
        boolean fits = parts.stream().mapToLong(Part::size).sum() <= remaining;
        // Render the smallest part first. Each part may use an equal share of the bytes that remain, so whatever a
        // small part does not need goes to the larger ones.
        SortedMap<Integer, String> texts = new TreeMap<>();
        List<Integer> bySize = IntStream.range(0, parts.size())
                .boxed()
                .sorted(Comparator.comparingInt(index -> parts.get(index).size()))
                .toList();
        for (int index : bySize) {
            String text = parts.get(index).within(remaining / (parts.size() - texts.size()));
            texts.put(index, text);
            remaining -= bytes(text);
        }
        return head + String.join("", texts.values()) + (fits ? "" : SHORTENED);
    }

    private static Part topic(ImpactView.Topic topic) {
        List<String> lines = topic.items().stream()
                .map(item -> "- " + (item.position().isEmpty() ? "" : item.position() + ": ") + code(item.subject())
                        + (item.note().isEmpty() ? "" : " (" + item.note() + ")") + "\n")
                .toList();
        String heading = (topic.severe() ? ":warning: " : "") + "**" + topic.heading() + "**\n\n";
        return new Part(String.join("", lines), lines, text -> heading + (text.isEmpty() ? "" : text + "\n"));
    }

    private static Part warnings(List<Diagnostic> warnings) {
        List<String> lines = warnings.stream()
                .map(warning -> "Warning: " + warning.summary() + "\n"
                        + warning.detail().indent(2))
                .toList();
        return new Part(String.join("\n", lines), lines, text -> fence("text", text));
    }

    private static Part section(PlanSection section) {
        String full =
                section.blocks().stream().map(block -> toDiff(block.text())).collect(Collectors.joining());
        List<String> titles = section.blocks().stream()
                .map(block -> block.symbol().replace('~', '!') + " " + block.title() + "\n")
                .toList();
        String summary = "<details><summary>" + section.heading() + " (" + section.count() + ")</summary>\n\n";
        return new Part(full, titles, text -> summary + fence("diff", text) + "</details>\n\n");
    }

    /**
     * Converts a colored change to Markdown's {@code diff} syntax, which highlights a line only if its symbol is in the
     * first column. That syntax marks a changed line with {@code !} instead of {@code ~}.
     */
    private static String toDiff(String colored) {
        String moved = LEADING_SYMBOL
                .matcher(colored)
                .replaceAll(
                        match -> match.group(3).isEmpty() ? match.group(2).replace('~', '!') + match.group(1) : "-/");
        return PlanReview.COLOR_CODE.matcher(moved).replaceAll("");
    }

    private static String fence(String language, String text) {
        String fence = "`".repeat(Math.max(3, longestBacktickRun(text) + 1));
        return text.isEmpty() ? "" : fence + language + "\n" + text.stripTrailing() + "\n" + fence + "\n\n";
    }

    /** Returns a line as inline code, delimited by more backticks than any run of them in the line. */
    private static String code(String line) {
        int longest = longestBacktickRun(line);
        String delimiter = "`".repeat(longest + 1);
        String padding = longest == 0 && !line.isEmpty() ? "" : " ";
        return delimiter + padding + line + padding + delimiter;
    }

    private static int longestBacktickRun(String text) {
        return BACKTICKS
                .matcher(text)
                .results()
                .mapToInt(run -> run.end() - run.start())
                .max()
                .orElse(0);
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}

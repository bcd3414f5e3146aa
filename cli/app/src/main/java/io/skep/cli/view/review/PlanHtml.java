package io.skep.cli.view.review;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.view.plan.ChangeBlock;
import io.skep.cli.view.plan.PlanSection;
import io.skep.cli.view.plan.summary.ImpactView;
import java.util.Locale;

/** Renders a plan as one web page that loads nothing and runs no script. */
public final class PlanHtml {

    /** A section with more blocks than this starts with them folded. */
    private static final int MAX_OPEN_BLOCKS = 12;

    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <style>
            :root { color-scheme: light dark; --page: #f6f7f9; --card: #fff; --text: #1c2128; --faint: #59636e;
              --line: #d8dde3; --add: #15702f; --change: #8a5a00; --remove: #c0202c; }
            @media (prefers-color-scheme: dark) { :root { --page: #101419; --card: #191f27; --text: #e3e8ee;
              --faint: #9aa5b1; --line: #313a45; --add: #5fd07c; --change: #e6b450; --remove: #ff8580; } }
            body { margin: 0 auto; max-width: 64rem; padding: 2rem 1.25rem 4rem; background: var(--page);
              color: var(--text); font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
            h1 { margin: 0; font-size: 1.6rem; }
            h2 { margin: 2rem 0 .6rem; font-size: 1.1rem; }
            h3 { margin: 0; font-size: 1rem; font-weight: 600; }
            header p { margin: .25rem 0 1rem; font-size: 1.1rem; }
            nav { display: flex; flex-wrap: wrap; gap: .4rem; }
            nav a { padding: .15rem .7rem; border: 1px solid var(--line); border-radius: 1rem; background: var(--card);
              color: inherit; text-decoration: none; }
            nav a:hover { border-color: var(--faint); }
            code, pre, summary { font: 13px/1.55 ui-monospace, Menlo, Consolas, monospace; }
            pre { margin: 0; overflow-x: auto; }
            ul { margin: .3rem 0 0; padding: 0; list-style: none; }
            .card, details { margin: .4rem 0; border: 1px solid var(--line); border-radius: 6px; background: var(--card); }
            .card { padding: .65rem 1rem; }
            .card p { margin: .2rem 0 0; white-space: pre-line; }
            .severe { border-left: 4px solid var(--remove); }
            .warning { border-left: 4px solid var(--change); }
            .severe h3 { color: var(--remove); }
            li { font-size: 14px; } li code { margin-right: .5rem; }
            .position { display: inline-block; min-width: 2.5rem; color: var(--faint); }
            summary { padding: .5rem 1rem; cursor: pointer; }
            details pre { padding: .6rem .5rem; border-top: 1px solid var(--line); }
            .bold { font-weight: 600; } .faint { color: var(--faint); font-weight: 400; }
            .add { color: var(--add); } .change { color: var(--change); } .remove { color: var(--remove); }
            </style>
            """;

    private final StringBuilder out = new StringBuilder(HEAD);

    private PlanHtml() {}

    /** Returns the page. */
    public static String render(PlanReview review) {
        return new PlanHtml().write(review);
    }

    private String write(PlanReview review) {
        String title = "skep plan for " + escape(review.topology());
        out.append("<title>" + title + "</title>\n</head>\n<body>\n<header>\n<h1>" + title + "</h1>\n");
        out.append("<p>" + escape(review.conclusion()) + "</p>\n<nav aria-label=\"Sections\">\n");
        review.sections()
                .forEach(section -> out.append("<a href=\"#" + id(section) + "\">" + heading(section) + "</a>\n"));
        out.append("</nav>\n</header>\n<main>\n");
        if (!review.impact().isEmpty()) {
            out.append("<h2>Impact</h2>\n");
            review.impact().forEach(this::writeTopic);
        }
        if (!review.warnings().isEmpty()) {
            out.append("<h2>Warnings</h2>\n");
            review.warnings()
                    .forEach(warning -> out.append("<div class=\"card "
                            + (warning.risk().isHazard() ? "severe" : "warning") + "\"><h3>" + escape(warning.summary())
                            + "</h3><p>" + escape(warning.detail()) + "</p></div>\n"));
        }
        review.costs()
                .ifPresent(costs -> out.append("<h2>Cost</h2>\n<pre class=\"card\">" + escape(costs) + "</pre>\n"));
        review.sections().forEach(this::writeSection);
        return out.append("</main>\n</body>\n</html>\n").toString();
    }

    private void writeTopic(ImpactView.Topic topic) {
        out.append("<div class=\"card" + (topic.severe() ? " severe" : "") + "\"><h3>" + escape(topic.heading())
                + "</h3>\n");
        if (!topic.items().isEmpty()) {
            out.append("<ul>\n");
            topic.items()
                    .forEach(item -> out.append("<li>"
                            + (item.position().isEmpty() ? "" : span("position", item.position() + ".") + " ")
                            + "<code>" + escape(item.subject()) + "</code> " + span("faint", item.note()) + "</li>\n"));
            out.append("</ul>");
        }
        out.append("</div>\n");
    }

    private void writeSection(PlanSection section) {
        out.append("<h2 id=\"" + id(section) + "\">" + heading(section) + "</h2>\n");
        for (ChangeBlock block : section.blocks()) {
            out.append(section.blocks().size() <= MAX_OPEN_BLOCKS ? "<details open>" : "<details>");
            out.append("<summary>" + styled(AnsiStyle.COLORED.symbol(block.symbol())) + " " + escape(block.title()));
            out.append("</summary><pre>" + styled(block.text().stripTrailing()) + "</pre></details>\n");
        }
    }

    private static String heading(PlanSection section) {
        return escape(section.heading()) + " " + span("faint", Integer.toString(section.count()));
    }

    private static String id(PlanSection section) {
        return section.heading().toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    private static String span(String style, String text) {
        return "<span class=\"" + style + "\">" + escape(text) + "</span>";
    }

    /** Escapes text for HTML, and converts its terminal color codes to {@code span} elements. */
    private static String styled(String colored) {
        return PlanReview.COLOR_CODE.matcher(escape(colored)).replaceAll(code -> switch (code.group(1)) {
            case "0" -> "</span>";
            case "1" -> "<span class=\"bold\">";
            case "31" -> "<span class=\"remove\">";
            case "32" -> "<span class=\"add\">";
            case "33" -> "<span class=\"change\">";
            default -> "<span class=\"faint\">";
        });
    }

    /**
     * Escapes text for HTML. Characters outside ASCII are escaped too, so that the page is correct whatever the
     * encoding of standard output.
     */
    private static String escape(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(character -> {
            switch (character) {
                case '&' -> escaped.append("&amp;");
                case '<' -> escaped.append("&lt;");
                case '>' -> escaped.append("&gt;");
                case '"' -> escaped.append("&quot;");
                default -> escaped.append(character < 128 ? Character.toString(character) : "&#" + character + ";");
            }
        });
        return escaped.toString();
    }
}

package io.skep.plans.core.config.files;

import io.skep.plans.hcl.data.BlockShapes;
import io.skep.plans.hcl.data.DocumentReader;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.Document;
import io.skep.plans.text.SourceFile;
import io.skep.plans.text.SourceRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes a Compose, Kubernetes, Ansible or Kamal file where a topology was expected. The user then gets one error
 * that says what to do, instead of many syntax errors.
 */
public final class OtherToolsFormats {
    private static final String HOST = """
            host "alpha" {
              driver "generic" { address = "203.0.113.10" }
              engine {}
              swarm { role = "manager" }
            }""";

    private static final String SERVICE = """
            service "web" {
              image = "nginx:1.27"
              port { published = 80  target = 80 }
            }""";

    private static final Pattern COMPOSE_NAME = Pattern.compile("((docker-)?(compose|stack)).*\\.ya?ml");

    /** A format, the line that gives it away, and what to do about it. */
    private record Format(String name, Pattern marker, String hint) {
        Format(String name, String marker, String hint) {
            this(name, Pattern.compile("(?m)^(" + marker + ")"), hint);
        }
    }

    private static final List<Format> FORMATS = List.of(
            new Format(
                    "a Compose file",
                    "services:(?=[ \\t]*\\r?$)",
                    "Move it to compose.yaml. " + deploying("compose.yaml")),
            new Format(
                    "a Kubernetes manifest",
                    "apiVersion:",
                    "Remove it. A Deployment with its Service is one block in topology.hcl:\n\n" + SERVICE),
            new Format(
                    "Kamal's configuration",
                    "servers:",
                    "Remove it. In topology.hcl, write a block for each server and for each application:\n\n" + HOST
                            + "\n\n" + SERVICE),
            new Format(
                    "Ansible's YAML",
                    "- +(hosts|name):|all:",
                    "Remove it. To generate hosts from an inventory, run `skep init -ansible=INVENTORY`. In place of"
                            + " tasks, write package, file, user, unit and command blocks."));

    private OtherToolsFormats() {}

    /** Parses a file of a topology. Returns empty if it is another tool's, which was reported. */
    public static Optional<Document> parse(SourceFile source, BlockShapes shapes, Diagnostics diagnostics) {
        Diagnostics found = new Diagnostics();
        Optional<Document> document = new DocumentReader(shapes, found).read(source);
        boolean hasAttributes =
                document.filter(parsed -> !parsed.body().attributes().isEmpty()).isPresent();
        Optional<Diagnostic> foreign = found.hasErrors() || hasAttributes
                ? FORMATS.stream()
                        .flatMap(format -> recognize(format, source, document, found).stream())
                        .findFirst()
                : Optional.empty();
        foreign.ifPresentOrElse(diagnostics::add, () -> diagnostics.addAll(found));
        return document.filter(_ -> foreign.isEmpty());
    }

    private static Optional<Diagnostic> recognize(
            Format format, SourceFile source, Optional<Document> document, Diagnostics found) {
        Matcher marker = format.marker().matcher(source.text());
        if (!marker.find()) {
            return Optional.empty();
        }
        SourceRange range = source.range(marker.start(), marker.end());
        // In HCL, the line may be a part of a heredoc. In YAML, it may be a slip in a topology that has hosts.
        boolean isForeign = source.name().endsWith(".hcl") ? hasErrorOnLineOf(range, found) : !declaresHosts(document);
        if (!isForeign) {
            return Optional.empty();
        }
        String detail = "This looks like " + format.name() + ", which skep cannot read as a topology.";
        return Optional.of(Diagnostic.error("Not a topology", detail, range).withHint(format.hint()));
    }

    private static boolean hasErrorOnLineOf(SourceRange range, Diagnostics found) {
        return found.list().stream()
                .flatMap(error -> error.subject().stream())
                .anyMatch(subject -> subject.start().line() == range.start().line());
    }

    private static boolean declaresHosts(Optional<Document> document) {
        return document.isPresent() && !document.get().body().blocks("host").isEmpty();
    }

    /** Returns how to begin in a directory that has these files and no topology. */
    static String howToStart(List<String> fileNames) {
        Optional<String> composeFile = fileNames.stream()
                .filter(name -> COMPOSE_NAME.matcher(name).matches())
                .min(Comparator.comparingInt(String::length));
        if (composeFile.isPresent()) {
            return deploying(composeFile.get());
        }
        Optional<String> misnamed =
                firstMatch(fileNames, "(skep|main|cluster|swarm)\\.(ya?ml|json)|.*\\.skep|Skepfile");
        if (misnamed.isPresent()) {
            return "If " + misnamed.get() + " is the topology, rename it to topology." + extensionFor(misnamed.get())
                    + ".";
        }
        Optional<String> inventory = firstMatch(fileNames, "(inventory|hosts)(\\.(ini|ya?ml))?");
        if (inventory.isPresent()) {
            return "To generate one from the inventory, run `skep init -ansible=" + inventory.get() + "`.";
        }
        return "To start from an example, run `skep init -example`. To use another directory, run"
                + " `skep -chdir=DIR COMMAND`.";
    }

    private static Optional<String> firstMatch(List<String> fileNames, String pattern) {
        return fileNames.stream().filter(name -> name.matches(pattern)).findFirst();
    }

    private static String extensionFor(String fileName) {
        if (fileName.endsWith("ml")) {
            return "yaml";
        }
        return fileName.endsWith("json") ? "json" : "hcl";
    }

    private static String deploying(String composeFile) {
        return "To write a topology that deploys " + composeFile + " on your servers, run `skep init -compose="
                + composeFile + " root@ADDRESS`. For HTTPS, add -site=DOMAIN=SERVICE.";
    }
}

package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Kind;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import io.skep.swarm.compose.yaml.YamlNode.Scalar;
import io.skep.swarm.compose.yaml.YamlNumber;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Secrets and configs as files in a task, in both spellings. */
final class FilesConverter {

    private FilesConverter() {}

    static void lower(ComposeService written) {
        lower(written, "secrets", "secret", "");
        lower(written, "configs", "config", "/");
    }

    private static void lower(ComposeService written, String section, String kind, String root) {
        for (YamlNode item : written.service().get(section).map(YamlNode::items).orElse(List.of())) {
            Mapping file = item instanceof Mapping mapping
                    ? mapping
                    : new Mapping(Map.of("source", new YamlNode.Entry(item.range(), item)), item.range());
            SourceRange place = item.range();
            String source = file.text("source").orElse("");
            Optional<Value> reference = reference(written, kind, source, place);
            if (reference.isEmpty()) {
                continue;
            }
            Optional<BlockDraft> block = written.draft().block(kind, section, place);
            if (block.isPresent()) {
                block.get()
                        .put("source", reference.get(), "source", place)
                        .put("target", Values.text(file.text("target").orElse(root + source)), "target", place);
                ComposeService.scalars(file, block.get(), "uid", "gid");
                file.get("mode")
                        .ifPresent(mode -> block.get().put("mode", mode(written, section, mode), "mode", mode.range()));
            }
        }
    }

    /** Returns a file mode in octal digits. Warns about a decimal number that looks like an octal mode. */
    static Value mode(ComposeService written, String section, YamlNode mode) {
        if (mode instanceof Scalar scalar
                && scalar.kind() == Kind.NUMBER
                && scalar.text().matches("[1-7][0-7]{2,3}")) {
            written.warn(
                    "File mode is decimal",
                    section + ".mode",
                    "%s is a decimal number, which is mode 0%o. For an octal mode, write 0%s."
                            .formatted(scalar.text(), Integer.parseInt(scalar.text()), scalar.text()),
                    mode.range());
        }
        return octal(mode);
    }

    /** How a spec refers to a secret or config that the service names by its key; where the file has none that is reported. */
    static Optional<Value> reference(ComposeService written, String kind, String key, SourceRange place) {
        String section = kind + "s";
        Optional<Mapping> declared = written.stack().declared(section, key);
        if (declared.isEmpty()) {
            written.wrong(section, "There is no \"" + key + "\" among the " + section + " of the file.", place);
        }
        return declared.map(content -> written.stack().address(kind, key, content))
                .map(address -> Values.text(StackNames.reference(address)));
    }

    /** Permissions in four octal digits: a number is octal where it begins with a zero, text always is. */
    static Value octal(YamlNode mode) {
        String text = YamlNode.text(mode).orElse("");
        String digits = YamlNumber.parse(text)
                .filter(number -> number.integer() && mode instanceof Scalar scalar && scalar.kind() == Kind.NUMBER)
                .map(number -> number.value().toBigInteger().toString(8))
                .orElseGet(() -> text.replaceFirst("^0o", ""));
        return Values.text(
                digits.length() < 4 && digits.matches("[0-7]+")
                        ? "%4s".formatted(digits).replace(' ', '0')
                        : digits);
    }
}

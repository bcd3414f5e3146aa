package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;

/** Tells of every key of a Compose file that a swarm does not carry out: a warning, or an error where the stack is strict. */
public final class UnsupportedKeys {

    private final boolean strict;
    private final Diagnostics problems;

    public UnsupportedKeys(boolean strict, Diagnostics problems) {
        this.strict = strict;
        this.problems = problems;
    }

    Diagnostics problems() {
        return problems;
    }

    /**
     * Tells of a key.
     *
     * @param path of the key in the file: {@code services.web.build}
     * @param why as a sentence, with what to do instead
     */
    void tell(String path, String why, SourceRange place) {
        problems.add(new Diagnostic(
                strict ? Severity.ERROR : Severity.WARNING,
                strict ? "Not in a swarm" : "Left out in a swarm",
                "\"" + path + "\": " + why,
                place,
                List.of(),
                null));
    }

    /**
     * Tells of the keys of a mapping that a swarm does not carry out.
     *
     * @param path of the mapping in the file
     * @param why by key, as sentences
     */
    void tell(String path, Mapping from, Map<String, String> why) {
        from.entries().forEach((key, entry) -> {
            String words = why.get(key);
            if (words != null && harms(entry.value())) {
                tell(path + "." + key, words, entry.place());
            }
        });
    }

    /** What says the usual is no loss. */
    private static boolean harms(YamlNode value) {
        return !YamlNode.nothing(value) && !YamlNode.text(value).filter("false"::equals).isPresent();
    }
}

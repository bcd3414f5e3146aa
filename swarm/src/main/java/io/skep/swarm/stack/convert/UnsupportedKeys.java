package io.skep.swarm.stack.convert;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.diagnostic.Severity;
import io.skep.plans.text.SourceRange;
import io.skep.swarm.compose.yaml.YamlNode;
import io.skep.swarm.compose.yaml.YamlNode.Mapping;
import java.util.List;
import java.util.Map;

/** Reports the keys of a Compose file that a swarm does not support, as warnings or, for a strict stack, as errors. */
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
     * Reports one key.
     *
     * @param path the key's path in the file, such as {@code services.web.build}
     * @param why a sentence that gives the reason and what to do instead
     */
    void tell(String path, String why, SourceRange place) {
        problems.add(new Diagnostic(
                strict ? Severity.ERROR : Severity.WARNING,
                strict ? "Not supported in a swarm" : "Ignored in a swarm",
                "\"" + path + "\": " + why,
                place,
                List.of(),
                null));
    }

    /**
     * Reports the unsupported keys of a mapping.
     *
     * @param path the mapping's path in the file
     * @param why the explanation for each unsupported key
     */
    void tell(String path, Mapping from, Map<String, String> why) {
        from.entries().forEach((key, entry) -> {
            String words = why.get(key);
            if (words != null && harms(entry.value())) {
                tell(path + "." + key, words, entry.place());
            }
        });
    }

    /** Returns whether ignoring the value changes anything. Null and false select the default. */
    private static boolean harms(YamlNode value) {
        return !YamlNode.nothing(value) && !YamlNode.text(value).filter("false"::equals).isPresent();
    }
}

package io.skep.provision.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourcePosition;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Specs and problems as the host's block would get them. */
public final class Specs {

    static final SourceRange PLACE = new SourceRange("main.hcl", new SourcePosition(7, 3, 0), new SourcePosition(7, 9, 6));

    private Specs() {}

    /** The spec of a block that has nothing wrong with it. */
    public static Entries of(Entries body) {
        assertThat(problems(body)).isEmpty();
        return resource(body, new TreeSet<>()).spec();
    }

    public static Resource resource(Entries body, SortedSet<Address> needs) {
        return EngineType.resource(Address.of("host", "real"), body, needs, PLACE, PLACE, new Diagnostics());
    }

    /** What is wrong with a block. */
    public static List<String> problems(Entries body) {
        Diagnostics problems = new Diagnostics();
        EngineType.resource(Address.of("host", "real"), body, new TreeSet<>(), PLACE, PLACE, problems);
        return problems.list().stream().map(Diagnostic::detail).toList();
    }

    /** What is said of a block without refusing it. */
    public static List<Diagnostic> warnings(Entries body) {
        Diagnostics problems = new Diagnostics();
        EngineType.resource(Address.of("host", "real"), body, new TreeSet<>(), PLACE, PLACE, problems);
        assertThat(problems.hasErrors()).isFalse();
        return problems.list();
    }
}

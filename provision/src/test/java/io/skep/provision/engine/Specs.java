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

/** Builds engine specs and diagnostics the same way a host block does. */
public final class Specs {

    static final SourceRange RANGE =
            new SourceRange("main.hcl", new SourcePosition(7, 3, 0), new SourcePosition(7, 9, 6));

    private Specs() {}

    /** Returns the spec of a block, asserting that the block is valid. */
    public static Entries of(Entries body) {
        assertThat(problems(body)).isEmpty();
        return resource(body, new TreeSet<>()).spec();
    }

    public static Resource resource(Entries body, SortedSet<Address> dependencies) {
        return EngineType.resource(Address.of("host", "real"), body, dependencies, RANGE, RANGE, new Diagnostics());
    }

    /** Returns the details of a block's diagnostics. */
    public static List<String> problems(Entries body) {
        Diagnostics problems = new Diagnostics();
        EngineType.resource(Address.of("host", "real"), body, new TreeSet<>(), RANGE, RANGE, problems);
        return problems.list().stream().map(Diagnostic::detail).toList();
    }

    /** Returns a block's warnings, asserting that it has no errors. */
    public static List<Diagnostic> warnings(Entries body) {
        Diagnostics problems = new Diagnostics();
        EngineType.resource(Address.of("host", "real"), body, new TreeSet<>(), RANGE, RANGE, problems);
        assertThat(problems.hasErrors()).isFalse();
        return problems.list();
    }
}

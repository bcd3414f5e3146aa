package io.skep.plans.core.config;

import io.skep.plans.core.model.Resource;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Schema;
import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import java.util.Set;

/** An optional block inside a {@code host} block, such as {@code engine}. It declares one resource on that host. */
public interface NestedBlockType {
    /** Returns the keyword that starts the block. */
    String name();

    /** Returns the attributes and blocks that it may contain. */
    Schema schema();

    /** Returns the kind of the resource whose spec holds the block's attributes. */
    default String kind() {
        return name();
    }

    /** Returns that kind, and those that the block implies. They are moved and removed with the host. */
    default Set<String> kinds() {
        return Set.of(kind());
    }

    /** Returns the resource for the block's body, and reports errors to the host's diagnostics. Must be pure. */
    Resource resource(EvaluatedBlock host, Entries body);

    /** Returns where the block is written. */
    default SourceRange range(EvaluatedBlock host) {
        return host.sourceRanges().getOrDefault(name(), host.range());
    }

    /** Returns where one of its attributes is written, or else the block. */
    default SourceRange range(EvaluatedBlock host, String attribute) {
        return host.sourceRanges().getOrDefault(name() + "." + attribute, range(host));
    }

    /** Reports an error if the block makes a host without an engine join a cluster, such as "the swarm". */
    default void requireEngine(EvaluatedBlock host, String summary, String cluster) {
        if (!(host.body().get(Kinds.ENGINE) instanceof Entries)) {
            String detail = host.address() + " is configured to join " + cluster + ", but has no engine block.";
            host.diagnostics()
                    .add(Diagnostic.error(summary, detail, range(host)).withHint("Add engine {} to the host block."));
        }
    }
}

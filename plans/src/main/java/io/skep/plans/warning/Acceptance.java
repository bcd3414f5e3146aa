package io.skep.plans.warning;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.WarningTag;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One entry of an {@code accept_warnings} argument. In the {@code skep} block it covers the whole topology, and then
 * has neither blocks nor resources. So does an {@code -accept} option.
 *
 * @param locationOrNull where the topology has the ID; read it through {@link #location}
 * @param blocks the accepting block, and for a module also the blocks in it
 * @param resources the resources that the block declares. An address stands for all that it {@link Address#includes}.
 */
public record Acceptance(
        String id,
        String reason,
        @JsonProperty("location") @Nullable SourceRange locationOrNull,
        List<SourceRange> blocks,
        List<Address> resources) {
    /** The name of the argument, which resource blocks, modules and the {@code skep} block take. */
    public static final String ARGUMENT = "accept_warnings";

    public Acceptance {
        blocks = List.copyOf(blocks);
        resources = List.copyOf(resources);
    }

    /** Creates the record of an {@code -accept} option. */
    public static Acceptance forOneRun(String id) {
        return new Acceptance(id, "accepted for this run", null, List.of(), List.of());
    }

    /** Returns where the topology has the ID, and empty for an {@code -accept} option. */
    public Optional<SourceRange> location() {
        return Optional.ofNullable(locationOrNull);
    }

    /** Returns {@code file:line:column}, or {@code -accept}. */
    public String origin() {
        return location().map(SourceRange::toString).orElse("-accept");
    }

    /** Returns whether this accepts a diagnostic. It never accepts an error. */
    public boolean accepts(Diagnostic diagnostic) {
        Optional<WarningTag> tag = diagnostic.tag();
        if (tag.isEmpty() || !tag.get().id().equals(id)) {
            return false;
        }
        boolean coversWholeTopology = blocks.isEmpty();
        return coversWholeTopology
                || isInBlocks(diagnostic)
                || coversAny(tag.get().resources());
    }

    private boolean isInBlocks(Diagnostic diagnostic) {
        return diagnostic.subject().stream()
                .anyMatch(subject -> blocks.stream().anyMatch(block -> block.contains(subject)));
    }

    private boolean coversAny(List<String> addresses) {
        return addresses.stream()
                .map(address -> Address.parse(address).withoutDeposedSuffix())
                .anyMatch(address -> resources.stream().anyMatch(own -> own.includes(address)));
    }
}

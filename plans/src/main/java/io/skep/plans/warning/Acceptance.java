package io.skep.plans.warning;

import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.WarningTag;
import io.skep.plans.resource.Address;
import io.skep.plans.text.SourceRange;
import java.util.List;
import java.util.Optional;

/**
 * One entry of an {@code accept_warnings} argument. In the {@code skep} block it covers the whole topology, and then
 * has neither blocks nor resources.
 *
 * @param location where the ID is written
 * @param blocks the accepting block, and for a module also the blocks in it
 * @param resources the resources that the block declares. An address stands for all that it {@link Address#includes}.
 */
public record Acceptance(
        String id, String reason, SourceRange location, List<SourceRange> blocks, List<Address> resources) {
    /** The name of the argument, which resource blocks, modules and the {@code skep} block take. */
    public static final String ARGUMENT = "accept_warnings";

    public Acceptance {
        blocks = List.copyOf(blocks);
        resources = List.copyOf(resources);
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

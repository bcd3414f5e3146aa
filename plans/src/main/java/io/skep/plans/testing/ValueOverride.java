package io.skep.plans.testing;

import io.skep.plans.core.config.scope.AllowedNames;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.hcl.syntax.AttributeSyntax;
import io.skep.plans.hcl.syntax.Block;
import io.skep.plans.hcl.syntax.Body;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.SourceRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An {@code override_resource} or {@code override_data} block, which fixes values that a mocked provider would make up.
 *
 * @param target a resource or a data source; without a key, all of its instances
 */
public record ValueOverride(Address target, SourceRange range, AttributeSyntax values) {
    static final String RESOURCE = "override_resource";
    static final String DATA = "override_data";

    /** Reads the blocks of a file or a run. */
    static List<ValueOverride> readAll(Body body, Diagnostics problems) {
        List<ValueOverride> overrides = new ArrayList<>();
        for (String type : List.of(RESOURCE, DATA)) {
            body.blocks(type).forEach(block -> read(block, problems).ifPresent(overrides::add));
        }
        return overrides;
    }

    private static Optional<ValueOverride> read(Block block, Diagnostics problems) {
        AllowedNames.check(block.title(), block.body(), Set.of("target", "values"), Set.of(), problems::add);
        Optional<AttributeSyntax> target = block.body().attribute("target");
        Optional<AttributeSyntax> values = block.body().attribute("values");
        if (target.isEmpty() || values.isEmpty()) {
            problems.error(
                    "Missing attribute",
                    "An \"" + block.type() + "\" block requires \"target\" and \"values\".",
                    block.header());
            return Optional.empty();
        }
        boolean data = block.type().equals(DATA);
        SourceRange range = target.get().expression().range();
        Optional<Address> address = RunEvaluation.parseAddress(
                        RunBlockReader.literalText(target.get().expression()))
                .filter(parsed -> data ? parsed.is(Kinds.DATA) : Kinds.isProviderResource(parsed.kind()));
        if (address.isEmpty()) {
            problems.error(
                    "Invalid override target",
                    "The target of " + block.type() + " must be "
                            + (data
                                    ? "a data source, such as data.dns_a_record_set.db."
                                    : "a provider's resource, such as random_password.db."),
                    range);
        }
        return address.map(found -> new ValueOverride(found, range, values.get()));
    }
}

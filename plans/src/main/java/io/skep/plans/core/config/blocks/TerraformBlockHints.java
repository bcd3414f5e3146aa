package io.skep.plans.core.config.blocks;

import java.util.Optional;

/** Suggests what to write instead of a top-level Terraform block that a topology does not support. */
final class TerraformBlockHints {

    private TerraformBlockHints() {}

    static Optional<String> hint(String type) {
        return Optional.ofNullable(
                switch (type) {
                    case "terraform" ->
                        "Settings go in skep { ... } and the backend in skep { state { ... } }. The workspace is skep.workspace.";
                    case "provider" -> "Each host names its driver: host \"NAME\" { driver \"TYPE\" { ... } }.";
                    case "resource" ->
                        "A resource's type is the block's type, as in host \"NAME\" { ... }. Run `skep explain` to list the types.";
                    case "data" -> "skep has no data sources. Pass the value as a variable, or read it with file().";
                    default -> null;
                });
    }
}

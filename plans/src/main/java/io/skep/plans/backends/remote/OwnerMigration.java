package io.skep.plans.backends.remote;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.store.Backend;
import io.skep.plans.core.store.ObjectName;
import io.skep.plans.failure.UserError;
import java.util.function.Supplier;

/** Infers the owner of a state that an earlier release wrote without one. The next write records the owner. */
final class OwnerMigration {
    private OwnerMigration() {}

    /**
     * Returns whether the state belongs to another project. Every release that writes a history also registers each
     * workspace that it locks, so a state with a history that is not registered is no workspace of this project.
     */
    static boolean isAnotherProject(Backend backend, StateSettings settings, Supplier<WorkspaceRegistry> registry) {
        if (settings.workspace().equals(StateSettings.DEFAULT_WORKSPACE)
                || ObjectName.RUN.numbersIn(backend.names()).isEmpty()) {
            return false;
        }
        try {
            return !registry.get().names().contains(settings.workspace());
        } catch (UserError denied) {
            // Credentials that open this state but not the default workspace's were issued for this workspace.
            return false;
        }
    }
}

package io.skep.plans.backends.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.store.Backend;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps two projects from sharing a state by accident. A workspace's name is appended to the key, so workspace {@code
 * eu} of {@code shop} has the key of the project {@code shop-eu}. The first write therefore stores an entry with the
 * workspace and the topology's name, and any other workspace is refused. Thread-safe.
 */
public final class StateOwner implements RemoteBackendAdapter.Guard {
    /** Part of the storage format: one line with the workspace, and one with the topology's name. */
    private static final String ENTRY = "owner";

    private final Backend backend;
    private final StateSettings settings;
    private final Supplier<WorkspaceRegistry> registry;
    private boolean checked;
    private boolean recorded;

    /** Creates the guard of the state that the settings name. {@code backend} must not be guarded itself. */
    public StateOwner(Backend backend, StateSettings settings, Supplier<WorkspaceRegistry> registry) {
        this.backend = backend;
        this.settings = settings;
        this.registry = registry;
    }

    /** Fails with {@link UserError} if the state belongs to another project. */
    @Override
    public synchronized void beforeRequest() {
        if (!checked) {
            otherOwner().ifPresent(owner -> {
                throw refusal(owner);
            });
            checked = true;
        }
    }

    @Override
    public synchronized void beforeCreate() {
        beforeRequest();
        if (!recorded && !backend.create(ENTRY, entry())) {
            checked = false;
            beforeRequest();
        }
        recorded = true;
    }

    /** Makes the state this workspace's, even if it is recorded as another's. */
    public void takeOver() {
        backend.put(ENTRY, entry());
    }

    /** Describes the other project that the state belongs to, or returns empty if this workspace may use it. */
    public synchronized Optional<String> otherOwner() {
        Optional<List<String>> lines = backend.read(ENTRY)
                .map(bytes -> new String(bytes, UTF_8).lines().toList());
        recorded = lines.isPresent();
        if (lines.isEmpty() || lines.get().size() < 2) {
            return OwnerMigration.isAnotherProject(backend, settings, registry)
                    ? Optional.of("another project")
                    : Optional.empty();
        }
        String workspace = lines.get().get(0);
        String name = lines.get().get(1);
        // A project may be renamed, so its name counts only if two long names were shortened to the same key.
        boolean sameKeyByTruncation = settings.name().declared()
                && !name.equals(settings.name().text())
                && StateSettings.nameInWorkspace(name, workspace).equals(settings.topology());
        return workspace.equals(settings.workspace()) && !sameKeyByTruncation
                ? Optional.empty()
                : Optional.of("workspace \"" + workspace + "\" of the project \"" + name + "\"");
    }

    private UserError refusal(String owner) {
        return new UserError(
                "The state in " + backend.location() + " belongs to " + owner + ", so workspace \""
                        + settings.workspace() + "\" of \"" + settings.name().text()
                        + "\" cannot use it. Both have this key, because a workspace's name is appended to its"
                        + " project's. Nothing was changed.",
                NextStep.manual("Choose another name for the workspace or the project. If the state is this"
                        + " workspace's after all, take it over with `skep workspace select -force "
                        + settings.workspace() + "`."));
    }

    private byte[] entry() {
        return (settings.workspace() + "\n" + settings.name().text() + "\n").getBytes(UTF_8);
    }
}

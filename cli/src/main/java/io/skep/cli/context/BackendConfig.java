package io.skep.cli.context;

import io.skep.plans.backends.Backends;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.load.StateSettingsReader;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.EncryptionKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Where the state of a topology is kept, and with which keys: what its block {@code state} and the environment say.
 *
 * @param workspace whose state it is
 * @param sealing how its state and its saved plans are sealed
 */
public record BackendConfig(SkepCommand skep, Workspace workspace, StateSettings settings, StateEncryption sealing) {

    /** As the topology of the folder says, with variables given on the command line. */
    public static BackendConfig here(SkepCommand skep, List<VariableInput> given) {
        return in(skep.workspace(), skep, given);
    }

    /** The same for another workspace. */
    public static BackendConfig in(Workspace workspace, SkepCommand skep, List<VariableInput> given) {
        return with(skep, workspace, settings(workspace, skep, given));
    }

    /** As a saved plan says, which needs no topology. Fails if the plan belongs to another workspace. */
    public static BackendConfig of(SkepCommand skep, Plan plan, List<VariableInput> given) {
        Workspace workspace = skep.workspace();
        StateSettings settings = early(skep, workspace).of(skep.directory(), plan.sources(), plan.variables(), given);
        PlanWorkspace.check(plan, settings, skep.typed());
        return with(skep, workspace, settings.name().declared() ? settings : settings.named(plan.topology()));
    }

    /** Returns where a workspace's state is stored, without reading any encryption key. */
    static StateSettings settings(Workspace workspace, SkepCommand skep, List<VariableInput> given) {
        return early(skep, workspace).of(skep.directory(), given);
    }

    /** Returns what a backend needs from the environment. */
    static BackendType.Asked backendEnvironment(SkepCommand skep) {
        Map<String, String> environment = skep.around().environment();
        Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
        return Backends.around(environment, home, skep.around().pace());
    }

    /** The store. */
    public BackendStateStore store() {
        BackendStateStore store =
                skep.around().rooms().get().store(settings, workspace.folder(), sealing, backendEnvironment(skep));
        store.onChange(skep::markChanged);
        return store.sharingKeys(new KeyDirectory(workspace.folder()), sealing, new CheckoutKeys(workspace.folder()));
    }

    /** The same with keys that were made already, unless this one has keys that those are not. */
    public BackendConfig sharing(StateEncryption made) {
        return made.seals() == sealing.seals() ? new BackendConfig(skep, workspace, settings, made) : this;
    }

    /** The same, reading also what is in clear although there is a key. */
    public BackendConfig readingPlain() {
        return new BackendConfig(skep, workspace, settings, sealing.readingPlain());
    }

    /** The same state in the folder of this machine. */
    public BackendConfig onThisMachine() {
        StateSettings local =
                new StateSettings(settings.topology(), settings.workspace(), Optional.empty(), settings.encryption());
        return new BackendConfig(skep, workspace, local, sealing);
    }

    private static BackendConfig with(SkepCommand skep, Workspace workspace, StateSettings settings) {
        EncryptionKeys keys = new EncryptionKeys(skep.directory(), skep.around().environment());
        return new BackendConfig(skep, workspace, settings, keys.sealing(settings.encryption()));
    }

    private static StateSettingsReader early(SkepCommand skep, Workspace workspace) {
        TreeMap<String, String> environment = new TreeMap<>(skep.around().environment());
        environment.put(Workspace.VARIABLE, workspace.name());
        return new StateSettingsReader(skep.around().rooms().get().blocks(), environment);
    }
}

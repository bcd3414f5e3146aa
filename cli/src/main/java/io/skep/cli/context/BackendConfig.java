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
 * The backend and the encryption keys of a topology's state, as configured by its {@code state} block and the
 * environment.
 *
 * @param workspace the workspace that the state belongs to
 * @param sealing the encryption of the state and of saved plans
 */
public record BackendConfig(SkepCommand skep, Workspace workspace, StateSettings settings, StateEncryption sealing) {

    /** Returns the configuration of the current workspace, evaluated with the variables from the command line. */
    public static BackendConfig here(SkepCommand skep, List<VariableInput> given) {
        return in(skep.workspace(), skep, given);
    }

    /** Returns the configuration of the given workspace. */
    public static BackendConfig in(Workspace workspace, SkepCommand skep, List<VariableInput> given) {
        return with(skep, workspace, settings(workspace, skep, given));
    }

    /**
     * Returns the configuration stored in a saved plan, which needs no topology. Fails if the plan belongs to another
     * workspace.
     */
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

    /** Creates the state store for this backend. */
    public BackendStateStore store() {
        BackendStateStore store =
                skep.around().rooms().get().store(settings, workspace.folder(), sealing, backendEnvironment(skep));
        store.onChange(skep::markChanged);
        return store.sharingKeys(new KeyDirectory(workspace.folder()), sealing, new CheckoutKeys(workspace.folder()));
    }

    /**
     * Returns a copy that reuses already derived keys. Returns this configuration if only one of the two has encryption
     * enabled.
     */
    public BackendConfig sharing(StateEncryption made) {
        return made.seals() == sealing.seals() ? new BackendConfig(skep, workspace, settings, made) : this;
    }

    /** Returns a copy that also reads unencrypted data when a key is configured. */
    public BackendConfig readingPlain() {
        return new BackendConfig(skep, workspace, settings, sealing.readingPlain());
    }

    /** Returns a copy that uses the local backend. */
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

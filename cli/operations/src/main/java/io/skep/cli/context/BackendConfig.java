package io.skep.cli.context;

import io.skep.drivers.registry.BundledServices;
import io.skep.plans.backends.Backends;
import io.skep.plans.backends.remote.BackendType;
import io.skep.plans.core.config.StateSettings;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.config.load.StateSettingsReader;
import io.skep.plans.core.encryption.StateEncryption;
import io.skep.plans.core.keys.KeyDirectory;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.RunOrigin;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.store.EncryptionKeys;
import io.skep.plans.core.store.ProcessIdentity;
import io.skep.plans.core.workspace.PlanWorkspace;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.provider.object.ProviderObject;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.plans.warning.TopologyWarnings;
import io.skep.provision.tls.topology.TopologyKeyUsage;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The backend and the encryption keys of a topology's state, as configured by its {@code state} block and the
 * environment.
 *
 * @param workspace the workspace that the state belongs to
 * @param encryption the encryption of the state and of saved plans
 */
public record BackendConfig(SkepCommand skep, Workspace workspace, StateSettings settings, StateEncryption encryption) {

    /** Returns the configuration of the current workspace, evaluated with the variables from the command line. It must exist. */
    public static BackendConfig current(SkepCommand skep, List<VariableInput> inputs) {
        skep.requireWorkspace(inputs);
        return forWorkspace(skep.workspace(), skep, inputs);
    }

    /** Returns the configuration of the given workspace. */
    public static BackendConfig forWorkspace(Workspace workspace, SkepCommand skep, List<VariableInput> inputs) {
        return create(skep, workspace, settings(workspace, skep, inputs));
    }

    /**
     * Returns the configuration stored in a saved plan, which needs no topology. Fails if the plan belongs to another
     * workspace.
     */
    public static BackendConfig forPlan(SkepCommand skep, Plan plan, List<VariableInput> inputs) {
        Workspace workspace = skep.workspace();
        StateSettings settings =
                settingsReader(skep, workspace).read(skep.directory(), plan.sources(), plan.variables(), inputs);
        PlanWorkspace.check(plan, settings, skep.invocationInDirectory());
        skep.confirmWorkspace();
        return create(skep, workspace, settings.name().declared() ? settings : settings.withName(plan.topology()));
    }

    /** Returns where a workspace's state is stored, without reading any encryption key. */
    static StateSettings settings(Workspace workspace, SkepCommand skep, List<VariableInput> inputs) {
        return settingsReader(skep, workspace).read(skep.directory(), inputs);
    }

    /** Returns the settings that a backend takes from the process: environment variables, installation and clock. */
    static BackendType.BackendContext backendEnvironment(SkepCommand skep) {
        return Backends.baseContext(
                skep.context().environment(),
                BundledServices.INSTALLED,
                skep.context().clock(),
                skep::reportProgress);
    }

    /** Creates the state store for this backend. */
    public BackendStateStore store() {
        skep.setStateEncrypted(encryption.isEnabled());
        BackendStateStore store = skep.context()
                .components()
                .get()
                .createStateStore(settings, workspace.directory(), encryption, backendEnvironment(skep));
        store.onChange(skep::markChanged);
        store.onLoad(state -> new TopologySecrets(skep.context())
                .learnInClear(state.resources().values().stream()
                        .collect(Collectors.toMap(ResourceState::address, ResourceState::spec))));
        store.attributeTo(() -> RunOrigin.of(
                skep.commandName(),
                ProcessIdentity.current().machineName(),
                SkepVersion.NUMBER,
                skep.context().environment()));
        return store.withSharedKeys(
                new KeyDirectory(workspace.directory()), encryption, new TopologyKeyUsage(workspace.directory()));
    }

    /**
     * Returns a copy that uses the given encryption, to avoid deriving its keys again. Returns this configuration
     * unchanged if encryption is enabled in one but not in the other.
     */
    public BackendConfig reusingKeys(StateEncryption existing) {
        return existing.isEnabled() == encryption.isEnabled()
                ? new BackendConfig(skep, workspace, settings, existing)
                : this;
    }

    /** Returns a copy that also reads unencrypted data when a key is configured. */
    public BackendConfig allowingPlaintext() {
        return new BackendConfig(skep, workspace, settings, encryption.allowingPlaintext());
    }

    /** Returns a copy that uses the local backend. */
    public BackendConfig withLocalBackend() {
        StateSettings local =
                new StateSettings(settings.topology(), settings.workspace(), Optional.empty(), settings.encryption());
        return new BackendConfig(skep, workspace, local, encryption);
    }

    private static BackendConfig create(SkepCommand skep, Workspace workspace, StateSettings settings) {
        EncryptionKeys keys =
                new EncryptionKeys(skep.directory(), skep.context().environment());
        return new BackendConfig(skep, workspace, settings, keys.resolve(settings.encryption()));
    }

    private static StateSettingsReader settingsReader(SkepCommand skep, Workspace workspace) {
        TreeMap<String, String> environment = new TreeMap<>(skep.context().environment());
        environment.put(Workspace.VARIABLE, workspace.name());
        return new StateSettingsReader(skep.context().components().get().blocks(), environment);
    }

    /** Leaves out the warnings about values that the state holds in clear, if it is encrypted. */
    public List<Diagnostic> relevant(List<Diagnostic> warnings) {
        return warnings.stream()
                .filter(warning ->
                        !encryption.isEnabled() || !TopologyWarnings.SENSITIVE_VALUE_IN_CLEAR.matches(warning))
                .toList();
    }

    /** Refuses a state that holds a provider's secrets, unless this backend encrypts it. */
    public void requireCanStore(State state) {
        List<Address> holders = state.resources().values().stream()
                .filter(resource -> StoredSecret.isIn(resource.spec())
                        || StoredSecret.isIn(ProviderObject.attributes(resource.outputs())))
                .map(ResourceState::address)
                .toList();
        if (!encryption.isEnabled() && !holders.isEmpty()) {
            throw new UserError(
                    "The state must stay encrypted, because it holds the sensitive values of "
                            + Wording.list(holders, 5) + " in full. Nothing was changed.",
                    NextStep.manual("Configure a key, or destroy these resources first."));
        }
    }
}

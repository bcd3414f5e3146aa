package io.skep.cli.context;

import static io.skep.plans.remote.Command.quoteAll;

import io.skep.cli.warning.ConsentGate;
import io.skep.cli.warning.WarningLine;
import io.skep.drivers.registry.BundledServices;
import io.skep.plans.core.apply.TopologyValueResolver;
import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.config.VariableInput;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.state.State;
import io.skep.plans.core.store.BackendStateStore;
import io.skep.plans.core.workspace.Workspace;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.CachedProviders;
import io.skep.plans.provider.InstalledProviders;
import io.skep.plans.provider.ProviderBlocks;
import io.skep.plans.provider.protocol.ProviderLauncher;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.provider.protocol.SchemaCache;
import io.skep.plans.text.Inspection;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value;
import io.skep.swarm.stack.compose.variables.EnvFileSecrets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What all commands share during one run of skep: the working directory, the workspace, the state and the providers.
 */
public abstract class SkepCommand {
    private final CommandContext context;

    @SuppressWarnings("this-escape") // Advice only stores it.
    private final Advice advice = new Advice(this);

    private volatile boolean changed;
    private volatile boolean stateEncrypted;
    private Optional<Providers> providers = Optional.empty();

    /** Whether {@link #shortenProviderTimeout} was called. */
    private boolean impatient;

    /** The names that {@code -workspace} has given. */
    private final SequencedSet<String> namedWorkspaces = new LinkedHashSet<>();

    /** Whether the current workspace is known to be no typing error. */
    private volatile boolean workspaceConfirmed;

    private volatile Optional<Workspace> pinnedWorkspace = Optional.empty();
    private volatile Optional<Consumer<String>> liveDisplay = Optional.empty();

    protected SkepCommand(CommandContext context) {
        this.context = context;
    }

    /** Creates a command that works in the given directory, as with {@code -chdir}. */
    public static SkepCommand inDirectory(Path directory, CommandContext context) {
        return create(directory, "machine", context);
    }

    private static SkepCommand create(Path directory, String name, CommandContext context) {
        SkepCommand skep = new SkepCommand(context) {
            @Override
            protected Path chdir() {
                return directory;
            }

            @Override
            public String commandName() {
                return name;
            }
        };
        skep.confirmWorkspace();
        return skep;
    }

    /** Returns the working directory as the user wrote it, which is empty without {@code -chdir}. */
    protected abstract Path chdir();

    /** Returns the subcommand that is running, without its arguments, such as {@code state rm}. */
    public abstract String commandName();

    /** Returns the absolute path of the directory that contains the topology and its local state. It may not exist. */
    public Path directory() {
        return chdir().toAbsolutePath().normalize();
    }

    /** Returns a command that works in another workspace of the same directory, with its own output. */
    public SkepCommand inWorkspace(String name, CommandContext outputs) {
        SkepCommand skep = create(chdir(), commandName(), outputs);
        skep.nameWorkspace(name);
        return skep;
    }

    /** Returns the next steps of this command's failures. */
    public Advice advice() {
        return advice;
    }

    /** Returns the context that the command runs in. */
    public CommandContext context() {
        return context;
    }

    /** Returns the directory with skep's files for the current workspace: state, keys and ssh_config. */
    public Path dataDirectory() {
        return workspace().directory();
    }

    /** Records a name that {@code -workspace} has given. It takes precedence over the environment and the selection. */
    public void nameWorkspace(String name) {
        namedWorkspaces.add(name);
    }

    /** Returns the names that {@code -workspace} has given. */
    public List<String> namedWorkspaces() {
        return List.copyOf(namedWorkspaces);
    }

    /** Returns the current workspace. Fails if {@code -workspace} names several. */
    public Workspace workspace() {
        if (namedWorkspaces.size() > 1) {
            throw new UserError("This command works in one workspace, but -workspace names "
                    + Wording.list(namedWorkspaces, 5) + ". Run it once for each.");
        }
        return pinnedWorkspace.orElseGet(() -> namedWorkspaces.isEmpty()
                ? Workspace.current(directory(), context.environment())
                : workspaceNamed(namedWorkspaces.getFirst()));
    }

    /** Returns a workspace of this directory, which may not exist. */
    public Workspace workspaceNamed(String name) {
        return Workspace.of(name, directory().resolve(Workspace.SKEP_DIRECTORY));
    }

    /** Fails if the current workspace does not exist, so that a mistyped name is not taken for a new cluster. */
    public void requireWorkspace(List<VariableInput> inputs) {
        if (!workspaceConfirmed) {
            Workspaces.requireExisting(this, workspace(), inputs);
            confirmWorkspace();
        }
    }

    /** Records that the current workspace is meant, even if it has nothing here or in the backend yet. */
    void confirmWorkspace() {
        workspaceConfirmed = true;
    }

    /** Stays in the current workspace, even if the user selects another while this command runs. */
    public void pinWorkspace() {
        pinnedWorkspace = Optional.of(workspace());
    }

    /** Returns the environment with the workspace's name added, so that the topology can read it. */
    public Map<String, String> environment() {
        TreeMap<String, String> environment = new TreeMap<>(context.environment());
        environment.put(Workspace.VARIABLE, workspace().name());
        return environment;
    }

    /**
     * Loads the current workspace's state, printing any warnings to standard error. Returns empty if no state exists
     * yet.
     */
    public Optional<State> state() {
        BackendStateStore store = store();
        Optional<State> state = store.load();
        store.warnings().forEach(warning -> context.err().println(WarningLine.of(warning)));
        return state;
    }

    /** Reads a saved plan in order to display it. */
    public Plan readPlan(Path file) {
        Plan plan = PlanFile.read(
                directory().resolve(file),
                context.components().get().types(),
                backend().encryption());
        hideSecretsOf(plan);
        return ConsentGate.byCatalog(plan);
    }

    /** Keeps the sensitive values that a saved plan holds in clear out of this command's output. */
    public void hideSecretsOf(Plan plan) {
        new TopologySecrets(context)
                .learnInClear(
                        plan.desired().values().stream().collect(Collectors.toMap(Resource::address, Resource::spec)));
    }

    /** Returns the state store of the current workspace. */
    public BackendStateStore store() {
        return backend().store();
    }

    /** Returns the backend and the encryption keys of the current workspace. */
    public BackendConfig backend() {
        return BackendConfig.current(this, List.of());
    }

    /** Returns the topology's providers. Closing them stops their processes. */
    public synchronized Providers providers() {
        if (providers.isEmpty()) {
            providers = Optional.of(context.components().get().providers().orElseGet(this::localProviders));
        }
        return providers.get();
    }

    private Providers localProviders() {
        return Inspection.isActive()
                ? new CachedProviders(
                        directory(),
                        context.environment(),
                        () -> BundledServices.LIBRARIES.load("providers", SchemaCache.class))
                : new InstalledProviders(
                        directory(),
                        providerEnvironment(),
                        () -> BundledServices.LIBRARIES.load("providers", ProviderLauncher.class),
                        context.redactor(),
                        () -> stateEncrypted,
                        this::reportProgress);
    }

    /**
     * Shortens the providers' timeout, so that a provider that hangs does not delay a report for minutes. Must be
     * called before any provider is used. A timeout that the user has set takes precedence.
     */
    public synchronized void shortenProviderTimeout() {
        impatient = true;
    }

    private Map<String, String> providerEnvironment() {
        Map<String, String> environment = new TreeMap<>(context.environment());
        if (impatient) {
            environment.putIfAbsent(InstalledProviders.TIMEOUT_VARIABLE, "30s");
        }
        return environment;
    }

    public ProviderCatalog providerCatalog() {
        return new ProviderBlocks(providers());
    }

    /** Returns a resolver of the topology's unknown and sensitive values. It loads the variables when it needs them. */
    public ValueResolver resolver(Supplier<SortedMap<String, Value>> sensitiveVariables) {
        return new TopologyValueResolver(
                directory(),
                environment(),
                providerCatalog(),
                List.of(new EnvFileSecrets(directory())),
                sensitiveVariables);
    }

    /** Stops the providers that this command has started. */
    public synchronized void stopProviders() {
        providers.ifPresent(Providers::close);
    }

    /**
     * Records whether the state is encrypted. No provider may store a secret until the state is known to be encrypted.
     */
    void setStateEncrypted(boolean encrypted) {
        stateEncrypted = encrypted;
    }

    /** Returns the command prefix that runs skep in the same directory and workspace, such as {@code ./skep -chdir=shop}. */
    public String invocation() {
        return invocationInDirectory() + workspaceFlag();
    }

    /** Returns the command prefix that runs skep in another workspace of the same directory. */
    public String invocationIn(String workspace) {
        return invocationInDirectory() + " -workspace=" + workspace;
    }

    /** Returns the command prefix that runs skep in the same directory, and names no workspace. */
    public String invocationInDirectory() {
        String executable = isStartedAsDockerMachine() ? "skep" : System.getProperty("skep.typed", "skep");
        String program = quoteAll(List.of(executable));
        return chdir().toString().isEmpty() ? program : program + " -chdir=" + quoteAll(List.of(chdir().toString()));
    }

    /**
     * Returns the flag that keeps a suggested command in this run's workspace, after a space. It is empty for the workspace that
     * {@code skep workspace select} has chosen, because the next command is in that one anyway.
     */
    String workspaceFlag() {
        String name = namedWorkspaces.isEmpty()
                ? context.environment().getOrDefault(Workspace.VARIABLE, "")
                : String.join(",", namedWorkspaces);
        return name.isEmpty() ? "" : " -workspace=" + quoteAll(List.of(name));
    }

    /** Returns a path for display: relative to the directory that skep was started in, if the file is inside it. */
    public Path displayPath(Path file) {
        Path startDirectory = Path.of("").toAbsolutePath();
        return file.startsWith(startDirectory) ? startDirectory.relativize(file) : file;
    }

    /** Prints a progress message: through the live display if one is open, and otherwise on standard error. */
    void reportProgress(String line) {
        liveDisplay.ifPresentOrElse(display -> display.accept(line), () -> {
            context.err().println(line);
            context.err().flush();
        });
    }

    /**
     * Sets the live display that progress messages go through. Such a display redraws the terminal, so it would erase a
     * message that was printed directly.
     */
    public void setLiveDisplay(Optional<Consumer<String>> display) {
        liveDisplay = display;
    }

    /** Records that this run has begun to change infrastructure or the state. */
    public void markChanged() {
        changed = true;
    }

    public boolean hasChanged() {
        return changed;
    }

    /** Returns whether skep was started under the name {@code docker-machine}. */
    public static boolean isStartedAsDockerMachine() {
        return Path.of(System.getProperty("skep.typed", "skep")).endsWith("docker-machine");
    }
}

package io.skep.plans.provider;

import io.skep.plans.core.config.ProviderCatalog;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.provider.install.ProviderPackage;
import io.skep.plans.provider.install.ProviderPackages;
import io.skep.plans.provider.install.ProviderSource;
import io.skep.plans.provider.install.VersionConstraint;
import io.skep.plans.provider.protocol.ProviderClient;
import io.skep.plans.provider.protocol.ProviderClient.Reply;
import io.skep.plans.provider.protocol.ProviderLauncher;
import io.skep.plans.provider.protocol.ProviderLauncher.Plugin;
import io.skep.plans.provider.protocol.ProviderLauncher.Program;
import io.skep.plans.provider.protocol.ProviderSchema;
import io.skep.plans.provider.protocol.Providers;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.retry.TimeLimits;
import io.skep.plans.schema.DurationSyntax;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Nothing;
import io.skep.plans.warning.ProviderWarnings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The installed providers of one topology. Each configuration of a provider has one process. */
public final class InstalledProviders implements Providers {
    /** The environment variable that overrides the time limits of all calls to providers. */
    public static final String TIMEOUT_VARIABLE = "SKEP_PROVIDER_TIMEOUT";

    /**
     * How long {@link #connect} repeats a provider's last failure before it starts the provider again. Without this
     * delay, each of a thousand resources would wait for the same failure. It is short enough for a long session to
     * recover.
     */
    private static final Duration RESTART_DELAY = Duration.ofSeconds(30);

    /**
     * Longer than the providers' own timeouts, so that the user gets the provider's explanation. For example, Proxmox
     * waits 15 minutes for a guest agent, and Azure's configuration may take 30.
     */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(35);

    private final Path directory;
    private final Map<String, String> environment;
    private final Supplier<ProviderLauncher> launcher;
    private final Redactor redactor;
    private final BooleanSupplier encrypted;
    private final Consumer<String> progress;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Plugin> plugins = new HashMap<>();
    private final Map<Instance, ProviderClient> clients = new HashMap<>();
    private final Map<Instance, Outage> outages = new HashMap<>();

    private record Instance(String source, Value config) {}

    /** A provider's last failure, and the time until which {@link #connect} throws it again. */
    private record Outage(RemoteException cause, Instant until) {}

    public InstalledProviders(
            Path directory,
            Map<String, String> environment,
            Supplier<ProviderLauncher> launcher,
            Redactor redactor,
            BooleanSupplier encrypted,
            Consumer<String> progress) {
        this.directory = directory;
        this.environment = Map.copyOf(environment);
        this.launcher = launcher;
        this.redactor = redactor;
        this.encrypted = encrypted;
        this.progress = progress;
    }

    /** Returns the version of each installed provider that a state uses, by source address. */
    public static SortedMap<String, String> versionsIn(State state) {
        SortedMap<String, String> versions = new TreeMap<>();
        Address.ofKind(state.resources(), Kinds.PROVIDER).values().stream()
                .map(resource -> ProviderSpec.of(resource.spec()))
                .filter(spec -> !spec.source().equals(ProviderCatalog.BUILT_IN))
                .forEach(spec -> versions.putIfAbsent(spec.source(), spec.version()));
        return versions;
    }

    @Override
    public ProviderSchema schema(String source, String constraint) {
        ProviderSchema schema = select(source, constraint);
        if (!constraint.isEmpty() && !VersionConstraint.parse(constraint).allows(schema.version())) {
            throw new UserError(
                    "Version " + schema.version() + " of the provider " + source + " is in use, and does not match \""
                            + constraint + "\".",
                    NextStep.skep("init", "-upgrade"));
        }
        return schema;
    }

    @Override
    public ProviderSchema schemaOfVersion(String source, String version) {
        return select(source, "= " + version);
    }

    private ProviderSchema select(String source, String constraint) {
        if (source.equals(ProviderCatalog.BUILT_IN)) {
            return BuiltInProvider.INSTANCE;
        }
        lock.lock();
        try {
            Plugin plugin = plugins.get(source);
            if (plugin == null) {
                ProviderPackage found = new ProviderPackages(directory, environment, progress)
                        .find(ProviderSource.parse(source), VersionConstraint.parse(constraint));
                plugin = launcher.get().open(program(found));
                plugins.put(source, plugin);
            }
            return plugin.schema();
        } catch (RemoteException e) {
            throw new UserError(ProviderType.reason(e) + ".", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserError("Starting the provider " + source + " was interrupted.", e);
        } finally {
            lock.unlock();
        }
    }

    private Program program(ProviderPackage found) {
        Map<String, String> variables = new HashMap<>(environment);
        // Hide skep's own variables from the provider. They may hold the state's passphrase and sensitive values.
        variables.keySet().removeIf(name -> name.startsWith("SKEP_"));
        Optional<Duration> timeout = Optional.ofNullable(environment.get(TIMEOUT_VARIABLE))
                .filter(text -> !text.isBlank())
                .map(text -> DurationSyntax.nanoseconds(text.strip())
                        .filter(nanos -> nanos > 0)
                        .map(Duration::ofNanos)
                        .orElseThrow(() -> new UserError(
                                TIMEOUT_VARIABLE + " is \"" + text + "\". Set it to a duration such as 90s or 4h.")));
        return new Program(
                found.source().toString(),
                found.version(),
                found.executable(),
                directory,
                variables,
                CachedProviders.schemaFile(environment, found.hash()),
                timeout.orElse(TimeLimits.scale(READ_TIMEOUT)),
                timeout.orElse(TimeLimits.scale(Duration.ofHours(3))),
                redactor::registerSuspect,
                redactor::redact);
    }

    @Override
    public ProviderClient connect(String source, Value config) throws RemoteException, InterruptedException {
        if (source.equals(ProviderCatalog.BUILT_IN)) {
            return BuiltInProvider.INSTANCE;
        }
        Instance instance = new Instance(source, config);
        lock.lockInterruptibly();
        try {
            Outage outage = outages.get(instance);
            if (outage != null && Instant.now().isBefore(outage.until())) {
                throw outage.cause();
            }
            try {
                return running(instance);
            } catch (RemoteException e) {
                clients.remove(instance);
                outages.put(instance, new Outage(e, Instant.now().plus(RESTART_DELAY)));
                throw e;
            }
        } finally {
            lock.unlock();
        }
    }

    private ProviderClient running(Instance instance) throws RemoteException, InterruptedException {
        ProviderClient client = clients.get(instance);
        if (client != null) {
            if (!client.isResponsive()) {
                throw new RemoteException(
                        "the provider " + instance.source() + " has crashed or stopped responding",
                        /* retryable= */ false);
            }
            return client;
        }
        client = Objects.requireNonNull(plugins.get(instance.source())).start();
        if (!(instance.config() instanceof Nothing)) {
            Reply reply = client.configure(instance.config());
            if (!reply.errors().isEmpty()) {
                throw new RemoteException(
                                "the provider " + instance.source() + " rejects its configuration: "
                                        + String.join("; ", reply.errors()),
                                /* retryable= */ false)
                        .advising(
                                NextStep.manual("Correct the provider block, or the credentials in the environment."));
            }
            reply.warnings()
                    .forEach(warning -> progress.accept("Warning: provider " + instance.source() + ": " + warning + " "
                            + ProviderWarnings.PROVIDER_WARNING.label()));
        }
        clients.put(instance, client);
        return client;
    }

    @Override
    public boolean canStoreSecrets() {
        return encrypted.getAsBoolean();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            plugins.values().forEach(Plugin::stop);
            clients.clear();
            outages.clear();
        } finally {
            lock.unlock();
        }
    }
}

package io.skep.provision.engine.preflight;

import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.NameSuggester;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.ContainerCheck;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.DaemonValidation;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.EngineTls;
import io.skep.provision.engine.daemon.EnvironmentFile;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.daemon.MachineUnit;
import io.skep.provision.engine.daemon.TlsFiles;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.DaemonKeys;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.engine.step.AvailableEngine;
import io.skep.provision.engine.step.ChangeEngineUser;
import io.skep.provision.engine.step.ConfigureDrainedEngine;
import io.skep.provision.engine.step.ConfigureEngine;
import io.skep.provision.engine.step.EngineProblem;
import io.skep.provision.engine.step.InstallEngine;
import io.skep.provision.engine.step.PatchSystem;
import io.skep.provision.engine.step.SettingsChange;
import io.skep.provision.engine.step.UpdateDockerGroup;
import io.skep.provision.facts.HostFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The preflight check of one engine.
 *
 * @param spec the desired state, unresolved
 * @param steps the engine's steps in the plan
 * @param member whether the host is to be in the swarm
 * @param disruptive whether the plan changes or removes a node that exists
 */
record EngineCheck(
        PreflightContext context,
        Address engine,
        Entries spec,
        List<Step> steps,
        boolean member,
        Subject subject,
        boolean disruptive)
        implements Callable<List<EngineProblem>> {

    private static final String OPTIONS = "options";
    private static final String LOG_DRIVER = "log-driver";
    private static final String LOG_OPTS = "log-opts";
    private static final String REMEDY = "Correct the engine block or the host, then run skep apply";

    /** What there is to ask. */
    enum Subject {
        /** The host that the steps will run on. */
        THE_HOST,
        /** A host that is replaced by one with the same settings: it has the same packages, but its files go with it. */
        IDENTICAL_HOST,
        NO_HOST
    }

    static boolean mayRestart(Step step) {
        return step instanceof InstallEngine
                || step instanceof PatchSystem
                || configuration(step).isPresent();
    }

    private static Optional<ConfigureEngine> configuration(Step step) {
        return switch (step) {
            case ConfigureEngine configure -> Optional.of(configure);
            case ConfigureDrainedEngine drained -> Optional.of(drained.configuration());
            default -> Optional.empty();
        };
    }

    static EngineProblem problem(String host, UserError error) {
        String message = String.valueOf(error.getMessage());
        return new EngineProblem(
                true, host, message.startsWith(host + ": ") ? message.substring(host.length() + 2) : message, REMEDY);
    }

    @Override
    public List<EngineProblem> call() throws InterruptedException {
        String name = Values.textOf(context.outputs(engine.as("host")), "name").orElse(engine.label());
        List<EngineProblem> problems = new ArrayList<>();
        try {
            Entries wanted = resolvable(spec);
            if (subject == Subject.THE_HOST) {
                check(EngineHost.of(context, engine), wanted, problems);
            } else {
                problems.addAll(unknownOptions(name, wanted));
            }
            if (subject == Subject.IDENTICAL_HOST && pinned(wanted)) {
                checkOffer(EngineHost.of(context, engine), wanted);
            }
        } catch (UserError certain) {
            problems.add(problem(name, certain));
        } catch (RemoteException failed) {
            problems.add(new EngineProblem(
                    false,
                    name,
                    "the engine change could not be checked: " + failed.getMessage(),
                    "Apply continues without this check"));
        }
        return problems.stream()
                .map(each -> new EngineProblem(each.fatal(), name, context.redact(each.what()), each.remedy()))
                .toList();
    }

    private void check(EngineHost host, Entries wanted, List<EngineProblem> problems)
            throws RemoteException, InterruptedException {
        EngineStatus status = host.status();
        EngineFiles before = host.files();
        Optional<ConfigureEngine> configure =
                steps.stream().flatMap(step -> configuration(step).stream()).findFirst();
        EngineFiles after = configure.isPresent() ? merged(host, before, wanted, configure.get()) : before;
        SettingsChange change = new SettingsChange(host.name(), status, HostSetup.of(host.connection()), before, after);
        boolean installs = has(InstallEngine.class) && InstallEngine.needed(host, status, wanted);
        if (member) {
            change.liveRestore().ifPresent(problems::add);
        }
        if (!status.installed()) {
            problems.addAll(unknownOptions(host.name(), wanted));
            if (installs && disruptive && pinned(wanted) && problems.isEmpty()) {
                checkOffer(host, wanted);
            }
            return;
        }
        boolean restarts = installs || has(PatchSystem.class) || !change.reloads();
        if (!restarts && after.equals(before)) {
            return;
        }
        problems.addAll(change.flagConflicts());
        if (restarts && !installs) {
            change.masked().ifPresent(problems::add);
        }
        if (installs) {
            problems.addAll(validatedForUpgrade(host, before, after, wanted));
        } else {
            DaemonValidation.rejection(host.connection(), after.daemon())
                    .map(why -> rejected(host, why))
                    .ifPresent(problems::add);
        }
        if (has(UpdateDockerGroup.class)) {
            DockerGroup.checkExist(host, DockerGroup.named(wanted));
        }
        if (!has(ChangeEngineUser.class)) {
            ConfigureEngine.checkNothingIsLost(host.name(), status, before, after);
        }
        if (problems.stream().noneMatch(EngineProblem::fatal)) {
            if (installs) {
                InstallEngine.stage(host, status, wanted);
            } else if (status.works() && before.dropIn().equals(after.dropIn())) {
                logging(host, before.daemon(), after.daemon()).ifPresent(problems::add);
            }
        }
    }

    /** The files after the change. Certificates are left out, because issuing one needs an authority that the plan may still have to create. */
    private static EngineFiles merged(EngineHost host, EngineFiles before, Entries wanted, ConfigureEngine step)
            throws RemoteException, InterruptedException {
        Optional<EngineTls> tls = EngineTls.of(wanted, host.connection());
        if (tls.isPresent()) {
            tls.get().check(host.name(), host.facts(), host.status().installed());
        }
        boolean ours = tls.isPresent() || step.dropped().get(EngineSpec.TLS) instanceof Entries;
        TlsFiles found = before.tls();
        return new EngineFiles(
                DaemonSettings.merged(
                        ours ? MachineUnit.storageKept(found.machine(), before.daemon()) : before.daemon(),
                        wanted,
                        step.dropped()),
                EnvironmentFile.of(host.connection()).text(wanted),
                ours ? new TlsFiles(found.socket(), "", found.authorities(), found.certificate(), found.key()) : found);
    }

    /** The installed dockerd cannot judge a key or value that only the next version knows. It can tell that a key outside the list is not its own. */
    private static List<EngineProblem> validatedForUpgrade(
            EngineHost host, EngineFiles before, EngineFiles after, Entries wanted)
            throws RemoteException, InterruptedException {
        Optional<String> rejection = DaemonValidation.rejection(host.connection(), after.daemon());
        if (rejection.isEmpty()) {
            return List.of();
        }
        List<EngineProblem> unknown = unknownOptions(host.name(), wanted);
        if (!unknown.isEmpty()) {
            return unknown;
        }
        // The new version starts with the present file first, and a value of the wrong type is wrong in every version.
        boolean certain = rejection.get().contains("cannot unmarshal")
                || (before.daemon().equals(after.daemon())
                        && !DaemonKeys.KNOWN.containsAll(after.daemon().propertyNames()));
        return List.of(
                certain
                        ? rejected(host, rejection.get())
                        : new EngineProblem(
                                false,
                                host.name(),
                                "the installed Docker Engine rejects the new daemon.json: " + rejection.get(),
                                "The upgrade fails unless the new version accepts it"));
    }

    private static EngineProblem rejected(EngineHost host, String why) {
        return new EngineProblem(
                true,
                host.name(),
                "Docker Engine rejects the daemon.json that this plan would leave: " + why,
                "Correct the engine block or " + EngineFiles.DAEMON + " on the host, then run skep apply");
    }

    /** A near miss of a known key is a typo. Any other key may belong to a version that is newer than the list. */
    private static List<EngineProblem> unknownOptions(String host, Entries wanted) {
        return Values.entriesOf(wanted, OPTIONS).entries().keySet().stream()
                .filter(key -> !DaemonKeys.KNOWN.contains(key))
                .map(key -> {
                    Optional<String> meant = NameSuggester.closest(key, new TreeSet<>(DaemonKeys.KNOWN));
                    return new EngineProblem(
                            meant.isPresent(),
                            host,
                            "options has \"" + key + "\", which is not a known key of daemon.json",
                            meant.map(known -> "Change it to \"" + known + "\"")
                                    .orElse("The engine will not start unless its version has this key"));
                })
                .toList();
    }

    /** dockerd checks log options only when it starts a container, so one is started with them. Credentials must stay out of its arguments. */
    private Optional<EngineProblem> logging(EngineHost host, ObjectNode before, ObjectNode after)
            throws RemoteException, InterruptedException {
        Set<String> changed = DaemonSettings.changed(before, after);
        if (!changed.contains(LOG_DRIVER) && !changed.contains(LOG_OPTS)) {
            return Optional.empty();
        }
        List<String> offline = List.of("--network=none");
        List<String> options = new ArrayList<>(offline);
        if (before.has(LOG_DRIVER) || after.has(LOG_DRIVER)) {
            options.add("--log-driver=" + after.path(LOG_DRIVER).asString("json-file"));
        }
        after.path(LOG_OPTS)
                .properties()
                .forEach(each -> options.add(
                        "--log-opt=" + each.getKey() + "=" + each.getValue().asString("")));
        if (options.stream()
                .anyMatch(each -> DaemonKeys.mayHoldCredential(each)
                        || !context.redact(each).equals(each))) {
            return Optional.empty();
        }
        Optional<String> failure = ContainerCheck.failure(host, options);
        // If no container starts with the present settings either, the new ones may not be the cause.
        return failure.isEmpty() || ContainerCheck.failure(host, offline).isPresent()
                ? Optional.empty()
                : Optional.of(new EngineProblem(
                        true,
                        host.name(),
                        "no container starts with the new log settings: " + failure.get(),
                        "Correct log_driver or log_opts, then run skep apply"));
    }

    private static boolean pinned(Entries wanted) {
        return Values.textOf(wanted, EngineSpec.VERSION).isPresent();
    }

    private static void checkOffer(EngineHost host, Entries wanted) throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        Optional<EngineInstaller> installer = EngineSources.find(facts, wanted).filter(EngineInstaller::renewable);
        Optional<String> version = Values.textOf(wanted, EngineSpec.VERSION);
        // The version may come with the host's image.
        if (installer.isPresent()
                && !EngineVersion.fits(version.orElse(""), host.status().binary())
                && !AvailableEngine.of(host, installer.get(), facts, version, false).whole()) {
            AvailableEngine.of(host, installer.get(), facts, version, true).check(host.name());
        }
    }

    private boolean has(Class<? extends Step> kind) {
        return steps.stream().anyMatch(kind::isInstance);
    }

    /** The spec in clear, without the attributes and options that are known only after apply. */
    private Entries resolvable(Entries desired) {
        Entries known = context.known(desired);
        return context.resolve(withoutUnknown(
                known.get(OPTIONS) instanceof Entries options ? known.with(OPTIONS, withoutUnknown(options)) : known));
    }

    private Entries withoutUnknown(Entries entries) {
        TreeMap<String, Value> kept = new TreeMap<>(entries.entries());
        kept.values().removeIf(this::unknown);
        return new Entries(kept);
    }

    /** A saved plan masks secrets, so only resolving a value tells whether it can be computed yet. */
    private boolean unknown(Value value) {
        try {
            context.resolve(Entries.NONE.with("value", value));
            return false;
        } catch (UserError later) {
            return true;
        }
    }
}

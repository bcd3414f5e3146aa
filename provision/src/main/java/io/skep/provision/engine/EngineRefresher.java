package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.RefreshTarget;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Observed;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.bundle.LocalFile;
import io.skep.provision.engine.daemon.DaemonSettings;
import io.skep.provision.engine.daemon.DockerGroup;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.EngineStatusReader;
import io.skep.provision.engine.daemon.EngineTls;
import io.skep.provision.engine.daemon.PresentImages;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.daemon.ServiceDropIn;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.engine.step.SystemPatches;
import io.skep.provision.facts.HostFacts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refreshes one engine from the files on its host and from the running daemon. Only the settings that appear in the
 * configuration or in the state are observed.
 */
record EngineRefresher(ReadContext window, RefreshTarget target) {

    Observed look() throws InterruptedException {
        Address address = target.address().as("host");
        return switch (window.seen(address)) {
            case Observed.Absent _ -> new Observed.Absent();
            case Observed.Unreachable(String why) -> new Observed.Unreachable(why);
            case Observed.Foreign(String why) -> new Observed.Unreachable(address + " is not managed by this topology: " + why);
            case Observed.Present _ -> {
                String name = Values.textOf(window.outputs(address), "name").orElse(address.label());
                try {
                    yield look(window.look(address), name);
                } catch (RemoteException | UserError failed) {
                    yield new Observed.Unreachable(why(name, failed));
                }
            }
        };
    }

    private Observed look(ReadOnlyConnection host, String name) throws RemoteException, InterruptedException {
        EngineStatus status = EngineStatusReader.of(host);
        if (!status.installed()) {
            return new Observed.Absent();
        }
        EngineFiles files = EngineFiles.of(host, name);
        Entries values = withTls(settings(files), host, files)
                .with(EngineSpec.RUNNING, Values.bool(status.works()))
                .with(
                        EngineSpec.RESTART_DUE,
                        target.recorded().isEmpty() && status.outdated() ? EngineSpec.TRUE : Value.NOTHING)
                .with(EngineSpec.VERSION, version(status))
                .with(EngineSource.ATTRIBUTE, source(host))
                .with(EngineSpec.PATCH_LEVEL, patchLevel(host))
                // A destroy uses the value in the state, so a different configured value must show as a change.
                .with(
                        EngineSpec.ON_DESTROY,
                        target.recorded().orElse(Entries.NONE).get(EngineSpec.ON_DESTROY))
                // These control how the engine is changed and cannot be observed on the host.
                .with(EngineSpec.ON_FAILURE, asked(EngineSpec.ON_FAILURE))
                .with(EngineSpec.REBOOT, asked(EngineSpec.REBOOT))
                .with(EngineSource.REPOSITORY, asked(EngineSource.REPOSITORY))
                .with(EngineSource.SCRIPT.word(), asked(EngineSource.SCRIPT.word()))
                .with(EngineSource.ARCHIVE.word(), packed(EngineSource.ARCHIVE, host))
                .with(EngineSource.BUNDLE.word(), packed(EngineSource.BUNDLE, host))
                .with(EngineSpec.PRELOAD, preload(host, status))
                .with(
                        EngineSpec.ROOTLESS,
                        Rootless.user(host).<Value>map(Values::text).orElse(Value.NOTHING))
                .with(EngineSpec.USERS, DockerGroup.seen(host, target));
        return new Observed.Present(
                status.answers().map(running -> used(values, running)).orElse(values),
                EngineOutputs.seen(
                        EngineOutputs.settled(outputs(status, files, host), target.outputs()),
                        target.outputs(),
                        status));
    }

    private Entries outputs(EngineStatus status, EngineFiles files, ReadOnlyConnection host)
            throws RemoteException, InterruptedException {
        Entries outputs = EngineOutputs.of(status, HostFacts.of(host));
        return mine().get(EngineSpec.TLS) instanceof Entries
                ? EngineOutputs.certified(outputs, files.tls().certificate())
                : outputs;
    }

    /**
     * Adds the observed {@code tls} block, unless skep does not manage TLS for this engine or the host has no TLS
     * files.
     */
    private Entries withTls(Entries values, ReadOnlyConnection host, EngineFiles files)
            throws RemoteException, InterruptedException {
        Optional<EngineTls> tls = EngineTls.of(mine(), host);
        boolean there =
                !files.tls().socket().isEmpty() || !files.tls().certificate().isEmpty();
        return tls.isEmpty() || !there
                ? values
                : values.with(
                        EngineSpec.TLS,
                        tls.get()
                                .seen(window, target, files.tls(), DaemonSettings.asksForCertificates(files.daemon())));
    }

    /** Returns the values that the host's files hold for the managed attributes. */
    private Entries settings(EngineFiles files) {
        Entries mine = mine();
        return DaemonSettings.seen(files.daemon(), mine)
                .overlaidWith(ServiceDropIn.seen(
                        files.dropIn(),
                        Values.entriesOf(mine, "environment").entries().keySet()));
    }

    /**
     * Overrides the storage settings with the values that the running engine reports, which may differ from its file.
     */
    private Entries used(Entries values, EngineStatus.Running running) {
        Set<String> names = mine().entries().keySet();
        Entries used = values;
        if (names.contains("storage_driver")) {
            used = used.with("storage_driver", Values.text(running.driver()));
        }
        return names.contains("data_root") ? used.with("data_root", Values.text(running.root())) : used;
    }

    /** Returns the union of the spec in the state and the configured spec. */
    private Entries mine() {
        return EngineSpec.united(
                target.recorded().orElse(Entries.NONE), target.wanted().orElse(Entries.NONE));
    }

    /**
     * Returns the configured or stored version constraint if the engine satisfies it, and otherwise the engine's full
     * version. The value is absent if any version is acceptable.
     */
    private Value version(EngineStatus status) {
        String version = status.answers().map(EngineStatus.Running::version).orElse(status.binary());
        Optional<String> wanted = asked().flatMap(spec -> Values.textOf(spec, EngineSpec.VERSION));
        Optional<String> recorded = target.recorded().flatMap(spec -> Values.textOf(spec, EngineSpec.VERSION));
        Optional<String> fitting = Stream.of(wanted, recorded)
                .flatMap(Optional::stream)
                .filter(text -> EngineVersion.fits(text, version))
                .findFirst();
        return wanted.<Value>map(_ -> Values.text(fitting.orElse(version))).orElse(Value.NOTHING);
    }

    /**
     * Returns the archives whose images are all present. An archive whose file no longer exists counts as loaded if the
     * state lists it.
     */
    private Value preload(ReadOnlyConnection host, EngineStatus status) throws RemoteException, InterruptedException {
        List<String> asked =
                asked().map(spec -> Values.textsOf(spec, EngineSpec.PRELOAD)).orElse(List.of());
        List<String> recorded = target.recorded()
                .map(spec -> Values.textsOf(spec, EngineSpec.PRELOAD))
                .orElse(List.of());
        if (asked.isEmpty()) {
            return Value.NOTHING;
        }
        if (status.answers().isEmpty()) {
            return Values.texts(recorded);
        }
        PresentImages images = PresentImages.of(host, status);
        List<String> present = new ArrayList<>();
        for (String archive : asked) {
            if (LocalFile.exists(window.folder(), archive) ? loaded(images, archive) : recorded.contains(archive)) {
                present.add(archive);
            }
        }
        return Values.texts(present);
    }

    /**
     * Returns the source that the engine was installed from. It is read only if the spec names a source, in which case
     * any other source is a difference.
     */
    private Value source(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Optional<EngineSource> wanted = asked().flatMap(EngineSource::of);
        if (wanted.isEmpty() || wanted.get() == EngineSource.NONE) {
            return asked(EngineSource.ATTRIBUTE);
        }
        return Values.text(EngineSources.origin(host, HostFacts.of(host), asked().orElse(Entries.NONE))
                .map(EngineSource::word)
                .orElse("elsewhere"));
    }

    /**
     * Returns the configured {@code archive} or {@code bundle} block. If that block should supply the engine but a
     * different engine is installed, the checksum is replaced so that the plan shows a difference.
     */
    private Value packed(EngineSource source, ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Value asked = asked(source.word());
        boolean installs =
                asked().flatMap(EngineSource::of).filter(source::equals).isPresent();
        if (!(asked instanceof Entries packed) || !installs) {
            return asked;
        }
        Optional<EngineInstaller> installer = EngineSources.find(HostFacts.of(host), asked().orElse(Entries.NONE));
        return installer.isPresent() && host.look(installer.get().current()).ok()
                ? packed
                : packed.with(EngineSource.SHA256, Values.text("another"));
    }

    private Value patchLevel(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return asked(EngineSpec.PATCH_LEVEL) instanceof Value.Nothing
                ? Value.NOTHING
                : Values.text(SystemPatches.level(host));
    }

    private Value asked(String name) {
        return asked().map(spec -> spec.get(name)).orElse(Value.NOTHING);
    }

    /** Returns the configured spec, or the spec in the state if the engine is being removed. */
    private Optional<Entries> asked() {
        return target.wanted().or(target::recorded);
    }

    /**
     * Returns whether all images of the archive are present. An invalid archive counts as not loaded, so that the step
     * that loads it reports the error.
     */
    private boolean loaded(PresentImages images, String archive) {
        try (LocalFile file = LocalFile.open(window.folder(), archive)) {
            return images.all(file.images());
        } catch (IOException broken) {
            return false;
        }
    }

    private static String why(String name, Exception failed) {
        String message = String.valueOf(failed.getMessage());
        return message.contains(name) ? message : name + ": " + message;
    }
}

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

/** One look at an engine: what the host's files and the running engine say of that which is or was asked for. */
record EngineRefresher(ReadContext window, RefreshTarget target) {

    Observed look() throws InterruptedException {
        Address address = target.address().as("host");
        return switch (window.seen(address)) {
            case Observed.Absent _ -> new Observed.Absent();
            case Observed.Unreachable(String why) -> new Observed.Unreachable(why);
            case Observed.Foreign(String why) -> new Observed.Unreachable(address + " is not ours: " + why);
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
                // A destroy goes by what is recorded, so another value is a change.
                .with(
                        EngineSpec.ON_DESTROY,
                        target.recorded().orElse(Entries.NONE).get(EngineSpec.ON_DESTROY))
                // These are about how the engine is changed, not about the engine.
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

    /** What is seen of its certificate; nothing where none is asked for and there is none of ours. */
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

    /** What the files say of that which is or was asked for. */
    private Entries settings(EngineFiles files) {
        Entries mine = mine();
        return DaemonSettings.seen(files.daemon(), mine)
                .overlaidWith(ServiceDropIn.seen(
                        files.dropIn(),
                        Values.entriesOf(mine, "environment").entries().keySet()));
    }

    /** The running engine is right about what it uses, whatever its file says. */
    private Entries used(Entries values, EngineStatus.Running running) {
        Set<String> names = mine().entries().keySet();
        Entries used = values;
        if (names.contains("storage_driver")) {
            used = used.with("storage_driver", Values.text(running.driver()));
        }
        return names.contains("data_root") ? used.with("data_root", Values.text(running.root())) : used;
    }

    /** All that is or was asked for. */
    private Entries mine() {
        return EngineSpec.united(
                target.recorded().orElse(Entries.NONE), target.wanted().orElse(Entries.NONE));
    }

    /** As it is or was asked for where that fits, else the whole of it; nothing where any version will do. */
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

    /** The archives whose images are all there. One whose file is gone by now was loaded if it is recorded. */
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

    /** Where it came from, where that is asked for: then any other source is a difference. */
    private Value source(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        Optional<EngineSource> wanted = asked().flatMap(EngineSource::of);
        if (wanted.isEmpty() || wanted.get() == EngineSource.NONE) {
            return asked(EngineSource.ATTRIBUTE);
        }
        return Values.text(EngineSources.origin(host, HostFacts.of(host), asked().orElse(Entries.NONE))
                .map(EngineSource::word)
                .orElse("elsewhere"));
    }

    /** The archive or bundle that is asked for; where its engine is to be installed and is not the one in use, with another sum. */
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

    /** What is asked for now; for what is to be removed, what was. */
    private Optional<Entries> asked() {
        return target.wanted().or(target::recorded);
    }

    /** A file that is no archive is nothing that could be there; loading it says what is wrong with it. */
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

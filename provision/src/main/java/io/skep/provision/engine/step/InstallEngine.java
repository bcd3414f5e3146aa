package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.EngineTls;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.engine.daemon.LogLimit;
import io.skep.provision.engine.daemon.Rootless;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.UploadedFile;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSource;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.engine.spec.EngineVersion;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * Brings an engine of the wanted version to run on a host. Where there is none yet, its settings are written first, so that it never starts with
 * others. What counts is the version that runs, not the package's. Where the spec asks for it, an engine that does not work in another version is
 * taken back to the one before.
 *
 * @param followedBy the part in a swarm, {@code node.x}, whose acts follow: where the engine is taken back they bring the node back and tell
 *     of it, so that this act does not fail itself; empty where there is none
 * @param former the version that ran before and that it can be taken back to, also once the packages of the other one are in; empty where none did
 */
public record InstallEngine(Address address, Entries spec, String followedBy, String former) implements Step {

    /** An engine that is part of nothing else, and the first one there. */
    public InstallEngine(Address address, Entries spec) {
        this(address, spec, "", "");
    }

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Install Docker Engine "
                + Values.textOf(spec, EngineSpec.VERSION)
                        .map(version -> version + " ")
                        .orElse("") + "on " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        Entries wanted = world.resolve(spec);
        Optional<String> version = Values.textOf(wanted, EngineSpec.VERSION);
        EngineStatus before = host.status();
        boolean there = !needed(host, before, wanted);
        if (!there) {
            HostFacts facts = host.facts();
            EngineInstaller installer = EngineSources.fitting(host.name(), facts, wanted);
            checkOrigin(host, installer, before, wanted);
            if (!before.installed()) {
                if (!Rootless.asked(wanted)) {
                    // A run that did not get this far may have made the host ready for a user's engine.
                    Rootless.leave(host);
                }
                Optional<EngineTls> tls = EngineTls.of(wanted, host.connection());
                tls.ifPresent(asked -> asked.check(host.name(), facts, false));
                EngineFiles found = host.files();
                Entries first =
                        LogLimit.overriddenBy(HostSetup.of(host.connection()).flags(found))
                                ? wanted
                                : LogLimit.first(wanted, found.daemon());
                host.write(host.wanted(found, first, Entries.NONE, before.pending()), found);
            }
            try {
                install(new ImageStore(host, before, wanted), installer, facts, version);
            } catch (UserError failed) {
                takeBack(host, before, failed);
                throw failed;
            } catch (RemoteException failed) {
                if (!failed.retryable()) {
                    takeBack(host, before, failed);
                }
                throw failed;
            }
            HostFacts.changed(host.connection());
        }
        boolean back = !former.isEmpty() && EngineSpec.rollsBack(wanted);
        // An engine that was there and did not run may lack the settings that come next.
        if (!before.installed() || back || (before.works() && (!there || before.outdated()))) {
            // One that an earlier run brought here may have lost its swarm by now: its node tells that it is in one.
            boolean member = PreviousEngine.member(before) || (there && !followedBy.isEmpty());
            PreviousEngine earlier = new PreviousEngine(host, former, member);
            try {
                settle(host, wanted, version, !before.installed());
                earlier.checkMembership();
            } catch (UserError broken) {
                if (!back) {
                    throw broken;
                }
                return earlier.back(wanted, broken, !followedBy.isEmpty());
            }
        }
        return EngineOutputs.settled(host.outputs(wanted), world.outputs(address));
    }

    /** Whether packages have to be installed for the engine to be the desired one. */
    public static boolean needed(EngineHost host, EngineStatus status, Entries wanted)
            throws RemoteException, InterruptedException {
        return !status.installed()
                || status.unfinished()
                || Values.textOf(wanted, EngineSpec.VERSION)
                        .filter(asked -> !EngineVersion.fits(asked, status.binary()))
                        .isPresent()
                || moves(host, wanted);
    }

    /** Does the part of an upgrade that leaves the running engine alone, and fails if the upgrade would. */
    public static void stage(EngineHost host, EngineStatus status, Entries wanted)
            throws RemoteException, InterruptedException {
        HostFacts facts = host.facts();
        EngineInstaller installer = EngineSources.fitting(host.name(), facts, wanted);
        checkOrigin(host, installer, status, wanted);
        Optional<UploadedFile> file = installer.brings();
        if (file.isPresent()) {
            file.get().bring(host);
        }
        Optional<String> version = Values.textOf(wanted, EngineSpec.VERSION);
        ImageStore store = new ImageStore(host, status, wanted);
        if (installer.renewable()) {
            AvailableEngine known = AvailableEngine.of(host, installer, facts, version, false);
            if (known.whole() && known.downloadFailure(host, "download").isEmpty()) {
                store.checkKept(known.next());
                return;
            }
        }
        AvailableEngine fresh = AvailableEngine.of(host, installer, facts, version, true);
        fresh.check(host.name());
        store.checkKept(fresh.next());
        Optional<String> failure = fresh.downloadFailure(host, "download-again");
        if (failure.isPresent()) {
            throw new UserError(host.name() + ": the packages of Docker Engine cannot be downloaded: " + failure.get());
        }
    }

    /** Settings that were written for an engine that did not come are of no use to anybody. Whatever comes of that, the failure is told. */
    private static void takeBack(EngineHost host, EngineStatus before, Exception failure) throws InterruptedException {
        try {
            if (!before.installed() && !host.status().installed()) {
                EngineFiles.checked(host.connection().run(EngineFiles.RESTORE));
            }
        } catch (RemoteException left) {
            failure.addSuppressed(left);
        }
    }

    /** Whether the engine that is there is to come from elsewhere, or to be another one from there. */
    private static boolean moves(EngineHost host, Entries wanted) throws RemoteException, InterruptedException {
        Optional<EngineInstaller> installer =
                EngineSource.of(wanted).isEmpty() ? Optional.empty() : EngineSources.find(host.facts(), wanted);
        return installer.isPresent()
                && !host.connection().look(installer.get().current()).ok();
    }

    /** An engine from elsewhere is replaced only where the spec names another source, and where that takes the place of its packages. */
    private static void checkOrigin(EngineHost host, EngineInstaller installer, EngineStatus before, Entries wanted)
            throws RemoteException, InterruptedException {
        if (!before.installed() || host.connection().look(installer.came()).ok()) {
            return;
        }
        Optional<EngineSource> origin = EngineSources.origin(host.connection(), host.facts(), wanted);
        if (EngineSource.of(wanted).isPresent()
                && origin.filter(installer.replaces()::contains).isPresent()) {
            host.world().say("taking the place of the engine's packages, which are another source's");
            return;
        }
        String there = host.name() + ": Docker Engine " + before.binary() + " is there, but not from "
                + installer.source() + ", so skep cannot ";
        if (EngineSource.of(wanted).isPresent()) {
            throw new UserError(there + "replace it. Write source = \"none\" to keep it, or remove it by hand");
        }
        throw new UserError(there + "make it "
                + Values.textOf(wanted, EngineSpec.VERSION).orElse("another one") + ". Write "
                + origin.map(source -> "source = \"" + source.word() + "\"")
                        .orElse("version = \"" + before.binary() + "\"")
                + ", or change it by hand");
    }

    private static void install(ImageStore store, EngineInstaller installer, HostFacts facts, Optional<String> version)
            throws RemoteException, InterruptedException {
        EngineHost host = store.host();
        Optional<UploadedFile> file = installer.brings();
        if (file.isPresent()) {
            file.get().bring(host);
        }
        if (installer.renewable()) {
            AvailableEngine known = AvailableEngine.of(host, installer, facts, version, false);
            if (known.whole()) {
                store.checkKept(known.next());
                if (detached(host, "install", known.installation()).ok()) {
                    return;
                }
            }
        }
        // The lists may be younger than a day and older than what the archive holds by now.
        AvailableEngine fresh = AvailableEngine.of(host, installer, facts, version, true);
        fresh.check(host.name());
        store.checkKept(fresh.next());
        CommandResult installed = detached(host, "install-anew", fresh.installation());
        if (!installed.ok()) {
            throw new RemoteException(
                    host.name() + ": Docker Engine could not be installed: " + complaints(installed.out()), false);
        }
    }

    /** Checks that it runs, and that it is the one that was installed. */
    private static void settle(EngineHost host, Entries wanted, Optional<String> version, boolean fresh)
            throws RemoteException, InterruptedException {
        EngineStatus status = host.status();
        Entries asked = fresh ? wanted : Entries.NONE;
        Optional<String> wrong =
                status.works() && !status.outdated() ? host.unhealthy(status, asked) : host.restarted(asked);
        if (wrong.isPresent() && EngineSpec.listen(asked).isPresent()) {
            // Its packages may have opened its socket before they heard of where else it is to listen.
            wrong = host.restarted(asked, true);
        }
        if (wrong.isPresent()) {
            throw fresh
                    ? host.undone(wrong.get(), false, false)
                    : new UserError(host.name() + ": Docker Engine does not run: " + wrong.get());
        }
        String running =
                host.status().answers().map(EngineStatus.Running::version).orElse("");
        if (version.filter(wished -> !EngineVersion.fits(wished, running)).isPresent()) {
            throw new UserError(host.name() + ": Docker Engine " + version.get() + " was installed, but " + running
                    + " still runs");
        }
        if (fresh) {
            EngineFiles.checked(host.connection().run(EngineFiles.FORGET));
        }
    }

    static CommandResult detached(EngineHost host, String part, Command command) throws RemoteException, InterruptedException {
        String id = host.world().stepId() + "-" + part;
        return host.connection().runDetached(id, command, line -> {
            if (line.matches("(Unpacking|Setting up|Installing|installing|Get:|Err:|E:|[Ww]aiting|finishing|note).*")) {
                host.world().say(line);
            }
        });
    }

    static String complaints(String printed) {
        List<String> all = printed.lines().distinct().toList();
        // What apt says in the end tells why; what it says on the way only tells of what.
        for (String beginning : List.of("E:", "dpkg: error", "Err:")) {
            List<String> complaints = all.stream()
                    .filter(line -> line.startsWith(beginning))
                    .limit(3)
                    .toList();
            if (!complaints.isEmpty()) {
                return String.join("; ", complaints);
            }
        }
        return String.join("; ", all.subList(Math.max(0, all.size() - 3), all.size()));
    }
}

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
 * Installs the desired engine version on a host and ensures that it runs. On a first installation the settings are
 * written first, so that the engine never starts without them. The step verifies the running version, not the package
 * version. If the spec requests it, a failed version change is rolled back.
 *
 * @param followedBy the address of the swarm node whose steps follow, such as {@code node.x}, or empty if there is
 *     none; after a rollback those steps reactivate the node and report the failure, so this step succeeds
 * @param former the version to roll back to, even if the new packages are already installed, or empty if no engine ran
 *     before
 */
public record InstallEngine(Address address, Entries spec, String followedBy, String former) implements Step {

    /** Creates a step with no swarm node after it and no version to roll back to. */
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
                    // An interrupted run may have prepared the host for a rootless engine.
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
        // An existing engine that was not running may need the settings from the next step before it can start.
        if (!before.installed() || back || (before.works() && (!there || before.outdated()))) {
            // An engine installed by an earlier run may have dropped out of its swarm. Its node shows that it is a
            // member.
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

    /** Returns whether packages must be installed to reach the desired engine. */
    public static boolean needed(EngineHost host, EngineStatus status, Entries wanted)
            throws RemoteException, InterruptedException {
        return !status.installed()
                || status.unfinished()
                || Values.textOf(wanted, EngineSpec.VERSION)
                        .filter(asked -> !EngineVersion.fits(asked, status.binary()))
                        .isPresent()
                || moves(host, wanted);
    }

    /** Performs the part of an upgrade that does not affect the running engine, and fails if the upgrade would fail. */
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
            throw new UserError(host.name() + ": the Docker Engine packages cannot be downloaded: " + failure.get());
        }
    }

    /**
     * Removes the settings that were written for a first installation that failed. An error during this cleanup is
     * added to the original failure as suppressed.
     */
    private static void takeBack(EngineHost host, EngineStatus before, Exception failure) throws InterruptedException {
        try {
            if (!before.installed() && !host.status().installed()) {
                EngineFiles.checked(host.connection().run(EngineFiles.RESTORE));
            }
        } catch (RemoteException left) {
            failure.addSuppressed(left);
        }
    }

    /** Returns whether the spec names a source and the installed engine is not the one that this source provides. */
    private static boolean moves(EngineHost host, Entries wanted) throws RemoteException, InterruptedException {
        Optional<EngineInstaller> installer =
                EngineSource.of(wanted).isEmpty() ? Optional.empty() : EngineSources.find(host.facts(), wanted);
        return installer.isPresent()
                && !host.connection().look(installer.get().current()).ok();
    }

    /**
     * Fails if the existing engine came from a different source, unless the spec names a source whose packages can
     * replace it.
     */
    private static void checkOrigin(EngineHost host, EngineInstaller installer, EngineStatus before, Entries wanted)
            throws RemoteException, InterruptedException {
        if (!before.installed() || host.connection().look(installer.came()).ok()) {
            return;
        }
        Optional<EngineSource> origin = EngineSources.origin(host.connection(), host.facts(), wanted);
        if (EngineSource.of(wanted).isPresent()
                && origin.filter(installer.replaces()::contains).isPresent()) {
            host.world().say("replacing the engine packages that came from another source");
            return;
        }
        String there = host.name() + ": the existing Docker Engine " + before.binary() + " was not installed from " + installer.source() + ", so skep cannot ";
        if (EngineSource.of(wanted).isPresent()) {
            throw new UserError(there + "replace it. Set source = \"none\" to keep it, or remove it manually");
        }
        throw new UserError(there + "change it to " + Values.textOf(wanted, EngineSpec.VERSION).orElse("another version") + ". Set " + origin.map(source -> "source = \"" + source.word() + "\"").orElse("version = \"" + before.binary() + "\"") + ", or change the engine manually");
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
        // The package index can be less than a day old and still be out of date.
        AvailableEngine fresh = AvailableEngine.of(host, installer, facts, version, true);
        fresh.check(host.name());
        store.checkKept(fresh.next());
        CommandResult installed = detached(host, "install-anew", fresh.installation());
        if (!installed.ok()) {
            throw new RemoteException(
                    host.name() + ": Docker Engine could not be installed: " + complaints(installed.out()), false);
        }
    }

    /** Restarts the engine if necessary, and verifies that the installed version is running. */
    private static void settle(EngineHost host, Entries wanted, Optional<String> version, boolean fresh)
            throws RemoteException, InterruptedException {
        EngineStatus status = host.status();
        Entries asked = fresh ? wanted : Entries.NONE;
        Optional<String> wrong =
                status.works() && !status.outdated() ? host.unhealthy(status, asked) : host.restarted(asked);
        if (wrong.isPresent() && EngineSpec.listen(asked).isPresent()) {
            // The packages may have opened the socket before systemd read the TLS listen address.
            wrong = host.restarted(asked, true);
        }
        if (wrong.isPresent()) {
            throw fresh
                    ? host.undone(wrong.get(), false, false)
                    : new UserError(host.name() + ": Docker Engine is not running correctly: " + wrong.get());
        }
        String running =
                host.status().answers().map(EngineStatus.Running::version).orElse("");
        if (version.filter(wished -> !EngineVersion.fits(wished, running)).isPresent()) {
            throw new UserError(host.name() + ": Docker Engine " + version.get() + " was installed, but " + running + " is still running");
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
        // apt's final errors give the cause. Its earlier lines only name what failed.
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

package io.skep.provision.engine.step;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.Backoff;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineOutputs;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.EngineSources;
import io.skep.provision.engine.spec.EngineSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The engine that a host ran before another version was installed. Used to verify the change and to roll it back.
 *
 * @param version the previous version; empty if no engine was working
 * @param member whether the engine was in a swarm
 */
record PreviousEngine(EngineHost host, String version, boolean member) {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Set<String> MEMBER = Set.of("active", "locked");

    /** Returns whether an engine reports that it is in a swarm. */
    static boolean member(EngineStatus status) {
        return status.answers()
                .filter(running -> MEMBER.contains(running.swarm()))
                .isPresent();
    }

    /** Fails if the previous engine was in a swarm and the current one does not rejoin it in time. */
    void checkMembership() throws RemoteException, InterruptedException {
        if (!member) {
            return;
        }
        Backoff backoff = host.world().backoff(LIMIT, PAUSE);
        String state = membership();
        while (!MEMBER.contains(state)) {
            if (!backoff.awaitNext()) {
                throw new UserError(host.name() + ": the new Docker Engine did not rejoin its swarm; its swarm state is " + state + ". " + host.journal());
            }
            state = membership();
        }
    }

    private String membership() throws RemoteException, InterruptedException {
        return host.status().answers().map(EngineStatus.Running::swarm).orElse("silent");
    }

    /**
     * Reinstalls the previous version.
     *
     * @param spec the engine's spec; if the previous version came from a source other than the configured one, that
     *     source is tried too
     * @param broken the failure of the new version
     * @param told whether a later step reports the failure; if so, a successful rollback returns the reason in the
     *     outputs instead of throwing
     */
    Entries back(Entries spec, UserError broken, boolean told) throws RemoteException, InterruptedException {
        host.world().say("rolling back to Docker Engine " + version);
        String wrong = broken.getMessage() + ". The rollback to " + version + " failed: ";
        CommandResult installed = InstallEngine.detached(host, "install-former", installation(spec, wrong));
        if (!installed.ok()) {
            throw new UserError(wrong + InstallEngine.complaints(installed.out()));
        }
        Optional<String> dead = host.restarted(Entries.NONE);
        if (dead.isPresent()) {
            throw new UserError(wrong + dead.get());
        }
        String why = broken.getMessage() + ". skep rolled back to Docker Engine " + version + ", which is running";
        if (!told) {
            throw new UserError(
                    why + ". Fix the cause or set the previous version in the topology, then run `skep apply`");
        }
        return host.outputs().with(EngineOutputs.HELD_BACK, Values.text(why));
    }

    private Command installation(Entries spec, String wrong) throws RemoteException, InterruptedException {
        Entries before = spec.with(EngineSpec.VERSION, Values.text(version));
        List<EngineInstaller> installers = EngineSources.all(host.facts(), before);
        for (EngineInstaller installer : installers) {
            String offer = host.connection().look(installer.offer()).out();
            Optional<String> exact = installer.former(offer).stream()
                    .filter(offered -> installer.fits(version, offered))
                    .findFirst();
            if (exact.isPresent()) {
                return installer.install(exact, offer);
            }
        }
        throw new UserError(
                wrong + "that version is no longer available from " + installers.getFirst().source());
    }
}

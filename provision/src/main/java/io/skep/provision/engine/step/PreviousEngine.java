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
 * The engine a host had before another version was installed.
 *
 * @param version of it; empty where none worked
 * @param member whether it was in a swarm
 */
record PreviousEngine(EngineHost host, String version, boolean member) {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Set<String> MEMBER = Set.of("active", "locked");

    /** Whether an engine says that it is in a swarm. */
    static boolean member(EngineStatus status) {
        return status.answers()
                .filter(running -> MEMBER.contains(running.swarm()))
                .isPresent();
    }

    /** Fails where it was in a swarm and the engine that runs now does not come back there. */
    void checkMembership() throws RemoteException, InterruptedException {
        if (!member) {
            return;
        }
        Backoff backoff = host.world().backoff(LIMIT, PAUSE);
        String state = membership();
        while (!MEMBER.contains(state)) {
            if (!backoff.awaitNext()) {
                throw new UserError(host.name() + ": the new Docker Engine does not come back into its swarm; it is "
                        + state + " there. " + host.journal());
            }
            state = membership();
        }
    }

    private String membership() throws RemoteException, InterruptedException {
        return host.status().answers().map(EngineStatus.Running::swarm).orElse("silent");
    }

    /**
     * Installs it again.
     *
     * @param spec of the engine; where the version came from another source than is asked for now, that one is asked too
     * @param broken what is wrong with the new one
     * @param told whether somebody else tells of it: then the outputs say why, and nothing fails
     */
    Entries back(Entries spec, UserError broken, boolean told) throws RemoteException, InterruptedException {
        host.world().say("going back to Docker Engine " + version);
        String wrong = broken.getMessage() + ". It could not be taken back to " + version + ": ";
        CommandResult installed = InstallEngine.detached(host, "install-former", installation(spec, wrong));
        if (!installed.ok()) {
            throw new UserError(wrong + InstallEngine.complaints(installed.out()));
        }
        Optional<String> dead = host.restarted(Entries.NONE);
        if (dead.isPresent()) {
            throw new UserError(wrong + dead.get());
        }
        String why = broken.getMessage() + ". It was taken back to Docker Engine " + version + ", which runs";
        if (!told) {
            throw new UserError(
                    why + ". Mend the cause, or write the version from before in the topology, and run skep apply");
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
                wrong + "there is no such version in " + installers.getFirst().source() + " any more");
    }
}

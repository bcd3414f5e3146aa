package io.skep.provision.engine.step;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.daemon.EngineService;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.EngineTls;
import io.skep.provision.engine.daemon.HostSetup;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;

/**
 * Brings an engine's settings to what the spec says and has the engine run with them. Settings of others stay. The engine is restarted only when
 * something changed that it does not take over while it runs; where it does not come up, the old settings are put back.
 *
 * @param dropped what an earlier spec had and this one has no more
 * @param renews whether its key and certificate are made anew though they are in order
 */
public record ConfigureEngine(Address address, Entries spec, Entries dropped, boolean renews) implements Step {

    /** One whose key and certificate stay as long as they are in order. */
    public ConfigureEngine(Address address, Entries spec, Entries dropped) {
        this(address, spec, dropped, false);
    }

    @Override
    public Address target() {
        return address.as("host");
    }

    @Override
    public String title() {
        return "Configure Docker Engine on " + address.label();
    }

    @Override
    public Entries run(ApplyContext world) throws RemoteException, InterruptedException {
        EngineHost host = EngineHost.of(world, address);
        Entries wanted = world.resolve(spec);
        EngineStatus status = host.status();
        if (!status.installed()) {
            throw new UserError(host.name() + ": Docker Engine is not installed any more. Run plan and apply again");
        }
        EngineFiles before = host.files();
        Optional<EngineTls> tls = EngineTls.of(wanted, host.connection());
        HostFacts facts = host.facts();
        tls.ifPresent(asked -> asked.check(host.name(), facts, status.installed()));
        // Whatever a change that was broken off left, a key that fits its certificate is among it only by chance.
        EngineFiles after = host.wanted(before, wanted, dropped, renews || status.pending());
        boolean unchanged = after.equals(before) && !status.pending();
        if (unchanged && status.works() && host.wrong(status, wanted).isEmpty()) {
            return host.outputs(wanted);
        }
        checkNothingIsLost(host.name(), status, before, after);
        SettingsChange change = new SettingsChange(host.name(), status, HostSetup.of(host.connection()), before, after);
        refuseCertainFailure(change);
        if (unchanged) {
            Optional<String> wrong = host.restarted(wanted, tls.isPresent());
            if (wrong.isPresent()) {
                throw new UserError(host.name() + ": Docker Engine does not run as it should: " + wrong.get());
            }
            return host.outputs(wanted);
        }
        apply(host, change, wanted);
        return host.outputs(wanted);
    }

    /** The preflight check finds the same, but it can be skipped, and it does not see hosts that the plan creates. */
    private static void refuseCertainFailure(SettingsChange change) {
        Optional<EngineProblem> problem = change.flagConflicts().stream()
                .findFirst()
                .or(() -> change.liveRestore().filter(_ -> PreviousEngine.member(change.status())))
                .or(() -> change.masked().filter(_ -> !change.reloads()));
        if (problem.isPresent()) {
            throw problem.get().error();
        }
    }

    private static void apply(EngineHost host, SettingsChange change, Entries wanted)
            throws RemoteException, InterruptedException {
        EngineStatus status = change.status();
        EngineFiles before = change.before();
        EngineFiles after = change.after();
        host.write(after, before);
        CommandResult valid = host.connection().run(EngineService.VALIDATE);
        if (!valid.ok()) {
            throw refused(host, status, valid.out());
        }
        if (!change.reloads() || !reloaded(host, status)) {
            host.world().say("restarting the engine");
            boolean sockets = status.pending() || after.tls().listensElsewhere(before.tls());
            Optional<String> wrong = host.restarted(wanted, sockets);
            if (wrong.isPresent()) {
                throw host.undone(wrong.get(), true, sockets);
            }
        }
        EngineFiles.checked(host.connection().run(EngineFiles.FORGET));
    }

    /** The plan showed no restart, so a failed reload falls back to one only if the engine has no containers and no swarm to disturb. */
    private static boolean reloaded(EngineHost host, EngineStatus status) throws RemoteException, InterruptedException {
        if (host.connection().run(host.service().reload()).ok()) {
            return true;
        }
        if (status.answers().filter(running -> running.containers() > 0).isEmpty() && !PreviousEngine.member(status)) {
            return false;
        }
        String why = host.journal();
        EngineFiles.checked(host.connection().run(EngineFiles.RESTORE));
        throw new UserError(
                host.name() + ": Docker Engine did not reload its settings: " + why
                        + ". The old file was restored, and the engine was not restarted. Fix the cause or restart the engine, then run skep apply");
    }

    /** The engine would not take the file: nothing was restarted yet, so the old file is all there is to put back. */
    private static UserError refused(EngineHost host, EngineStatus status, String why)
            throws RemoteException, InterruptedException {
        if (status.pending() || !status.works()) {
            return host.undone(why.strip(), true, status.pending());
        }
        EngineFiles.checked(host.connection().run(EngineFiles.RESTORE));
        return new UserError(
                host.name() + ": Docker Engine refuses the new settings: " + why.strip()
                        + ". The old ones were put back and the engine was not touched. Change the engine's settings and run apply again");
    }

    /** An engine that starts with another folder or driver has forgotten its containers and its place in a swarm. */
    public static void checkNothingIsLost(String host, EngineStatus status, EngineFiles before, EngineFiles after) {
        status.answers().ifPresent(running -> {
            boolean moves = differs(after, "data-root", running.root())
                    || differs(after, "storage-driver", running.driver())
                    || (before.daemon().has("data-root") && !after.daemon().has("data-root"));
            boolean member = !running.swarm().equals("inactive");
            if (moves && (member || running.containers() > 0)) {
                throw new UserError(host + ": the engine keeps " + (member ? "its place in a swarm" : "containers")
                        + " in " + running.root() + " (" + running.driver()
                        + "); with another data_root or storage_driver it would start without. "
                        + (member ? "Take the host out of the swarm first" : "Remove its containers first"));
            }
        });
    }

    private static boolean differs(EngineFiles files, String key, String used) {
        String written = files.daemon().path(key).asString("");
        return !written.isEmpty() && !written.equals(used);
    }
}

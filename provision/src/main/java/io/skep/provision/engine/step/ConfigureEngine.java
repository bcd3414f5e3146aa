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
 * Applies the spec's settings to an engine and ensures that it runs with them. Unmanaged settings are preserved. The
 * engine is restarted only for changes that it cannot reload. If it does not come up, the previous settings are
 * restored.
 *
 * @param dropped the settings of the previous spec that this spec no longer has
 * @param renews whether to issue a new key and certificate even if the current ones are valid
 */
public record ConfigureEngine(Address address, Entries spec, Entries dropped, boolean renews) implements Step {

    /** Creates a step that keeps the key and certificate as long as they are valid. */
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
            throw new UserError(host.name() + ": Docker Engine is no longer installed. Run `skep plan` and `skep apply` again");
        }
        EngineFiles before = host.files();
        Optional<EngineTls> tls = EngineTls.of(wanted, host.connection());
        HostFacts facts = host.facts();
        tls.ifPresent(asked -> asked.check(host.name(), facts, status.installed()));
        // After an interrupted change the key on the host may not match the certificate, so both are renewed.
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
                throw new UserError(host.name() + ": Docker Engine is not running as configured: " + wrong.get());
            }
            return host.outputs(wanted);
        }
        apply(host, change, wanted);
        return host.outputs(wanted);
    }

    /**
     * Fails if the change is certain to fail. The preflight check finds the same problems, but it can be skipped, and
     * it cannot check hosts that the plan creates.
     */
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

    /**
     * Reloads the engine and returns false if it must be restarted instead. The plan showed no restart, so a failed
     * reload falls back to one only if the engine has no containers and is not in a swarm.
     */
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
                host.name() + ": Docker Engine did not reload its settings: " + why + ". The previous file was restored, and the engine was not restarted." + " Fix the cause or restart the engine, then run `skep apply`");
    }

    /**
     * Rolls back a file that failed validation and returns the error to throw. Nothing was restarted yet, so a healthy
     * engine only needs its previous files restored.
     */
    private static UserError refused(EngineHost host, EngineStatus status, String why)
            throws RemoteException, InterruptedException {
        if (status.pending() || !status.works()) {
            return host.undone(why.strip(), true, status.pending());
        }
        EngineFiles.checked(host.connection().run(EngineFiles.RESTORE));
        return new UserError(
                host.name() + ": Docker Engine rejected the new settings: " + why.strip() + ". The previous settings were restored, and the engine was not restarted." + " Correct the engine's settings and run `skep apply` again");
    }

    /**
     * Fails if the change would lose containers or the swarm membership, which happens when an engine starts with a
     * different data root or storage driver.
     */
    public static void checkNothingIsLost(String host, EngineStatus status, EngineFiles before, EngineFiles after) {
        status.answers().ifPresent(running -> {
            boolean moves = differs(after, "data-root", running.root())
                    || differs(after, "storage-driver", running.driver())
                    || (before.daemon().has("data-root") && !after.daemon().has("data-root"));
            boolean member = !running.swarm().equals("inactive");
            if (moves && (member || running.containers() > 0)) {
                throw new UserError(host + ": the engine stores " + (member ? "its swarm membership" : "containers") + " in " + running.root() + " (" + running.driver() + "). Changing data_root or storage_driver would lose that data. " + (member ? "Remove the host from the swarm first" : "Remove its containers first"));
            }
        });
    }

    private static boolean differs(EngineFiles files, String key, String used) {
        String written = files.daemon().path(key).asString("");
        return !written.isEmpty() && !written.equals(used);
    }
}

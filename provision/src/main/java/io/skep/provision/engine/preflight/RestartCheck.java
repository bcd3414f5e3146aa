package io.skep.provision.engine.preflight;

import io.skep.plans.core.apply.PreflightContext;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.HostOutputs;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.daemon.EngineSnapshot;
import io.skep.provision.engine.daemon.EngineStatus;
import io.skep.provision.engine.daemon.check.DaemonValidation;
import io.skep.provision.problem.Problem;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that an engine can start again with the files that it has, before a plan restarts it or reboots its host. An engine reads
 * them only when it starts, so they may have been broken long ago. Changes nothing.
 *
 * @param swarmMember whether the host will be in the swarm
 * @param certain false if only the apply finds out whether the host has to reboot
 */
record RestartCheck(PreflightContext context, Address host, boolean swarmMember, boolean certain)
        implements EnginePreflight.HostCheck {

    @Override
    public List<Problem> findProblems() throws InterruptedException {
        String name = HostOutputs.of(context.outputs(host)).nameOr(host);
        return check(name).stream()
                .map(problem -> problem.withSubject(Problem.Subject.ofHost(name, host))
                        .withMessage(context.redact(problem.message())))
                .toList();
    }

    /** A restart may be the cure for a broken host or engine, so only one that would break a working engine is refused. */
    private List<Problem> check(String name) throws InterruptedException {
        try {
            ReadOnlyConnection connection = context.connectReadOnly(host);
            EngineSnapshot snapshot = EngineSnapshot.of(connection, name);
            List<Problem> problems = checkFiles(connection, snapshot);
            return certain && snapshot.status().isOperational()
                    ? problems
                    : problems.stream().map(Problem::downgraded).toList();
        } catch (EngineStatus.MissingCliException e) {
            return List.of(Problem.error(
                    "engine", name, String.valueOf(e.getMessage()), "Install that package, and run the command again"));
        } catch (RemoteException | UserError e) {
            return List.of(Problem.warning(
                    "engine",
                    name,
                    "the engine's settings could not be checked: " + e.getMessage(),
                    "The restart goes on without this check"));
        }
    }

    private List<Problem> checkFiles(ReadOnlyConnection connection, EngineSnapshot snapshot)
            throws RemoteException, InterruptedException {
        EngineFiles files;
        try {
            files = snapshot.files();
        } catch (UserError e) {
            return List.of(unusableFile(
                    snapshot, EngineCheck.toProblem(snapshot.name(), e).description()));
        }
        List<Problem> problems = new ArrayList<>(EnginePreflight.checkSettings(snapshot, files, swarmMember));
        if (snapshot.status().installed() && !files.daemonJson().isEmpty()) {
            DaemonValidation.findRejection(connection, files.daemonJson())
                    .map(reason -> unusableFile(
                            snapshot,
                            "It rejects " + EngineFiles.DAEMON_JSON + ": " + context.redact(reason)
                                    + ". Correct the file on the host"))
                    .ifPresent(problems::add);
        }
        return problems;
    }

    private static Problem unusableFile(EngineSnapshot snapshot, String explanation) {
        return Problem.error("engine", snapshot.name(), "Docker Engine would not start again", explanation);
    }
}

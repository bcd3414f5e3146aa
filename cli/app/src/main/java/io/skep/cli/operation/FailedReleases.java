package io.skep.cli.operation;

import io.skep.cli.session.CommandSession;
import io.skep.cli.terminal.ExitCode;
import io.skep.plans.core.apply.ApplyResult;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.command.CommandOperation;
import io.skep.plans.core.model.Resource;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.failure.PreflightFailure;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.swarm.service.release.ReleaseState;
import io.skep.swarm.service.release.ReleaseState.Member;
import io.skep.swarm.service.release.ReleaseSubject;
import io.skep.swarm.service.release.RollbackOperation;
import io.skep.swarm.service.spec.FailureAction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Takes back the rest of a stack whose release has failed, so that it runs one release. It sets no hold and ends none, so the next
 * apply tries the release again.
 *
 * @param plan the plan of the apply that has failed
 */
record FailedReleases(CommandSession session, Plan plan, ValueResolver resolver) {

    /** What became of a release that the apply has not finished. */
    enum Outcome {
        /** Nothing had to go back, or the topology says that nothing does. */
        UNTOUCHED,
        ROLLED_BACK,
        STUCK
    }

    Outcome takeBack(ReleaseState release, ApplyResult result) throws InterruptedException {
        if (result.interrupted() || !goesBack(release, result)) {
            return Outcome.UNTOUCHED;
        }
        try {
            return rollBack(release.subject());
        } catch (UserError | PreflightFailure | RemoteException e) {
            // A refusal ends by saying that nothing was changed, which is not true of the apply.
            String reason = String.valueOf(e.getMessage()).replaceFirst(" ?Nothing was changed.*", "");
            session.reporter().hint("The rest of " + release.subject() + " was not rolled back. " + reason);
            return Outcome.STUCK;
        }
    }

    /** A job has no failure action of its own, so that of the other services counts. */
    private boolean goesBack(ReleaseState release, ApplyResult result) {
        Set<Address> failed = result.failed().stream()
                .filter(failure -> failure.convergenceOutcome().isPresent())
                .map(ApplyResult.Failure::address)
                .collect(Collectors.toSet());
        List<Member> failing = release.services().stream()
                .filter(service -> failed.contains(service.address()))
                .toList();
        return !failing.isEmpty()
                && failing.stream().allMatch(this::goesBack)
                && release.services().stream().anyMatch(service -> !service.isMigration() && goesBack(service));
    }

    private boolean goesBack(Member service) {
        Resource planned = plan.desired().get(service.address());
        return FailureAction.goesBack(planned == null ? service.spec() : planned.spec());
    }

    private Outcome rollBack(ReleaseSubject subject) throws RemoteException, InterruptedException {
        CommandOperation command = new CommandOperation(session.operationContext(resolver));
        AppliedCluster cluster = command.refresh(session.store().load().orElseThrow());
        ReleaseState release = ReleaseState.allOf(cluster.state()).stream()
                .filter(found -> found.subject().equals(subject))
                .findFirst()
                .orElseThrow();
        RollbackOperation operation = RollbackOperation.of(cluster.view(), release, Optional.empty(), List.of());
        ChosenSteps steps = operation.stepsAfterFailure();
        if (steps.isEmpty()) {
            return Outcome.UNTOUCHED;
        }
        Plan rollback = requireAllowed(command.plan(cluster, steps));
        String target = operation.target().title();
        session.reporter().hint("\nThe release of " + subject + " has failed, so it goes back to " + target + ".");
        Optional<ExitCode> failure = new ApplyWorkflow(session, /* autoApprove= */ true, /* runPreflight= */ false)
                .run(
                        session.planner().finished(rollback),
                        resolver,
                        UnaryOperator.identity(),
                        session.refreshUnderLock().map(_ -> cluster.snapshot()),
                        subject.rollback());
        if (failure.isPresent()) {
            return Outcome.STUCK;
        }
        session.reporter()
                .hint("\nRolled back " + subject + " to " + target
                        + ". Its data stays as it is, and no migration is undone.");
        operation
                .databases()
                .forEach((name, database) ->
                        session.reporter().hint(name + " stays as it is, because " + database.reason() + "."));
        return Outcome.ROLLED_BACK;
    }

    /** The apply's consent covers the rollback. Any other hazard that refuses a run refuses this one. */
    private Plan requireAllowed(CommandOperation.Result result) {
        List<Diagnostic> obstacles = result.plan().isEmpty()
                ? result.diagnostics().stream().filter(Diagnostic::isError).toList()
                : session.options().gate().obstacles(result.diagnostics(), plan).stream()
                        .filter(Diagnostic::refuses)
                        .toList();
        if (!obstacles.isEmpty()) {
            throw new UserError(obstacles.getFirst().detail());
        }
        return result.plan().orElseThrow();
    }
}

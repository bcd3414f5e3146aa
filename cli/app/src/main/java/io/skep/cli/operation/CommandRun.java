package io.skep.cli.operation;

import io.skep.cli.context.LoadedTopology;
import io.skep.cli.report.ConfirmationPrompt;
import io.skep.cli.session.CommandSession;
import io.skep.cli.session.SessionOptions;
import io.skep.cli.terminal.ExitCode;
import io.skep.cli.terminal.NextStepFormat;
import io.skep.cli.view.plan.json.PlanJson;
import io.skep.drivers.host.orphan.OrphanStateStore;
import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.command.AppliedCluster;
import io.skep.plans.core.command.ChosenSteps;
import io.skep.plans.core.command.CommandOperation;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.eval.expression.Policy;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.secret.ValueResolver;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.graph.PlannedStep;
import io.skep.plans.core.refresh.HostAccess;
import io.skep.plans.core.refresh.Refresher.RefreshSnapshot;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.state.State;
import io.skep.plans.effect.Exemption;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.StateLockedException;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Risk;
import io.skep.plans.hcl.diagnostic.Sources;
import io.skep.plans.hook.RunHook;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.retry.RetryPolicy;
import io.skep.swarm.manager.Autolock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One run of a command that changes the cluster without applying the topology, such as {@code drain}. The command chooses its steps
 * from a {@link #refresh}, and {@link #execute} does the rest as for an apply.
 */
public final class CommandRun {
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final CommandSession session;
    private final Topology topology;
    private final LoadedTopology loaded;
    private final Locking locking;
    private final Instant startTime;

    /** When a run holds the state's lock. */
    private enum Locking {
        THROUGHOUT,
        /** Only after its question, so the steps need a second refresh. */
        FOR_STEPS,
        /** Never, so it writes nothing to the state. */
        NONE
    }

    /** What a command does with its run. */
    @FunctionalInterface
    public interface Body {
        ExitCode run(CommandRun run) throws InterruptedException;
    }

    private CommandRun(CommandSession session, Topology topology, LoadedTopology loaded, Locking locking) {
        this.session = session;
        this.topology = topology;
        this.loaded = loaded;
        this.locking = locking;
        this.startTime = session.skep().context().clock().now();
    }

    /**
     * Runs a command in a new session and returns the exit code. Fails if the topology has errors or the state is empty.
     *
     * @param mayAsk whether the command may wait for the user. If not, one lock and one refresh serve its plan and its steps.
     */
    public static int run(SessionOptions options, boolean mayAsk, Body body) throws Exception {
        Locking locking = mayAsk && options.output().canPrompt() ? Locking.FOR_STEPS : Locking.THROUGHOUT;
        return options.run(session -> run(session, locking, body));
    }

    /**
     * Runs a command that asks nothing and stores nothing, even while another run holds the state's lock. That run may be waiting for
     * this command, or may have been killed.
     */
    public static int runDespiteLock(SessionOptions options, Body body) throws Exception {
        return options.run(session -> {
            try {
                return run(session, Locking.THROUGHOUT, body);
            } catch (StateLockedException _) {
                session.reporter().hint("Another run holds the state's lock, so this one will not be in the history.");
                return run(session, Locking.NONE, body);
            }
        });
    }

    private static ExitCode run(CommandSession session, Locking locking, Body body) throws InterruptedException {
        return session.withoutNeedingVariables((topology, loaded) -> {
            session.announceWorkspace();
            CommandRun run = new CommandRun(session, topology, loaded, locking);
            if (session.stateWithResources().isEmpty()) {
                run.print("The state has no hosts and no swarm.");
                run.advise(NextStep.skep("apply"));
                return ExitCode.FAILED;
            }
            return locking == Locking.THROUGHOUT
                    ? session.underLock(session.skep().commandName(), () -> body.run(run))
                    : body.run(run);
        });
    }

    public CommandSession session() {
        return session;
    }

    /** Returns the topology as it is now, with its pending edits. The state stands in for one that lacks its variables. */
    public Topology topology() {
        return topology;
    }

    /** Returns the topology for a command that the state is not enough for. */
    public Topology declaredTopology() {
        if (loaded.isFromState()) {
            warn(session.readTopology().problems());
            throw new UserError("This command needs the topology, which has the errors above. Nothing was changed.");
        }
        return topology;
    }

    public ValueResolver resolver() {
        return loaded.resolver();
    }

    /** Loads the state. */
    public State state() {
        return session.store().load().orElseThrow();
    }

    /** Returns the resources as the state has them, to look names up. Unlike a refresh, it keeps those that are gone. */
    public ReadContext storedView() {
        return HostAccess.of(operationContext(), state()).readContext();
    }

    /** Loads the state and reads its resources. The result serves one {@link #execute}. */
    public AppliedCluster refresh() throws InterruptedException {
        return new CommandOperation(operationContext()).refresh(state());
    }

    /** Runs a read that comes before any step. If it fails, the command ends with {@code outcome} and the reason. */
    public <T> T read(String outcome, RetryPolicy.Probe<T, RemoteException> read) throws InterruptedException {
        try {
            return read.run();
        } catch (RemoteException e) {
            throw new UserError(outcome + ": " + e.getMessage(), e);
        }
    }

    /**
     * Plans the steps, shows their impact and warnings, and runs them once they are approved. Returns empty if all have succeeded,
     * and otherwise the exit code.
     *
     * @param resume the command that continues after a failure
     */
    public Optional<ExitCode> execute(AppliedCluster cluster, ChosenSteps chosen, Approval approval, NextStep resume)
            throws InterruptedException {
        boolean hasUnlockKey = !session.skep()
                .environment()
                .getOrDefault(Autolock.KEY_VARIABLE, "")
                .isBlank();
        CommandOperation.Result result = new CommandOperation(operationContext())
                .plan(cluster, hasUnlockKey ? chosen.exemptFrom(Exemption.UNLOCK_KEY) : chosen);
        if (result.plan().isEmpty()) {
            // The error explains an outage already. But the user must know which data a retry with -force would lose.
            warn(result.diagnostics().stream()
                    .filter(found -> found.isError() || found.risk() != Risk.OUTAGE)
                    .toList());
            return Optional.of(ExitCode.REFUSED);
        }
        requireSecretsOfHooks(cluster, result.plan().get());
        List<Diagnostic> violations = policyViolations(cluster, result.plan().get());
        if (violations.stream().anyMatch(Diagnostic::isError)) {
            warn(violations);
            return Optional.of(ExitCode.REFUSED);
        }
        Plan plan = session.planner()
                .finished(loaded.warningSelection()
                        .addTo(result.plan().get(), PlanOptions.of(PlanOptions.Mode.COMMAND), List.of(), violations));
        session.requireKeys(plan);
        session.planner().show(plan, plan.outputs());
        Optional<ExitCode> declined = approval.decline(plan);
        if (declined.isPresent()) {
            return declined;
        }
        Optional<RefreshSnapshot> refresh =
                locking == Locking.FOR_STEPS ? Optional.empty() : Optional.of(cluster.snapshot());
        UnaryOperator<OperationContext> adaptContext = context -> locking == Locking.NONE
                ? context.withStore(new OrphanStateStore(cluster.state()), context.dataDirectory())
                : context;
        boolean runPreflight = !chosen.exemptions().contains(Exemption.PREFLIGHT);
        return new ApplyWorkflow(session, /* autoApprove= */ true, runPreflight)
                .run(plan, resolver(), adaptContext, refresh, withConsent(resume));
    }

    /** The state has only a digest of a hook's secrets, so a missing variable would stop the run half way. */
    private void requireSecretsOfHooks(AppliedCluster cluster, Plan plan) {
        DeferredValues values = DeferredValues.ofState(resolver(), cluster.state());
        for (PlannedStep planned : plan.steps()) {
            if (planned.step() instanceof RunHook hook) {
                values.unmask(topology.spec(hook.hook()));
            }
        }
    }

    /** Returns a command that repeats or continues this one, with its {@code -accept} options. */
    public NextStep withConsent(NextStep command) {
        return command instanceof NextStep.RunSkep(List<String> arguments)
                ? new NextStep.RunSkep(Stream.concat(arguments.stream(), session.options().consentArguments().stream())
                        .toList())
                : command;
    }

    /** Like {@link #execute}, but prints a last line if all steps have succeeded, and returns the command's exit code. */
    public ExitCode complete(
            AppliedCluster cluster, ChosenSteps chosen, Approval approval, NextStep resume, Supplier<String> lastLine)
            throws InterruptedException {
        Optional<ExitCode> failure = execute(cluster, chosen, approval, resume);
        if (failure.isEmpty()) {
            print("\n" + lastLine.get());
        }
        return failure.orElse(ExitCode.SUCCESS);
    }

    /**
     * Returns a diagnostic for each policy that the steps violate. A policy that also objects to a plan without steps is about the
     * topology or the cluster, and plays no part.
     */
    private List<Diagnostic> policyViolations(AppliedCluster cluster, Plan plan) throws InterruptedException {
        List<Policy> violated = loaded.policies().stream()
                .filter(policy -> !policy.checkCommand(PlanJson.toValue(plan)).isEmpty())
                .toList();
        if (violated.isEmpty()) {
            return List.of();
        }
        Plan idle = new CommandOperation(operationContext())
                .plan(cluster, ChosenSteps.ofEach(List.of()))
                .plan()
                .orElseThrow();
        return violated.stream()
                .filter(policy -> policy.checkCommand(PlanJson.toValue(idle)).isEmpty())
                .flatMap(policy -> policy.checkCommand(PlanJson.toValue(plan)).stream())
                .toList();
    }

    /** Returns an approval that asks the user to type {@code yes}, unless {@code -auto-approve} is set. */
    public Approval confirmation(String question, NextStep command, boolean autoApprove) {
        return autoApprove ? Approval.NONE : _ -> ask(question, commandLine(withConsent(command)) + " -auto-approve");
    }

    private Optional<ExitCode> ask(String question, String withoutQuestion) {
        if (!session.output().canPrompt()) {
            throw new UserError(
                    "Approval is required, but prompts are disabled. Nothing was changed. To skip approval, run: "
                            + withoutQuestion);
        }
        return ConfirmationPrompt.requiringYes(session.skep(), "\n" + question).ask(withoutQuestion);
    }

    public Instant startTime() {
        return startTime;
    }

    /** Returns the start time in a format that can be used in file names. */
    public String timestamp() {
        return TIMESTAMP_FORMAT.format(startTime);
    }

    /** Prints a message in the human-readable output. */
    public void print(String text) {
        session.reporter().hint(text);
    }

    public void warn(List<Diagnostic> diagnostics) {
        session.reporter().diagnostics(diagnostics.stream().distinct().toList(), Sources.NONE);
    }

    /** Adds next steps, which are printed if the command fails. */
    public void advise(NextStep... nextSteps) {
        session.skep().advice().add(List.of(nextSteps));
    }

    /** Returns a step as the user would type it. */
    public String commandLine(NextStep step) {
        return NextStepFormat.line(step, session.skep().invocation());
    }

    private OperationContext operationContext() {
        return session.operationContext(resolver());
    }
}

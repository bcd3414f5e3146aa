package io.skep.plans.core.apply;

import io.skep.plans.apply.Ownership;
import io.skep.plans.apply.RefreshCache;
import io.skep.plans.core.format.SecretDigest;
import io.skep.plans.core.format.StoredJson;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanFile;
import io.skep.plans.core.refresh.RefreshView;
import io.skep.plans.core.refresh.Refresher;
import io.skep.plans.core.refresh.Refresher.Looked;
import io.skep.plans.core.runtime.DeferredValues;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.Journal;
import io.skep.plans.core.state.JournalEntry;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateBuilder;
import io.skep.plans.core.state.StateLock;
import io.skep.plans.failure.StalePlanException;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.resource.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How a plan is applied: lock, read the state, look again, refuse what is stale, look over what it works on, open the journal, carry out
 * the steps, write the snapshot. Killed at any moment, the next plan and apply reach the goal.
 */
public final class ApplyOperation {
    private final OperationContext setting;
    private final StopSignal stop;
    private final Preflight preflight;

    /** One before which nothing is looked over. */
    public ApplyOperation(OperationContext setting, StopSignal stop) {
        this(setting, stop, Preflight.NONE);
    }

    public ApplyOperation(OperationContext setting, StopSignal stop, Preflight preflight) {
        this.setting = setting;
        this.stop = stop;
        this.preflight = preflight;
    }

    /**
     * Tells it. Failed steps are in the outcome. Fails with {@link StalePlanException}, Unfit or Locked before anything is changed, and with
     * UncheckedIOException where the journal or the snapshot cannot be written.
     */
    public ApplyResult tell(Plan plan) throws InterruptedException {
        SecretDigest digests = new SecretDigest(plan.lineage());
        StoredJson form = new StoredJson(digests, setting.types());
        StalePlanCheck stale = new StalePlanCheck(plan, digests, setting.types(), new LocalPaths(setting.folder()));
        try (StateLock _ = setting.store().lock("apply", setting.patience())) {
            State stored = stateFor(plan);
            stale.against(stored);
            Looked looked = lookedAsPlanned(stored, plan, stale);
            State state = noted(stored, plan.terms().notes());
            stale.against(new DeferredValues(setting.resolving(), looked.facts()::of));
            RefreshView refreshedView =
                    new RefreshView(setting, state.ownership(plan.topology()), looked.facts(), looked.seen());
            preflight.over(plan, new DefaultPreflightContext(refreshedView, new Redactor()));
            JournalEntries bookkeeping = new JournalEntries(plan, looked.facts(), setting.resolving());
            List<JournalEntry> refreshed = bookkeeping.refreshed(state, looked.seen(), form);
            DeferredConditions promised = new DeferredConditions(plan.terms(), new DeferredValues(setting.resolving(), looked.facts()::of));
            if (plan.steps().isEmpty()
                    && refreshed.isEmpty()
                    && plan.terms().notes().isEmpty()
                    && bookkeeping.outputs(state).isEmpty()) {
                List<ApplyResult.Failure> failures = promised.ofUntouched(Set.of());
                return new ApplyResult(state, List.of(), failures, List.of(), false, promised.checks());
            }
            return carryOut(plan, new Start(stored, state), looked, bookkeeping, refreshed, form, promised);
        } catch (JournalWriter.Broken broken) {
            throw broken.failure();
        }
    }

    /** A plan of a state that had not yet begun anything may be applied where that state was never stored. */
    private State stateFor(Plan plan) {
        return setting.store().load().orElseGet(() -> {
            if (plan.serial() > 0) {
                throw new StalePlanException("The plan was made for a state that is not in this folder. Run plan again.");
            }
            return setting.store().begin(plan.topology(), plan.lineage());
        });
    }

    /** The state as it is stored, and as it is once what the plan notes is written down. */
    private record Start(State stored, State noted) {}

    /** Looks before anything is set aside, as the plan did: how a service is seen depends on which of its networks are former ones. */
    private Looked lookedAsPlanned(State stored, Plan plan, StalePlanCheck stale) throws InterruptedException {
        List<JournalEntry.Moved> aside = plan.setAside();
        List<JournalEntry> others = new ArrayList<>(plan.terms().notes());
        others.removeAll(new HashSet<>(aside));
        State state = noted(stored, others);
        Looked looked = new Refresher(setting).look(state, plan.wanted(), plan.topology());
        stale.against(state, looked.seen());
        aside.forEach(move -> looked.move(move.from(), move.to()));
        return looked;
    }

    private static State noted(State stored, List<JournalEntry> notes) {
        StateBuilder ledger = new StateBuilder(stored);
        notes.forEach(note -> ledger.enter(stored.serial(), note));
        return ledger.state();
    }

    private ApplyResult carryOut(
            Plan plan,
            Start start,
            Looked looked,
            JournalEntries bookkeeping,
            List<JournalEntry> refreshed,
            StoredJson form,
            DeferredConditions promised) {
        Journal journal = setting.store().open(start.stored(), plan.topology(), PlanFile.checksum(plan, form));
        JournalWriter book = new JournalWriter(journal, start.stored(), plan.topology());
        List<JournalEntry> first = new ArrayList<>(plan.terms().notes());
        first.addAll(refreshed);
        if (!first.isEmpty()) {
            book.enter(first);
        }
        PlanExecutor.Result result = execute(plan, start.noted(), looked, bookkeeping, book, form, promised);
        result.unrecorded().ifPresent(cause -> {
            throw new JournalWriter.Broken(cause);
        });
        close(journal, book, result, bookkeeping);
        List<ApplyResult.Failure> failures = new ArrayList<>(result.failed().stream()
                .map(each -> new ApplyResult.Failure(
                        each.step().id(),
                        each.step().step().address(),
                        each.step().step().title(),
                        each.error(),
                        each.goal(),
                        each.shortage()))
                .toList());
        List<Diagnostic> warnings = new ArrayList<>();
        if (failures.isEmpty() && result.skipped().isEmpty()) {
            Set<Address> touched =
                    plan.steps().stream().map(each -> each.step().address()).collect(Collectors.toSet());
            failures.addAll(promised.ofUntouched(touched));
            warnings.addAll(promised.checks());
        }
        return new ApplyResult(book.state(), result.done(), failures, result.skipped(), stopped(result), warnings);
    }

    private PlanExecutor.Result execute(
            Plan plan,
            State state,
            Looked looked,
            JournalEntries bookkeeping,
            JournalWriter book,
            StoredJson form,
            DeferredConditions promised) {
        Ownership ownership = state.ownership(plan.topology());
        Set<Address> deleted = plan.changes().stream()
                .filter(Change.Delete.class::isInstance)
                .map(Change::address)
                .collect(Collectors.toSet());
        RefreshView sight = new RefreshView(setting, ownership, looked.facts(), looked.seen(), new RefreshCache(), deleted::contains);
        StepRunner attempt = new StepRunner(
                sight, book, bookkeeping, promised, form, stop, plan.wanted().values());
        return new PlanExecutor(
                        plan.steps(), plan.wanted().isEmpty(), attempt, setting.parallelism(), stop, setting.listener())
                .run();
    }

    private void close(Journal journal, JournalWriter book, PlanExecutor.Result result, JournalEntries bookkeeping) {
        boolean complete = result.failed().isEmpty() && result.skipped().isEmpty();
        List<JournalEntry> last = new ArrayList<>();
        if (complete) {
            last.addAll(bookkeeping.outputs(book.state()));
        }
        last.add(new JournalEntry.Closed(complete ? "complete" : stopped(result) ? "stopped" : "failed"));
        book.enter(last);
        journal.close(book.state());
    }

    private boolean stopped(PlanExecutor.Result result) {
        return stop.asked() > 0 && !result.skipped().isEmpty();
    }
}

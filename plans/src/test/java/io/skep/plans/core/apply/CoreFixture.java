package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanOptions;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.model.secret.CredentialStore;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.Redactor;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.fake.FakeFleet;
import io.skep.plans.fake.FakePace;
import io.skep.plans.fake.FakeType;
import io.skep.plans.fake.FakeValueResolver;
import io.skep.plans.provider.protocol.Providers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Runs plan and apply against the fake fleet, with a real state in a directory. */
public final class CoreFixture {
    public static final ResourceTypes TYPES = new ResourceTypes(
            List.of(new FakeType("host"), new FakeType("net"), new FakeType("service"), new FakeType("node")));

    public final FakeFleet fleet = new FakeFleet();
    public final List<Event> events = Collections.synchronizedList(new ArrayList<>());
    public final Path directory;
    public Map<String, String> secrets = Map.of("canary", "CANARY-4711");
    public PlanRules rules = new PlanRules(List.of(), List.of(), List.of(), List.of());
    public int parallelism = 4;
    public StopSignal stopSignal = new StopSignal();
    public EventListener onEvent = _ -> {};
    public UnaryOperator<StateStore> storeDecorator = store -> store;

    public CoreFixture(Path directory) {
        this.directory = directory;
    }

    public LocalStateStore store() {
        return new LocalStateStore(directory.resolve(".skep"), TYPES, new FakePace());
    }

    public FakeValueResolver resolver() {
        return new FakeValueResolver(secrets);
    }

    public OperationContext context() {
        return new OperationContext(
                directory,
                directory.resolve(".skep"),
                TYPES,
                rules,
                storeDecorator.apply(store()),
                fleet,
                CredentialStore.NONE,
                _ -> Optional.empty(),
                resolver(),
                event -> {
                    events.add(event);
                    onEvent.onEvent(event);
                },
                new FakePace(),
                () -> "00000000-0000-4000-8000-000000000001",
                parallelism,
                Duration.ZERO,
                new Redactor(),
                Providers.NONE);
    }

    public PlanResult tryPlan(Topology topology, PlanOptions options) {
        try {
            return new PlanOperation(context()).run(topology, options);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public Plan plan(Topology topology, PlanOptions options) {
        PlanResult result = tryPlan(topology, options);
        assertThat(result.diagnostics().hasErrors())
                .as("%s", result.diagnostics().list())
                .isFalse();
        return result.plan().orElseThrow();
    }

    public Plan plan(FakeTopologyBuilder desired) {
        return plan(desired.topology(), PlanOptions.DEFAULT);
    }

    public ApplyResult apply(Plan plan) {
        try {
            return new ApplyOperation(context(), stopSignal).run(plan);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Plans and applies the topology, and asserts that every step completed. */
    public ApplyResult apply(FakeTopologyBuilder desired) {
        ApplyResult result = apply(plan(desired));
        assertThat(result.failed()).isEmpty();
        assertThat(result.isComplete()).isTrue();
        return result;
    }

    public ApplyResult destroy() {
        return apply(plan(new FakeTopologyBuilder().topology(), PlanOptions.DESTROY));
    }

    public State state() {
        return store().load().orElseThrow();
    }

    /** Returns each change other than a no-op as a line such as {@code + service.redis}. */
    public static List<String> changeSummaries(Plan plan) {
        return plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .map(change -> change.symbol() + " " + change.address())
                .toList();
    }

    /** Returns a line such as {@code service.redis color} for each difference of an update or replacement. */
    public static List<String> differences(List<Change> changes) {
        return changes.stream()
                .flatMap(change -> switch (change) {
                    case Change.Update update ->
                        update.differences().stream().map(difference -> change.address() + " " + difference.path());
                    case Change.Replace replace ->
                        replace.differences().stream().map(difference -> change.address() + " " + difference.path());
                    case Change.NoOp _, Change.Create _, Change.Delete _, Change.Forget _ -> Stream.<String>of();
                })
                .toList();
    }

    /** Applies with a crash at the given point, and returns whether the point was reached. */
    boolean applyWithCrash(FakeTopologyBuilder desired, int crashPoint) {
        Plan plan = plan(desired);
        storeDecorator = store -> Crash.at(crashPoint, store);
        try {
            apply(plan);
            return false;
        } catch (Crash _) {
            return true;
        } finally {
            storeDecorator = store -> store;
        }
    }
}

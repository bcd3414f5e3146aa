package io.skep.plans.core.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.plans.backends.local.LocalStateStore;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.CredentialStore;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.ResourceTypes;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.plan.PlanOperation;
import io.skep.plans.core.plan.PlanOptions;
import io.skep.plans.core.plan.PlanResult;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.core.runtime.EventListener;
import io.skep.plans.core.runtime.OperationContext;
import io.skep.plans.core.runtime.StopSignal;
import io.skep.plans.core.state.State;
import io.skep.plans.core.state.StateStore;
import io.skep.plans.fake.FakeFleet;
import io.skep.plans.fake.FakePace;
import io.skep.plans.fake.FakeType;
import io.skep.plans.fake.FakeValueResolver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Plan and apply against the fake fleet, with a real state in a folder. */
public final class Bench {
    public static final ResourceTypes TYPES = new ResourceTypes(
            List.of(new FakeType("host"), new FakeType("net"), new FakeType("service"), new FakeType("node")));

    public final FakeFleet fleet = new FakeFleet();
    public final List<Event> events = Collections.synchronizedList(new ArrayList<>());
    public final Path folder;
    public Map<String, String> secrets = Map.of("canary", "CANARY-4711");
    public List<OrderRule> rules = List.of();
    public int parallelism = 4;
    public StopSignal stop = new StopSignal();
    public EventListener onEvent = _ -> {};
    public UnaryOperator<StateStore> around = store -> store;

    public Bench(Path folder) {
        this.folder = folder;
    }

    public LocalStateStore store() {
        return new LocalStateStore(folder.resolve(".skep"), TYPES, new FakePace());
    }

    public FakeValueResolver resolving() {
        return new FakeValueResolver(secrets);
    }

    public OperationContext setting() {
        return new OperationContext(
                folder,
                folder.resolve(".skep"),
                TYPES,
                rules,
                around.apply(store()),
                fleet,
                CredentialStore.NONE,
                _ -> Optional.empty(),
                resolving(),
                event -> {
                    events.add(event);
                    onEvent.on(event);
                },
                new FakePace(),
                () -> "00000000-0000-4000-8000-000000000001",
                parallelism,
                Duration.ZERO);
    }

    public PlanResult planning(Topology topology, PlanOptions options) {
        try {
            return new PlanOperation(setting()).tell(topology, options);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    public Plan plan(Topology topology, PlanOptions options) {
        PlanResult planning = planning(topology, options);
        assertThat(planning.diagnostics().hasErrors())
                .as("%s", planning.diagnostics().list())
                .isFalse();
        return planning.plan().orElseThrow();
    }

    public Plan plan(Asked asked) {
        return plan(asked.topology(), PlanOptions.USUAL);
    }

    public ApplyResult apply(Plan plan) {
        try {
            return new ApplyOperation(setting(), stop).tell(plan);
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    /** Plan, apply, and see that all was done. */
    public ApplyResult apply(Asked asked) {
        ApplyResult outcome = apply(plan(asked));
        assertThat(outcome.failed()).isEmpty();
        assertThat(outcome.complete()).isTrue();
        return outcome;
    }

    public ApplyResult destroy() {
        return apply(plan(new Asked().topology(), PlanOptions.DESTROY));
    }

    public State state() {
        return store().load().orElseThrow();
    }

    /** {@code + service.redis}, without the no-ops. */
    public static List<String> signs(Plan plan) {
        return plan.changes().stream()
                .filter(change -> !(change instanceof Change.NoOp))
                .map(change -> change.sign() + " " + change.address())
                .toList();
    }

    /** {@code service.redis color}, for every difference of an update or replacement. */
    public static List<String> differences(List<Change> changes) {
        return changes.stream()
                .flatMap(change -> switch (change) {
                    case Change.Update update ->
                        update.differences().stream().map(each -> change.address() + " " + each.path());
                    case Change.Replace replace ->
                        replace.differences().stream().map(each -> change.address() + " " + each.path());
                    case Change.NoOp _, Change.Create _, Change.Delete _, Change.Forget _ -> Stream.<String>of();
                })
                .toList();
    }
}

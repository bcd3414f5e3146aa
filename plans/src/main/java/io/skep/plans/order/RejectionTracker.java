package io.skep.plans.order;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.effect.PlanEffects;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Wraps the order rules and records whether any of them rejected the plan, so that the CLI can exit with the dedicated
 * exit code.
 */
public final class RejectionTracker {
    private final List<OrderRule> rules;
    private boolean rejected;

    public RejectionTracker(List<OrderRule> rules) {
        this.rules = rules.stream().<OrderRule>map(TrackedRule::new).toList();
    }

    public List<OrderRule> rules() {
        return rules;
    }

    public boolean hasRejection() {
        return rejected;
    }

    private final class TrackedRule implements OrderRule {
        private final OrderRule rule;

        TrackedRule(OrderRule rule) {
            this.rule = rule;
        }

        @Override
        public Stage stage() {
            return rule.stage();
        }

        @Override
        public Map<Address, String> defers(StepGraph graph, PlanContext context) {
            return rule.defers(graph, context);
        }

        @Override
        public Map<Address, String> skips(StepGraph graph, PlanContext context) {
            return rule.skips(graph, context);
        }

        @Override
        public List<Diagnostic> apply(StepGraph graph, PlanContext context) {
            List<Diagnostic> diagnostics = rule.apply(graph, context);
            rejected |= diagnostics.stream().anyMatch(Diagnostic::isError);
            return diagnostics;
        }

        @Override
        public List<Diagnostic> explainFailure(PlanContext context) {
            return rule.explainFailure(context);
        }

        @Override
        public Optional<Record> survey(ReadContext context, SurveyScope scope)
                throws RemoteException, InterruptedException {
            return rule.survey(context, scope);
        }

        @Override
        public Optional<Record> surveyChanges(ReadContext context, SurveyScope scope, List<Change> changes)
                throws InterruptedException {
            return rule.surveyChanges(context, scope, changes);
        }

        @Override
        public Entries surveyEffects(ReadContext context, SurveyScope scope, List<Change> changes, PlanEffects effects)
                throws InterruptedException {
            return rule.surveyEffects(context, scope, changes, effects);
        }

        @Override
        public List<String> unforeseenLosses(
                ReadContext context, int parallelism, List<Change> changes, PlanEffects effects, Entries forecasts)
                throws InterruptedException {
            return rule.unforeseenLosses(context, parallelism, changes, effects, forecasts);
        }

        @Override
        public Entries forecast(PlanContext context) {
            return rule.forecast(context);
        }
    }
}

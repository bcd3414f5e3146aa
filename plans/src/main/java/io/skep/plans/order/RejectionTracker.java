package io.skep.plans.order;

import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.OrderRule;
import io.skep.plans.core.model.order.StepGraph;
import io.skep.plans.core.survey.PlanRules;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.release.ReleaseRecord;
import io.skep.plans.resource.Address;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Wraps the order rules and records whether any of them rejected the plan, so that the CLI can exit with the dedicated
 * exit code.
 */
public final class RejectionTracker {
    private final PlanRules rules;
    private boolean rejected;

    public RejectionTracker(PlanRules rules) {
        this.rules = rules.withOrdering(
                rules.ordering().stream().<OrderRule>map(TrackedRule::new).toList());
    }

    public PlanRules rules() {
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
        public Set<Address> holds(PlanContext context) {
            return rule.holds(context);
        }

        @Override
        public Map<String, ReleaseRecord> releases(PlanContext context) {
            return rule.releases(context);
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
    }
}

package io.skep.cli.session;

import io.skep.plans.core.model.OrderRule;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.StepGraph;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.hcl.diagnostic.Severity;
import java.util.List;

/**
 * Wraps the ordering rules of all modules and tracks whether one of them rejected the plan, which has its own exit
 * code.
 */
public final class RejectionTracker {
    private final List<OrderRule> rules;
    private boolean refused;

    public RejectionTracker(List<OrderRule> rules) {
        this.rules = rules.stream().<OrderRule>map(Watched::new).toList();
    }

    public List<OrderRule> list() {
        return rules;
    }

    public boolean refused() {
        return refused;
    }

    private final class Watched implements OrderRule {
        private final OrderRule rule;

        Watched(OrderRule rule) {
            this.rule = rule;
        }

        @Override
        public String name() {
            return rule.name();
        }

        @Override
        public List<Diagnostic> order(StepGraph graph, PlanContext planned) {
            List<Diagnostic> found = rule.order(graph, planned);
            refused |= found.stream().anyMatch(each -> each.severity() == Severity.ERROR);
            return found;
        }
    }
}

package io.skep.provision.audit;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.security.Hardening;
import java.util.List;

/**
 * The results of the CIS benchmark for one host.
 *
 * @param entries one result for each control, in benchmark order
 */
public record HostAudit(List<EvaluatedControl> entries) {

    /** A control and its result. */
    public record EvaluatedControl(CisControl control, ControlResult result) {}

    /**
     * Evaluates every control. Has no side effects.
     *
     * @param engine the desired configuration of the host's engine; empty if the topology declares no engine
     */
    public static HostAudit of(AuditFacts facts, Entries engine) {
        Entries desiredSettings = Hardening.daemonSettings(engine);
        return new HostAudit(CisBenchmark.CONTROLS.stream()
                .map(control -> new EvaluatedControl(
                        control, withTopologyHint(control, control.evaluator().apply(facts), facts, desiredSettings)))
                .toList());
    }

    /** Returns the number of controls that have the given status. */
    public long count(ControlStatus status) {
        return entries.stream()
                .filter(entry -> entry.result().status() == status)
                .count();
    }

    /**
     * Adds a hint to a failed control whose setting is in the topology: either the topology sets the failing value, or
     * it sets another value that has not been applied yet.
     */
    private static ControlResult withTopologyHint(
            CisControl control, ControlResult result, AuditFacts facts, Entries desiredSettings) {
        Value desired = Values.revealed(desiredSettings.get(control.setting()));
        if (result.status() != ControlStatus.FAIL || desired instanceof Value.Nothing) {
            return result;
        }
        if (desired.equals(facts.daemonJson().get(control.setting()))) {
            return result.withDetail("the topology sets this value");
        }
        // The desired value may fail the control too, so report it without calling it a fix.
        boolean secret = desiredSettings.get(control.setting()) instanceof Value.Secret;
        String displayValue = secret
                ? "another value"
                : Values.textOf(desiredSettings, control.setting()).orElse("another value");
        return result.withDetail("the topology specifies " + displayValue + ", which `skep apply` will set");
    }
}

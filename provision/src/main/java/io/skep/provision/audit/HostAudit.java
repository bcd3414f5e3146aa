package io.skep.provision.audit;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.Hardening;
import java.util.List;

/**
 * The results of the CIS benchmark for one host.
 *
 * @param lines one result for each control, in benchmark order
 */
public record HostAudit(List<Line> lines) {

    /** A control and its result. */
    public record Line(CisControl item, ControlResult judgement) {}

    /**
     * Evaluates every control. Has no side effects.
     *
     * @param engine the desired configuration of the host's engine; empty if the topology declares no engine
     */
    public static HostAudit of(AuditFacts sight, Entries engine) {
        Entries asked = Hardening.asked(engine);
        return new HostAudit(CisBenchmark.ITEMS.stream()
                .map(item -> new Line(item, withItsCause(item, item.judge().apply(sight), sight, asked)))
                .toList());
    }

    /** Returns the number of controls that have the given status. */
    public long count(ControlStatus verdict) {
        return lines.stream()
                .filter(line -> line.judgement().verdict() == verdict)
                .count();
    }

    /**
     * Adds a hint to a failed control whose setting is in the topology: either the topology sets the failing value, or
     * it sets another value that has not been applied yet.
     */
    private static ControlResult withItsCause(CisControl item, ControlResult judgement, AuditFacts sight, Entries asked) {
        Value wanted = Values.revealed(asked.get(item.setting()));
        if (judgement.verdict() != ControlStatus.FAIL || wanted instanceof Value.Nothing) {
            return judgement;
        }
        if (wanted.equals(sight.settings().get(item.setting()))) {
            return judgement.and("the topology sets this value");
        }
        // The desired value may fail the control too, so report it without calling it a fix.
        boolean secret = asked.get(item.setting()) instanceof Value.Secret;
        String other = secret ? "another value" : Values.textOf(asked, item.setting()).orElse("another value");
        return judgement.and("the topology specifies " + other + ", which `skep apply` will set");
    }
}

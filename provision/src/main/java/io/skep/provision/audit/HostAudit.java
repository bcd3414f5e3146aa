package io.skep.provision.audit;

import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.engine.daemon.Hardening;
import java.util.List;

/**
 * What the benchmark says of one host.
 *
 * @param lines one for each item, in its order
 */
public record HostAudit(List<Line> lines) {

    /** An item and what became of it. */
    public record Line(CisControl item, ControlResult judgement) {}

    /**
     * Judges. Pure.
     *
     * @param engine what the topology asks of its engine; nothing where it asks for none
     */
    public static HostAudit of(AuditFacts sight, Entries engine) {
        Entries asked = Hardening.asked(engine);
        return new HostAudit(CisBenchmark.ITEMS.stream()
                .map(item -> new Line(item, withItsCause(item, item.judge().apply(sight), sight, asked)))
                .toList());
    }

    /** How many ended so. */
    public long count(ControlStatus verdict) {
        return lines.stream()
                .filter(line -> line.judgement().verdict() == verdict)
                .count();
    }

    /** Somebody who wrote a setting is told that it is his own, and somebody who has not applied yet that he may. */
    private static ControlResult withItsCause(CisControl item, ControlResult judgement, AuditFacts sight, Entries asked) {
        Value wanted = Values.revealed(asked.get(item.setting()));
        if (judgement.verdict() != ControlStatus.FAIL || wanted instanceof Value.Nothing) {
            return judgement;
        }
        if (wanted.equals(sight.settings().get(item.setting()))) {
            return judgement.and("the topology says so itself");
        }
        // What it asks for may fail as well, so it is told and not called better.
        boolean secret = asked.get(item.setting()) instanceof Value.Secret;
        String other = secret ? "another" : Values.textOf(asked, item.setting()).orElse("another");
        return judgement.and("the topology asks for " + other + ", and apply sets it");
    }
}

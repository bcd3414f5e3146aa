package io.skep.provision.audit;

import java.util.function.Function;

/**
 * One control of the CIS Docker Benchmark, shown as one row of the audit report.
 *
 * @param number the control's number in version 1.6 of the benchmark
 * @param title the requirement, in skep's own wording
 * @param setting the daemon.json key that the control checks, or an empty string if there is none
 * @param evaluator a pure function that evaluates the control against a host's audit data
 */
public record CisControl(String number, String title, String setting, Function<AuditFacts, ControlResult> evaluator) {

    static CisControl of(String number, String title, Function<AuditFacts, ControlResult> evaluator) {
        return new CisControl(number, title, "", evaluator);
    }

    /** Creates a control that requires manual review. */
    static CisControl manual(String number, String title, String reason) {
        return of(number, title, _ -> ControlResult.manual(reason));
    }

    /** Creates a control that applies only when an engine is running. */
    static CisControl forEngine(String number, String title, Function<AuditFacts, ControlResult> evaluator) {
        return forSetting(number, title, "", evaluator);
    }

    /** Creates a control that checks a setting of the running engine. */
    static CisControl forSetting(
            String number, String title, String setting, Function<AuditFacts, ControlResult> evaluator) {
        return new CisControl(
                number,
                title,
                setting,
                facts -> facts.isEngineRunning()
                        ? evaluator.apply(facts)
                        : ControlResult.notApplicable("the engine is not running"));
    }
}

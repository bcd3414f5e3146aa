package io.skep.provision.audit;

import java.util.function.Function;

/**
 * One control of the CIS Docker Benchmark, shown as one row of the audit report.
 *
 * @param number the control's number in version 1.6 of the benchmark
 * @param title the requirement, in skep's own wording
 * @param setting the daemon.json key that the control checks, or an empty string if there is none
 * @param judge a pure function that evaluates the control against a host's audit data
 */
public record CisControl(String number, String title, String setting, Function<AuditFacts, ControlResult> judge) {

    static CisControl of(String number, String title, Function<AuditFacts, ControlResult> judge) {
        return new CisControl(number, title, "", judge);
    }

    /** Creates a control that requires manual review. */
    static CisControl byHand(String number, String title, String why) {
        return of(number, title, _ -> ControlResult.byHand(why));
    }

    /** Creates a control that applies only when an engine is running. */
    static CisControl engine(String number, String title, Function<AuditFacts, ControlResult> judge) {
        return setting(number, title, "", judge);
    }

    /** Creates a control that checks a setting of the running engine. */
    static CisControl setting(String number, String title, String setting, Function<AuditFacts, ControlResult> judge) {
        return new CisControl(
                number,
                title,
                setting,
                sight -> sight.runs() ? judge.apply(sight) : ControlResult.none("the engine is not running"));
    }
}

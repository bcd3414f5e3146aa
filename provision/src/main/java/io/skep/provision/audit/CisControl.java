package io.skep.provision.audit;

import java.util.function.Function;

/**
 * One item of the benchmark: a line of a table.
 *
 * @param number as the benchmark (v1.6) has it
 * @param title what is wanted, in words of our own
 * @param setting the key of daemon.json that it is about; empty where it is about none
 * @param judge pure, over what a look told
 */
public record CisControl(String number, String title, String setting, Function<AuditFacts, ControlResult> judge) {

    static CisControl of(String number, String title, Function<AuditFacts, ControlResult> judge) {
        return new CisControl(number, title, "", judge);
    }

    /** One that only a person can judge. */
    static CisControl byHand(String number, String title, String why) {
        return of(number, title, _ -> ControlResult.byHand(why));
    }

    /** One about the running engine. */
    static CisControl engine(String number, String title, Function<AuditFacts, ControlResult> judge) {
        return setting(number, title, "", judge);
    }

    /** One about a setting of the running engine. */
    static CisControl setting(String number, String title, String setting, Function<AuditFacts, ControlResult> judge) {
        return new CisControl(
                number,
                title,
                setting,
                sight -> sight.runs() ? judge.apply(sight) : ControlResult.none("no engine runs there"));
    }
}

package io.skep.plans.resource;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Optional;

/**
 * What a refresh has found out about a machine, beyond the attributes that its block sets. It is stored among the host's
 * observed values, because the JSON output shows those and the fingerprints of saved plans cover them. Only this type knows how.
 *
 * @param stopped whether the machine is off
 * @param movedTo the new address at which the same machine answers, until the state has that address
 */
public record MachineFacts(boolean stopped, Optional<String> movedTo) {
    private static final String STOPPED = "stopped";
    private static final String MOVED_TO = "moved_to";

    public static final MachineFacts OFF = new MachineFacts(/* stopped= */ true, Optional.empty());

    public static MachineFacts of(Entries observed) {
        return new MachineFacts(Values.boolOf(observed, STOPPED).orElse(false), Values.textOf(observed, MOVED_TO));
    }

    /** Returns no facts unless the host is present. */
    public static MachineFacts of(Observed host) {
        return of(host.valuesOrNone());
    }

    public static MachineFacts answeringAt(String newAddress) {
        return new MachineFacts(/* stopped= */ false, Optional.of(newAddress));
    }

    /** Returns the observed values of a host with these facts added. */
    public Entries addTo(Entries observed) {
        Entries withPower = stopped ? observed.with(STOPPED, Values.bool(true)) : observed;
        return movedTo.map(address -> withPower.with(MOVED_TO, Values.text(address)))
                .orElse(withPower);
    }
}

package io.skep.provision.engine;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.resource.Address;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the refresh saw of each engine's host besides the engine's attributes. It is kept out of those, because it must not
 * make a saved plan stale. Thread-safe.
 */
public record EngineSurvey(Map<Address, Reading> readings) {
    public static final Survey<?> SURVEY =
            Survey.ofRefresh(EngineSurvey.class, (context, _) -> Optional.of(of(context)));

    /**
     * What was seen on one host.
     *
     * @param containerd the version of the running containerd, or an empty string if it is not known
     * @param dockersRpms whether skep would install Docker's RPMs, which some systems get by default
     * @param liveRestore whether {@code daemon.json} enables {@code live-restore}
     * @param iptables whether {@code daemon.json} lets the engine write firewall rules
     */
    public record Reading(String containerd, boolean dockersRpms, boolean liveRestore, boolean iptables) {}

    /** Returns the survey of the current refresh. */
    public static EngineSurvey of(ReadContext context) {
        return context.cache().computeIfAbsent(EngineSurvey.class, () -> new EngineSurvey(new ConcurrentHashMap<>()));
    }

    public Optional<Reading> reading(Address engine) {
        return Optional.ofNullable(readings.get(engine));
    }
}

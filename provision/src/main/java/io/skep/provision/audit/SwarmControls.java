package io.skep.provision.audit;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Section 7: the swarm, as one of its managers tells it. */
final class SwarmControls {

    private static final int MOST_MANAGERS = 7;

    /** How ss writes a port that is open on all addresses. */
    private static final Set<String> EVERYWHERE = Set.of("*:2377", "0.0.0.0:2377", "[::]:2377", ":::2377");

    static final List<CisControl> ALL = List.of(
            manager("7.1", "The swarm has no more managers than it needs", SwarmControls::managers),
            manager("7.2", "Managers listen on one address", SwarmControls::listening),
            manager("7.3", "Overlays are encrypted", sight -> {
                List<String> open = sight.networks().stream()
                        .filter(network ->
                                !Values.entriesOf(network, "options").entries().containsKey("encrypted"))
                        .map(ContainerInspection::name)
                        .toList();
                return ControlResult.of(open.isEmpty(), open.isEmpty() ? "all are" : "not so: " + AbbreviatedList.of(open));
            }),
            manager(
                    "7.4",
                    "Secrets are kept as secrets of the swarm",
                    _ -> ControlResult.byHand("only you know what is one")),
            manager("7.5", "Managers are locked when they restart", sight -> {
                boolean locks = Values.boolOf(Values.entriesOf(spec(sight), "EncryptionConfig"), "AutoLockManagers")
                        .orElse(false);
                return ControlResult.of(locks, "autolock is " + (locks ? "on" : "off"));
            }),
            manager(
                    "7.6",
                    "The key that unlocks managers is changed at times",
                    _ -> ControlResult.byHand("swarm { rotate { unlock_key } } does it")),
            manager("7.7", "Certificates of nodes are changed often enough", sight -> {
                long life = Values.longOf(Values.entriesOf(spec(sight), "CAConfig"), "NodeCertExpiry")
                        .orElse(0L);
                return ControlResult.byHand("each lives " + Duration.ofNanos(life).toHours()
                        + " hours; swarm { cert_expiry } says how long");
            }),
            manager(
                    "7.8",
                    "The swarm's own authority is changed at times",
                    _ -> ControlResult.byHand("swarm { rotate { ca } } does it")),
            manager(
                    "7.9",
                    "What managers say and what containers say go different ways",
                    _ -> ControlResult.byHand("data_path_addr in a host's swarm block says where the latter go")));

    private SwarmControls() {}

    private static CisControl manager(String number, String title, Function<AuditFacts, ControlResult> judge) {
        return CisControl.engine(number, title, sight -> {
            if (!sight.inSwarm()) {
                return ControlResult.none("it is in no swarm");
            }
            if (!Values.boolOf(sight.info(), "manager").orElse(false)) {
                return ControlResult.none("it is no manager; those tell");
            }
            // Without a leader a manager tells of no managers, and of settings that nobody made.
            boolean silent = !Values.textOf(sight.info(), "trouble").orElse("").isEmpty();
            return silent ? ControlResult.byHand("the swarm does not answer this manager now") : judge.apply(sight);
        });
    }

    /** An even number stands no more failures than one less. */
    private static ControlResult managers(AuditFacts sight) {
        long managers = Values.longOf(sight.info(), "managers").orElse(0L);
        return ControlResult.of(
                managers % 2 == 1 && managers <= MOST_MANAGERS,
                managers + (managers == 1 ? " manager" : " managers") + ", " + (managers - 1) / 2 + " may fail");
    }

    private static ControlResult listening(AuditFacts sight) {
        if (sight.managers().isEmpty()) {
            return ControlResult.byHand("nobody listens on port 2377, so it is another one");
        }
        boolean everywhere = sight.managers().stream().anyMatch(EVERYWHERE::contains);
        return ControlResult.of(
                !everywhere, everywhere ? "on all; listen_addr in the host's swarm block names one" : "they do");
    }

    private static Entries spec(AuditFacts sight) {
        return Values.entriesOf(Values.entriesOf(sight.info(), "cluster"), "Spec");
    }
}

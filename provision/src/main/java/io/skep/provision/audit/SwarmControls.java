package io.skep.provision.audit;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The controls in section 7 of the CIS benchmark: the swarm's configuration, as reported by a manager. */
final class SwarmControls {

    private static final int MOST_MANAGERS = 7;

    /** The forms in which {@code ss} prints the management port when it is bound to all addresses. */
    private static final Set<String> EVERYWHERE = Set.of("*:2377", "0.0.0.0:2377", "[::]:2377", ":::2377");

    static final List<CisControl> ALL = List.of(
            manager("7.1", "The swarm has no more managers than it needs", SwarmControls::managers),
            manager("7.2", "Managers listen on a specific address", SwarmControls::listening),
            manager("7.3", "Overlay networks are encrypted", sight -> {
                List<String> open = sight.networks().stream()
                        .filter(network ->
                                !Values.entriesOf(network, "options").entries().containsKey("encrypted"))
                        .map(ContainerInspection::name)
                        .toList();
                return ControlResult.of(open.isEmpty(), open.isEmpty() ? "all overlay networks are encrypted" : "not encrypted: " + AbbreviatedList.of(open));
            }),
            manager(
                    "7.4",
                    "Sensitive data is stored in swarm secrets",
                    _ -> ControlResult.byHand("skep cannot determine which data is sensitive")),
            manager("7.5", "Autolock is enabled for managers", sight -> {
                boolean locks = Values.boolOf(Values.entriesOf(spec(sight), "EncryptionConfig"), "AutoLockManagers")
                        .orElse(false);
                return ControlResult.of(locks, "autolock is " + (locks ? "on" : "off"));
            }),
            manager(
                    "7.6",
                    "The unlock key is rotated regularly",
                    _ -> ControlResult.byHand("rotate it with swarm { rotate { unlock_key } }")),
            manager("7.7", "Node certificates are rotated often enough", sight -> {
                long life = Values.longOf(Values.entriesOf(spec(sight), "CAConfig"), "NodeCertExpiry")
                        .orElse(0L);
                return ControlResult.byHand("certificates are valid for " + Duration.ofNanos(life).toHours() + " hours; change this with swarm { cert_expiry }");
            }),
            manager(
                    "7.8",
                    "The swarm's root CA is rotated regularly",
                    _ -> ControlResult.byHand("rotate it with swarm { rotate { ca } }")),
            manager(
                    "7.9",
                    "Management traffic is separated from container traffic",
                    _ -> ControlResult.byHand("data_path_addr in a host's swarm block sets the address for container traffic")));

    private SwarmControls() {}

    private static CisControl manager(String number, String title, Function<AuditFacts, ControlResult> judge) {
        return CisControl.engine(number, title, sight -> {
            if (!sight.inSwarm()) {
                return ControlResult.none("the host is not in a swarm");
            }
            if (!Values.boolOf(sight.info(), "manager").orElse(false)) {
                return ControlResult.none("checked on managers only");
            }
            // Without a leader, a manager reports zero managers and placeholder settings.
            boolean silent = !Values.textOf(sight.info(), "trouble").orElse("").isEmpty();
            return silent ? ControlResult.byHand("this manager cannot query the swarm right now") : judge.apply(sight);
        });
    }

    /**
     * Requires an odd number of managers, at most seven. An even number tolerates no more failures than one manager
     * fewer.
     */
    private static ControlResult managers(AuditFacts sight) {
        long managers = Values.longOf(sight.info(), "managers").orElse(0L);
        return ControlResult.of(
                managers % 2 == 1 && managers <= MOST_MANAGERS,
                managers + (managers == 1 ? " manager" : " managers") + ", fault tolerance " + (managers - 1) / 2);
    }

    private static ControlResult listening(AuditFacts sight) {
        if (sight.managers().isEmpty()) {
            return ControlResult.byHand("nothing listens on port 2377, so the manager uses another port");
        }
        boolean everywhere = sight.managers().stream().anyMatch(EVERYWHERE::contains);
        return ControlResult.of(
                !everywhere, everywhere ? "listening on all addresses; set listen_addr in the host's swarm block" : "listening on a specific address");
    }

    private static Entries spec(AuditFacts sight) {
        return Values.entriesOf(Values.entriesOf(sight.info(), "cluster"), "Spec");
    }
}

package io.skep.cli.health;

import io.skep.plans.core.model.Difference;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Values;
import io.skep.provision.tls.AuthorityType;
import io.skep.provision.tls.ClientType;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rewords the statuses of certificates and legacy swarm containers for display. The original phrases cannot change,
 * because they are part of the fingerprints of saved plans and of JSON output.
 */
public final class StatusWording {
    private static final Set<String> CERTIFICATE_KINDS = Set.of(AuthorityType.KIND, ClientType.KIND, Kinds.ENGINE);
    private static final Set<String> CERTIFICATE_PATHS = Set.of("certificate", "tls.certificate");
    private static final Map<String, String> PHRASES = Map.of(
            "ends on ", "expires on ",
            "of the former authority", "issued by the previous CA",
            "of another authority", "issued by another CA",
            "the former one is trusted no longer", "the overlap with the previous CA has ended",
            "not asked of clients", "valid, but the engine does not verify clients",
            " is told ", " has the unsupported flag ",
            " does not always start again", " does not have the restart policy always",
            " has its port not published", " does not publish its port");

    private StatusWording() {}

    /** Rewords a status, or a sentence that ends with one. */
    public static String reword(String status) {
        String text = status;
        for (Map.Entry<String, String> phrase : PHRASES.entrySet()) {
            text = text.replace(phrase.getKey(), phrase.getValue());
        }
        return text;
    }

    /** Returns a resource's differences with its observed statuses reworded. Other attributes are unchanged. */
    public static List<Difference> differences(Address address, List<Difference> differences) {
        return differences.stream()
                .map(each -> isStatus(address, each.path())
                        ? new Difference(
                                each.path(),
                                rewordValue(each.before()),
                                rewordValue(each.after()),
                                each.forcesReplacement())
                        : each)
                .toList();
    }

    private static boolean isStatus(Address address, String path) {
        return CERTIFICATE_KINDS.contains(address.kind()) ? CERTIFICATE_PATHS.contains(path) : path.equals("unlike");
    }

    private static Value rewordValue(Value value) {
        return switch (value) {
            case Value.Text(String text) -> Values.text(reword(text));
            case Value.Items(List<Value> items) ->
                new Value.Items(items.stream().map(StatusWording::rewordValue).toList());
            default -> value;
        };
    }
}

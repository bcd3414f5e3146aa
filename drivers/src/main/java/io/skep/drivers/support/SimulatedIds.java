package io.skep.drivers.support;

import io.skep.plans.resource.CloudId;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Makes up a simulated host's cloud IDs. A host that stands in for a cloud's host has IDs of that cloud's form. */
public final class SimulatedIds {

    /** The IDs that all hosts have in common. */
    public static final Set<CloudId> SHARED = Set.of(CloudId.ZONE, CloudId.NETWORK_ID, CloudId.SUBNET_ID);

    /** The setting that names the driver. No topology can set it. */
    private static final String STANDS_IN_FOR = "stands_in_for";

    private static final String NUMBER = "%d";
    private static final String UUID = "00000000-0000-4000-8000-%012d";
    private static final String PROJECT = "https://www.googleapis.com/compute/v1/projects/simulated/";

    private static final Map<String, Map<CloudId, String>> FORMS = Map.of(
            "aws",
            Map.of(
                    CloudId.INSTANCE_ID, "i-%017d",
                    CloudId.NETWORK_ID, "vpc-%017d",
                    CloudId.SUBNET_ID, "subnet-%017d",
                    CloudId.SECURITY_GROUP_ID, "sg-%017d"),
            "digitalocean",
            Map.of(CloudId.INSTANCE_ID, NUMBER, CloudId.NETWORK_ID, UUID, CloudId.FIREWALL_ID, UUID),
            "google",
            Map.of(
                    CloudId.INSTANCE_ID, PROJECT + "zones/simulated-zone/instances/simulated-%d",
                    CloudId.NETWORK_ID, PROJECT + "global/networks/simulated",
                    CloudId.SUBNET_ID, PROJECT + "regions/simulated/subnetworks/simulated"),
            "hetzner",
            Map.of(CloudId.INSTANCE_ID, NUMBER, CloudId.NETWORK_ID, NUMBER, CloudId.FIREWALL_ID, NUMBER),
            "openstack",
            Map.of(
                    CloudId.INSTANCE_ID, UUID,
                    CloudId.NETWORK_ID, UUID,
                    CloudId.SUBNET_ID, UUID,
                    CloudId.PORT_ID, UUID,
                    CloudId.SECURITY_GROUP_ID, UUID));

    private SimulatedIds() {}

    /** Returns the settings of a simulated host that stands in for one of another driver. */
    public static Entries standingInFor(String driver) {
        return FORMS.containsKey(driver) ? Entries.NONE.with(STANDS_IN_FOR, Values.text(driver)) : Entries.NONE;
    }

    /** Returns an ID of the machine with this number. */
    public static String of(CloudId id, Entries settings, int machine) {
        boolean shared = SHARED.contains(id);
        String plain = "simulated-" + id.output().replace("_id", "").replace('_', '-') + (shared ? "" : "-%d");
        String form = FORMS.getOrDefault(Values.textOf(settings, STANDS_IN_FOR).orElse(""), Map.of())
                .getOrDefault(id, plain);
        return String.format(Locale.ROOT, form, shared ? 1 : machine);
    }
}

package io.skep.plans.resource;

import io.skep.plans.text.value.Parts;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The outputs by which a host is known to its cloud, spelled as that cloud's Terraform provider expects them. */
public enum CloudId {
    INSTANCE_ID,
    ZONE,
    NETWORK_ID,
    SUBNET_ID,
    PORT_ID,
    SECURITY_GROUP_ID,
    FIREWALL_ID;

    /** Returns the name of the output. */
    public String output() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the names of all of these outputs. */
    public static List<String> outputs() {
        return Stream.of(values()).map(CloudId::output).toList();
    }

    /** Returns a host's other outputs. */
    public static Entries without(Entries outputs) {
        return Parts.withoutKeys(outputs, outputs()::contains);
    }
}

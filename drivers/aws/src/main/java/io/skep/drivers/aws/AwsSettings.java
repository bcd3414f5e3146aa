package io.skep.drivers.aws;

import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Provides typed access to the settings of one host, as defined in {@link AwsSchema}. */
record AwsSettings(Entries entries) {

    private static final long GIB = 1L << 30;

    String region() {
        return text("region")
                .orElseThrow(() -> new IllegalArgumentException("the settings of an aws host have no region"));
    }

    /**
     * Returns the full names of the zones the host may be placed in, such as {@code eu-central-1a}. An empty list
     * allows any zone.
     */
    List<String> zones() {
        return Values.textsOf(entries, "zones").stream()
                .map(zone -> zone.length() == 1 ? region() + zone : zone)
                .toList();
    }

    String instanceType() {
        return text("instance_type").orElse(AwsSchema.DEFAULT_INSTANCE_TYPE);
    }

    String user() {
        return text("user").orElse(AwsSchema.DEFAULT_USER);
    }

    boolean hasPublicAddress() {
        return Values.boolOf(entries, "public_address").orElse(true);
    }

    /** Returns whether skep connects through another host of the topology. */
    boolean usesTopologyJumpHost() {
        return Values.textOf(Values.entriesOf(entries, "jump"), "host").isPresent();
    }

    boolean isDiskEncrypted() {
        return Values.boolOf(entries, "disk_encrypted").orElse(true);
    }

    boolean isEnabled(String setting) {
        return Values.boolOf(entries, setting).orElse(false);
    }

    /** Returns a size setting in GiB. */
    Optional<Integer> gibibytes(String setting) {
        return Values.longOf(entries, setting).map(bytes -> Math.toIntExact(bytes / GIB));
    }

    Optional<Integer> number(String setting) {
        return Values.longOf(entries, setting).map(Math::toIntExact);
    }

    Optional<String> text(String setting) {
        return Values.textOf(entries, setting);
    }

    List<String> texts(String setting) {
        return Values.textsOf(entries, setting);
    }

    SortedMap<String, String> tags() {
        return Values.textMapOf(entries, "tags");
    }
}

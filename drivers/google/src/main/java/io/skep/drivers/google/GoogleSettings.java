package io.skep.drivers.google;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;

/** What was written for a host, with what counts where nothing was; {@link GoogleSchema} tells what each means. */
record GoogleSettings(Entries written) {

    static final String MACHINE_TYPE = "e2-medium";

    private static final long GIBIBYTE = 1L << 30;

    /** Whether it waits for something that does not exist yet. */
    boolean open(String name) {
        return !OpaqueValues.origins(List.of(written.get(name))).isEmpty();
    }

    Optional<String> text(String name) {
        return Values.textOf(written, name);
    }

    List<String> texts(String name) {
        return Values.textsOf(written, name);
    }

    boolean is(String name) {
        return Values.boolOf(written, name).orElse(false);
    }

    /** A size in Google's GB, which are GiB; begun ones count. */
    Optional<Long> gigabytes(String name) {
        return Values.longOf(written, name).map(bytes -> Math.ceilDiv(bytes, GIBIBYTE));
    }

    /** The zone of a host of that name: hosts that end in numbers take turns, others go by their name. Empty where it is not known yet. */
    Optional<String> zone(String host) {
        Optional<String> fixed = text("zone");
        List<String> zones = texts("zones");
        if (fixed.isPresent() || zones.isEmpty()) {
            return fixed;
        }
        String number = host.replaceFirst("^.*?(\\d{0,9})$", "$1");
        CRC32 rest = new CRC32();
        rest.update(host.substring(0, host.length() - number.length()).getBytes(UTF_8));
        long turn = rest.getValue() + (number.isEmpty() ? 0 : Long.parseLong(number));
        return Optional.of(zones.get((int) (turn % zones.size())));
    }

    /** {@code europe-west1} of {@code europe-west1-b}. */
    static String region(String zone) {
        return zone.replaceFirst("-[a-z]$", "");
    }

    String machineType() {
        return text("machine_type").orElse(MACHINE_TYPE);
    }

    String user() {
        return text("user").orElse("skep");
    }

    /** The path of its image, or of the family whose newest image it gets. */
    String image() {
        String images = "projects/" + text("image_project").orElse("debian-cloud") + "/global/images/";
        return text("image")
                // Docker Machine leaves out the first word of the path.
                .map(image -> image.matches("[^/]+/global/images/.+") ? "projects/" + image : image)
                .map(image -> image.contains("/") ? image : images + image)
                .orElse(images + "family/" + text("image_family").orElse("debian-13"));
    }

    String network() {
        String network = text("network").orElse("default");
        return network.contains("/") ? network : "global/networks/" + network;
    }

    Optional<String> subnetwork(String zone) {
        return text("subnetwork")
                .map(name -> name.contains("/") ? name : "regions/" + region(zone) + "/subnetworks/" + name);
    }

    /** Whether skep looks after firewall rules. */
    boolean firewall() {
        return Values.boolOf(written, "firewall").orElse(true);
    }

    /** Whether SSH goes to its private address. */
    boolean privately() {
        return is("private_only") || is("reach_privately") || text("via").isPresent();
    }
}

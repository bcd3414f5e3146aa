package io.skep.drivers.google;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Typed access to a host's driver settings, with defaults for those that are not set. {@link GoogleSchema} describes
 * each setting.
 */
record GoogleSettings(Entries values) {

    static final String DEFAULT_MACHINE_TYPE = "e2-medium";

    private static final long GIBIBYTE = 1L << 30;

    /**
     * Returns whether the setting's value is not known yet because it depends on a resource that does not exist yet.
     */
    boolean isUnknown(String name) {
        return !OpaqueValues.origins(List.of(values.get(name))).isEmpty();
    }

    Optional<String> text(String name) {
        return Values.textOf(values, name);
    }

    List<String> texts(String name) {
        return Values.textsOf(values, name);
    }

    boolean isEnabled(String name) {
        return Values.boolOf(values, name).orElse(false);
    }

    /** Returns a size setting in Google's GB, which are GiB, rounded up. */
    Optional<Long> gigabytes(String name) {
        return Values.longOf(values, name).map(bytes -> Math.ceilDiv(bytes, GIBIBYTE));
    }

    /**
     * Returns the zone for the named host, or empty if it is not known yet. Hosts whose names end in a number are
     * assigned to the zones round-robin; other hosts are assigned by a hash of the name.
     */
    Optional<String> zone(String hostName) {
        Optional<String> explicitZone = text("zone");
        List<String> zones = texts("zones");
        if (explicitZone.isPresent() || zones.isEmpty()) {
            return explicitZone;
        }
        String numericSuffix = hostName.replaceFirst("^.*?(\\d{0,9})$", "$1");
        CRC32 prefixHash = new CRC32();
        prefixHash.update(hostName.substring(0, hostName.length() - numericSuffix.length())
                .getBytes(UTF_8));
        long index = prefixHash.getValue() + (numericSuffix.isEmpty() ? 0 : Long.parseLong(numericSuffix));
        return Optional.of(zones.get((int) (index % zones.size())));
    }

    /** Returns the region of a zone, such as {@code europe-west1} for {@code europe-west1-b}. */
    static String region(String zone) {
        return zone.replaceFirst("-[a-z]$", "");
    }

    String machineType() {
        return text("machine_type").orElse(DEFAULT_MACHINE_TYPE);
    }

    String user() {
        return text("user").orElse("skep");
    }

    /** Returns the path of the image, or of the image family whose newest image is used. */
    String image() {
        String imagesPath = "projects/" + text("image_project").orElse("debian-cloud") + "/global/images/";
        return text("image")
                // Docker Machine omits the leading "projects/".
                .map(image -> image.matches("[^/]+/global/images/.+") ? "projects/" + image : image)
                .map(image -> image.contains("/") ? image : imagesPath + image)
                .orElse(imagesPath + "family/" + text("image_family").orElse("debian-13"));
    }

    String network() {
        String network = text("network").orElse("default");
        return network.contains("/") ? network : "global/networks/" + network;
    }

    Optional<String> subnetwork(String zone) {
        return text("subnetwork")
                .map(name -> name.contains("/") ? name : "regions/" + region(zone) + "/subnetworks/" + name);
    }

    /** Returns whether skep manages the firewall rules. */
    boolean managesFirewall() {
        return Values.boolOf(values, "firewall").orElse(true);
    }

    /** Returns whether SSH connects to the host's private address. */
    boolean usesPrivateAddress() {
        return isEnabled("private_only")
                || isEnabled("reach_privately")
                || text("via").isPresent();
    }

    String networkName() {
        return network().substring(network().lastIndexOf('/') + 1);
    }

    /** Returns the project that owns the network, if its path names one, as in a Shared VPC. */
    Optional<String> networkProject() {
        Matcher path = Pattern.compile("projects/([^/]+)/").matcher(network());
        return path.find() ? Optional.of(path.group(1)) : Optional.empty();
    }
}

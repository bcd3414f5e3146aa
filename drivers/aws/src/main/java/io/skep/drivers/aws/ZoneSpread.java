package io.skep.drivers.aws;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Assigns each host a zone based only on its name, so that an interrupted run makes the same choice again. Numbered
 * names, such as {@code manager-1} to {@code manager-3}, are assigned round-robin. Other names are hashed.
 */
final class ZoneSpread {

    private static final Pattern LAST_NUMBER = Pattern.compile("(\\d{1,9})\\D*$");

    private ZoneSpread() {}

    /**
     * Returns the zone for a host.
     *
     * @param zones the candidate zones; must not be empty
     */
    static String zoneOf(String hostName, List<String> zones) {
        Matcher matcher = LAST_NUMBER.matcher(hostName);
        long index = matcher.find() ? Long.parseLong(matcher.group(1)) : hash(hostName);
        return zones.get((int) (index % zones.size()));
    }

    private static long hash(String hostName) {
        CRC32 crc = new CRC32();
        crc.update(hostName.getBytes(StandardCharsets.UTF_8));
        return crc.getValue();
    }
}

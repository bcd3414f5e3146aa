package io.skep.provision.engine.daemon;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the systemd drop-in that Docker Machine wrote ({@link TlsFiles#MACHINE}). It sets everything through flags, so
 * those settings are lost when the file is removed.
 */
public final class MachineUnit {

    private MachineUnit() {}

    /**
     * Returns a copy of {@code daemon.json} with the data root and storage driver from the unit's flags, so that
     * containers, images and volumes are still found.
     */
    public static ObjectNode storageKept(String unit, ObjectNode daemon) {
        ObjectNode kept = daemon.deepCopy();
        flag(unit, "--data-root|--graph|--?g").ifPresent(root -> kept.put("data-root", root));
        flag(unit, "--storage-driver").ifPresent(driver -> kept.put("storage-driver", driver));
        return kept;
    }

    private static Optional<String> flag(String unit, String names) {
        return Pattern.compile("\\s(?:" + names + ")[= ]([^\\s-]\\S*)")
                .matcher(unit)
                .results()
                .map(flag -> flag.group(1))
                .reduce((_, last) -> last);
    }
}

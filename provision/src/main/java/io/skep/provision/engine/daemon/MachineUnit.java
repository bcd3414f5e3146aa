package io.skep.provision.engine.daemon;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the systemd drop-in that Docker Machine wrote ({@link TlsFiles#MACHINE_DROP_IN}). It sets everything through flags, so
 * those settings are lost when the file is removed.
 */
public final class MachineUnit {

    private MachineUnit() {}

    /**
     * Returns a copy of {@code daemon.json} with the data root and storage driver from the unit's flags, so that
     * containers, images and volumes are still found.
     */
    public static ObjectNode preserveStorage(String unit, ObjectNode daemon) {
        ObjectNode result = daemon.deepCopy();
        flagValue(unit, "--data-root|--graph|--?g").ifPresent(root -> result.put("data-root", root));
        flagValue(unit, "--storage-driver").ifPresent(driver -> result.put("storage-driver", driver));
        return result;
    }

    private static Optional<String> flagValue(String unit, String names) {
        return Pattern.compile("\\s(?:" + names + ")[= ]([^\\s-]\\S*)")
                .matcher(unit)
                .results()
                .map(flag -> flag.group(1))
                .reduce((_, last) -> last);
    }
}

package io.skep.provision.engine.daemon;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** What Docker Machine made of an engine's service ({@link TlsFiles#MACHINE}): all settings are flags there, and go when the file goes. */
public final class MachineUnit {

    private MachineUnit() {}

    /** A copy of {@code daemon.json} that says where containers, images and volumes are, as far as the unit's flags did. */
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

package io.skep.provision.engine.daemon;

import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the systemd drop-in that Docker Machine wrote ({@link TlsFiles#MACHINE_DROP_IN}). Docker Machine configures
 * dockerd only through the flags in that file, so its settings are lost when skep removes it.
 */
public final class DockerMachineDropIn {

    private DockerMachineDropIn() {}

    /**
     * Returns a copy of {@code daemon.json} with the data root and storage driver from the drop-in's flags, so that the
     * engine still finds its containers, images and volumes.
     */
    public static ObjectNode preserveStorage(String dropIn, ObjectNode daemon) {
        ObjectNode result = daemon.deepCopy();
        flagValue(dropIn, "--data-root|--graph|--?g").ifPresent(root -> result.put("data-root", root));
        flagValue(dropIn, "--storage-driver").ifPresent(driver -> result.put("storage-driver", driver));
        return result;
    }

    private static Optional<String> flagValue(String dropIn, String names) {
        return Pattern.compile("\\s(?:" + names + ")[= ]([^\\s-]\\S*)")
                .matcher(dropIn)
                .results()
                .map(flag -> flag.group(1))
                .reduce((_, last) -> last);
    }
}

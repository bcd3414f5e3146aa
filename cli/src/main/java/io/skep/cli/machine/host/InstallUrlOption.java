package io.skep.cli.machine.host;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.provision.engine.installer.script.InstallUrl;
import java.util.Optional;

/**
 * What {@code --engine-install-url} says of a machine's first engine.
 *
 * @param url as it was typed
 */
public record InstallUrlOption(String url) {

    /** Stands in every record where nothing was typed, and means the system's packages. */
    public static final String USUAL = "https://get.docker.com";

    static InstallUrlOption of(MachineConfig machine) {
        return new InstallUrlOption(machine.text("HostOptions", "EngineOptions", "InstallURL"));
    }

    /** Whether the machine's image brings its engine: none is installed then. */
    boolean none() {
        return url.equals("none");
    }

    /** The user's own script, where one is named. */
    Optional<InstallUrl> script() {
        return url.isEmpty() || url.equals(USUAL) || none() ? Optional.empty() : Optional.of(new InstallUrl(url));
    }
}

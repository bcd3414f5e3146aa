package io.skep.cli.machine.host.engine;

import io.skep.cli.machine.store.MachineConfig;
import io.skep.provision.engine.installer.script.InstallUrl;
import java.util.Optional;

/**
 * The value of {@code --engine-install-url}, which determines how a machine's engine is first installed.
 *
 * @param url the value as given on the command line
 */
public record InstallUrlOption(String url) {

    /** The value that is stored if the flag is not set. It selects the distribution's packages. */
    public static final String DEFAULT_URL = "https://get.docker.com";

    public static InstallUrlOption of(MachineConfig machine) {
        return new InstallUrlOption(machine.text("HostOptions", "EngineOptions", "InstallURL"));
    }

    /** Returns whether the machine's image already includes an engine, so that none is installed. */
    public boolean isNone() {
        return url.equals("none");
    }

    /** Returns the custom install script, if the value names one. */
    public Optional<InstallUrl> script() {
        return url.isEmpty() || url.equals(DEFAULT_URL) || isNone()
                ? Optional.empty()
                : Optional.of(new InstallUrl(url));
    }
}

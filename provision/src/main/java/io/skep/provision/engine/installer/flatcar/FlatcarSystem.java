package io.skep.provision.engine.installer.flatcar;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * The installer for Flatcar, which ships the engine and updates it with the operating system. skep adopts and
 * configures that engine but has nothing to install. Requesting another version produces an error that explains why.
 */
public final class FlatcarSystem implements EngineInstaller {

    @Override
    public boolean supports(HostFacts facts) {
        return facts.system().equals("flatcar") && facts.usesSystemd();
    }

    @Override
    public String source() {
        return "packages, because Flatcar ships it with the operating system";
    }

    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return Command.mutating("true");
    }

    @Override
    public Command listVersions() {
        return Command.readOnly("true");
    }

    @Override
    public List<String> parseVersions(String listing) {
        return List.of();
    }

    /** Returns a command that always fails. It is never run, because there is no version to select. */
    @Override
    public Command install(Optional<String> version, String listing) {
        return Command.mutating("false");
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("false");
    }
}

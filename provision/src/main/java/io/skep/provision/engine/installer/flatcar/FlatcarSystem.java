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
    public boolean fits(HostFacts facts) {
        return facts.system().equals("flatcar") && facts.systemd();
    }

    @Override
    public String source() {
        return "packages, because Flatcar ships it with the operating system";
    }

    @Override
    public Command lost() {
        return Command.reading("true");
    }

    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return Command.changing("true");
    }

    @Override
    public Command offer() {
        return Command.reading("true");
    }

    @Override
    public List<String> versions(String printed) {
        return List.of();
    }

    /** Returns a command that always fails. It is never run, because there is no version to select. */
    @Override
    public Command install(Optional<String> version, String printed) {
        return Command.changing("false");
    }

    @Override
    public Command came() {
        return Command.reading("false");
    }

    @Override
    public Command release() {
        return Command.changing("true");
    }
}

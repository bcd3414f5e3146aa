package io.skep.provision.engine.installer.flatcar;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * The engine that Flatcar has from the start and renews with the whole system: it is adopted and configured, and there is none to install. Asked
 * for another version, its host is told of with the reason.
 */
public final class FlatcarSystem implements EngineInstaller {

    @Override
    public boolean fits(HostFacts facts) {
        return facts.system().equals("flatcar") && facts.systemd();
    }

    @Override
    public String source() {
        return "packages: on Flatcar it is a part of the system";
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

    /** Never sent, since there is no version to choose; it fails where somebody does. */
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

package io.skep.provision.engine.installer.registry;

import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.alpine.AlpinePackages;
import io.skep.provision.engine.installer.arch.ArchPackages;
import io.skep.provision.engine.installer.debian.DebianPackages;
import io.skep.provision.engine.installer.flatcar.FlatcarSystem;
import io.skep.provision.engine.installer.rpm.RpmPackages;
import io.skep.provision.engine.installer.suse.SusePackages;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The default installer for each distribution, in lookup order with the more specific ones first. */
public final class Installers {

    private static final List<EngineInstaller> ALL = Stream.concat(
                    Stream.of(
                            new DebianPackages(),
                            new SusePackages(),
                            new AlpinePackages(),
                            new ArchPackages(),
                            new FlatcarSystem()),
                    RpmPackages.all().stream())
            .toList();

    private Installers() {}

    /** Returns the first installer that supports the host. */
    public static Optional<EngineInstaller> find(HostFacts facts) {
        return ALL.stream().filter(installer -> installer.supports(facts)).findFirst();
    }

    /** Returns a message that explains why no installer supports the host. */
    public static String unsupportedReason(HostFacts facts) {
        return "skep can install Docker Engine on Debian, Ubuntu, RHEL and its derivatives, Fedora, Amazon Linux, "
                + "SUSE, Alpine and Arch; this host runs " + facts.displayName() + " with "
                + (facts.init().isEmpty() ? "an unknown init system" : facts.init()) + " and "
                + (facts.packageManager().isEmpty() ? "no known package manager" : facts.packageManager());
    }
}

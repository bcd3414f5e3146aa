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

/** The installers, in the order in which they are asked: special ones first. */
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

    /** The first that fits a host. */
    public static Optional<EngineInstaller> find(HostFacts facts) {
        return ALL.stream().filter(installer -> installer.fits(facts)).findFirst();
    }

    /** Why none fits a host, for people. */
    public static String unfit(HostFacts facts) {
        return "Docker Engine can be installed on Debian, Ubuntu, RHEL and its kin, Fedora, Amazon Linux, SUSE, Alpine and Arch; this is "
                + facts.shown() + " with "
                + (facts.init().isEmpty() ? "an unknown init" : facts.init())
                + " and " + (facts.packages().isEmpty() ? "no known package tool" : facts.packages());
    }
}

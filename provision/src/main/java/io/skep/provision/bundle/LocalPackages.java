package io.skep.provision.bundle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Downloads the distribution's engine packages with the local apt, for hosts that run the same operating system. It
 * installs nothing and does not require root.
 */
record LocalPackages(LocalPrograms programs) {

    private static final String PROGRAM = "docker-cli";

    /**
     * Downloads the engine packages and all their dependencies. Packages that are installed locally are included,
     * because a host may be missing any of them.
     */
    void fetch(Path folder) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of(
                "apt-get",
                "-q",
                "-y",
                "-o",
                "Dir::State::status=/dev/null",
                "-o",
                "Dir::Cache::archives=" + folder + "/",
                "-o",
                "Dir::Cache::pkgcache=",
                "-o",
                "Dir::Cache::srcpkgcache=",
                "-o",
                "Debug::NoLocking=true",
                "-o",
                "APT::Install-Recommends=false",
                "install",
                "--download-only",
                "docker.io",
                "iptables",
                "ca-certificates"));
        // Since Debian 13, the CLI is a separate package.
        if (!programs.printed(List.of("apt-cache", "madison", PROGRAM)).isEmpty()) {
            words.add(PROGRAM);
        }
        programs.told().accept("downloading docker.io and its dependencies");
        programs.printed(words);
    }
}

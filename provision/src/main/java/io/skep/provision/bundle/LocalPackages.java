package io.skep.provision.bundle;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Downloads the distribution's engine packages with the local apt, for hosts that run the same operating system. It
 * installs nothing and does not require root.
 */
record LocalPackages(LocalPrograms programs) {

    private static final String CLI_PACKAGE = "docker-cli";

    /**
     * Downloads the engine packages and all their dependencies. Packages that are installed locally are included,
     * because a host may be missing any of them.
     */
    void download(Path directory) throws InterruptedException {
        List<String> args = new ArrayList<>(List.of(
                "apt-get",
                "-q",
                "-y",
                "-o",
                "Dir::State::status=/dev/null",
                "-o",
                "Dir::Cache::archives=" + directory + "/",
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
                "apparmor",
                "iptables",
                "ca-certificates"));
        // Since Debian 13, the CLI is a separate package.
        if (!programs.runOrThrow(List.of("apt-cache", "madison", CLI_PACKAGE)).isEmpty()) {
            args.add(CLI_PACKAGE);
        }
        programs.progress().accept("downloading docker.io and its dependencies");
        programs.runOrThrow(args);
    }
}

package io.skep.provision.engine.installer.script;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;

/**
 * Docker Machine's {@code --engine-install-url}: a script that a host without an engine fetches and runs as root. Nothing tells what it must
 * hold, so topologies take an {@link InstallScript} instead.
 *
 * @param url where the host fetches it from
 */
public record InstallUrl(String url) {

    /** Runs it once it has arrived whole. It stays on the host until it has succeeded, so that one that failed half-way runs again. */
    public Command install(HostFacts facts) {
        return PackageScript.of(
                InstallerFile.REFUSE + PackageScript.settled(facts) + """
                packed=/var/lib/skep/install-url.sh
                mkdir -p /var/lib/skep
                exec 9> "$packed.lock"
                flock 9
                if [ ! -e "$packed" ] && command -v docker > /dev/null; then exit 0; fi
                %s
                DEBIAN_FRONTEND=noninteractive sh "$packed" 9>&- && rm "$packed"
                """.formatted(InstallerFile.fetching(url)));
    }
}

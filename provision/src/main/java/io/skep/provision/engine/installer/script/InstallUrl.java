package io.skep.provision.engine.installer.script;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.facts.HostFacts;

/**
 * Implements Docker Machine's {@code --engine-install-url}: a host without an engine downloads a script and runs it as
 * root. The script's content is not verified, so topologies use {@link InstallScript} instead.
 *
 * @param url the URL that the host downloads the script from
 */
public record InstallUrl(String url) {

    /**
     * Returns a command that runs the script once it is fully downloaded. The script stays on the host until it
     * succeeds, so a partial installation is retried.
     */
    public Command install(HostFacts facts) {
        return PackageScript.of(InstallerFile.REFUSE_FUNCTION
                + PackageScript.waitForCloudInit(facts)
                + """
                packed=/var/lib/skep/install-url.sh
                mkdir -p /var/lib/skep
                exec 9> "$packed.lock"
                flock 9
                if [ ! -e "$packed" ] && command -v docker > /dev/null; then exit 0; fi
                %s
                sh "$packed" 9>&- && rm "$packed"
                """.formatted(InstallerFile.downloadScript(url)));
    }
}

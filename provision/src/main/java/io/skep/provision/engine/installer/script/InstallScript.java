package io.skep.provision.engine.installer.script;

import io.skep.plans.remote.Command;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.InstallerFile;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.installer.UploadedFile;
import io.skep.provision.facts.HostFacts;
import java.util.List;
import java.util.Optional;

/**
 * Installs or upgrades the engine with a user-supplied shell script. The script runs as root with the requested version
 * in {@code VERSION}, and must create a {@code docker.service} unit. The result is verified by the version of the
 * running engine. The script stays on the host for rollbacks.
 *
 * <p>The script is responsible for any version hold.
 *
 * @param script the script's location and checksum
 * @param version the requested version; empty if any version is acceptable
 */
public record InstallScript(InstallerFile script, String version) implements EngineInstaller.FromFile {

    /** The marker file that is created when a script starts, and contains "done" once the script has succeeded. */
    public static final String STATUS_FILE = "/var/lib/skep/engine-script";

    /** The path prefix of install scripts on a host. */
    public static final String SCRIPT_PATH_PREFIX = "/var/lib/skep/archives/install-";

    @Override
    public boolean supports(HostFacts facts) {
        return facts.usesSystemd();
    }

    @Override
    public String source() {
        return "the script " + script.location();
    }

    @Override
    public Optional<UploadedFile> requiredUpload() {
        return script.upload(remotePath(), Command.readOnly("test", "-e", remotePath()));
    }

    @Override
    public Command prepare(HostFacts facts, boolean forceUpdate) {
        return PackageScript.of(InstallerFile.REFUSE_FUNCTION
                + PackageScript.waitForCloudInit(facts)
                + script.fetchAndVerifyScript(remotePath()));
    }

    /** Reports the requested version as available, because a script cannot be queried for its versions. */
    @Override
    public Command listVersions() {
        return Command.readOnly("echo", version.isEmpty() ? "any" : version);
    }

    @Override
    public List<String> parseVersions(String listing) {
        return listing.lines().toList();
    }

    @Override
    public boolean satisfies(String requested, String available) {
        return requested.equals(available);
    }

    @Override
    public Command install(Optional<String> exact, String listing) {
        return PackageScript.of("""
                export VERSION=%1$s
                echo begun > %3$s
                sh %2$s || exit 1
                echo done > %3$s
                """.formatted(Command.quoteAll(List.of(exact.orElse(""))), remotePath(), STATUS_FILE));
    }

    @Override
    public Command checkOrigin() {
        return Command.readOnly("test", "-e", STATUS_FILE);
    }

    /** Succeeds only if the script finished, so that an interrupted script runs again. */
    @Override
    public Command checkUpToDate() {
        return Command.readOnly("grep", "-qx", "done", STATUS_FILE);
    }

    private String remotePath() {
        return SCRIPT_PATH_PREFIX + script.shortChecksum() + ".sh";
    }
}

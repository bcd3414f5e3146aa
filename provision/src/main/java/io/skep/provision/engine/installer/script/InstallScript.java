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
 * @param script the script's location and checksum
 * @param version the requested version; empty if any version is acceptable
 */
public record InstallScript(InstallerFile script, String version) implements EngineInstaller {

    /** The marker file that is created when a script starts, and contains "done" once the script has succeeded. */
    public static final String DONE = "/var/lib/skep/engine-script";

    /** The path prefix of install scripts on a host. */
    public static final String FILES = "/var/lib/skep/archives/install-";

    @Override
    public boolean fits(HostFacts facts) {
        return facts.systemd();
    }

    @Override
    public String source() {
        return "the script " + script.location();
    }

    @Override
    public Optional<UploadedFile> brings() {
        return script.brought(there(), Command.reading("test", "-e", there()));
    }

    @Override
    public Command lost() {
        return Command.reading("true");
    }

    @Override
    public Command prepare(HostFacts facts, boolean anew) {
        return PackageScript.of(InstallerFile.REFUSE + PackageScript.settled(facts) + script.arriving(there()));
    }

    @Override
    public boolean renewable() {
        return false;
    }

    /** Reports the requested version as available, because a script cannot be queried for its versions. */
    @Override
    public Command offer() {
        return Command.reading("echo", version.isEmpty() ? "any" : version);
    }

    @Override
    public List<String> versions(String printed) {
        return printed.lines().toList();
    }

    @Override
    public boolean fits(String wanted, String offered) {
        return wanted.equals(offered);
    }

    @Override
    public Command install(Optional<String> exact, String printed) {
        return PackageScript.of("""
                export DEBIAN_FRONTEND=noninteractive VERSION=%1$s
                echo begun > %3$s
                sh %2$s || exit 1
                echo done > %3$s
                """.formatted(Command.quoted(List.of(exact.orElse(""))), there(), DONE));
    }

    @Override
    public Command came() {
        return Command.reading("test", "-e", DONE);
    }

    /** Succeeds only if the script finished, so that an interrupted script runs again. */
    @Override
    public Command current() {
        return Command.reading("grep", "-qx", "done", DONE);
    }

    /** Returns a no-op, because the script is responsible for any version hold. */
    @Override
    public Command release() {
        return Command.changing("true");
    }

    private String there() {
        return FILES + script.sha256().substring(0, 16) + ".sh";
    }
}

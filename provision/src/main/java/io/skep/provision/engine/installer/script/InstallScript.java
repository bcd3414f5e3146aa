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
 * A shell script that installs or upgrades an engine by whatever means, as root, with the wanted version in the variable {@code VERSION}. It has to
 * leave a unit {@code docker.service}; what it installed is judged by the version that runs. The script stays on the host, to go back with.
 *
 * @param script where it is
 * @param version that is asked for; empty where any will do
 */
public record InstallScript(InstallerFile script, String version) implements EngineInstaller {

    /** There once a script has begun to install an engine, and says "done" once it has. */
    public static final String DONE = "/var/lib/skep/engine-script";

    /** How the paths of scripts on a host begin. */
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

    /** Nobody knows what a script has to offer: it is taken to have what is asked for. */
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

    /** One that was broken off runs again. */
    @Override
    public Command current() {
        return Command.reading("grep", "-qx", "done", DONE);
    }

    /** What keeps it from being upgraded is the script's affair. */
    @Override
    public Command release() {
        return Command.changing("true");
    }

    private String there() {
        return FILES + script.sha256().substring(0, 16) + ".sh";
    }
}

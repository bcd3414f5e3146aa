package io.skep.provision.engine.step;

import io.skep.plans.effect.Effect;
import io.skep.plans.effect.RequiresEffect;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.installer.EngineInstaller;
import io.skep.provision.engine.installer.registry.Installers;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;

/** Provides the commands that upgrade a system's packages. Held packages, such as the engine's, are not upgraded. */
public final class SystemPatches {
    /** The file that holds the {@code patch_level} last applied to the host. */
    static final String LEVEL_FILE = "/var/lib/skep/patch-level";

    /** A marker file on a memory file system, which disappears when the host reboots. */
    static final String REBOOT_MARKER = "/run/skep-rebooting";

    /**
     * Succeeds if a package requests a reboot, a kernel was installed after the last boot, or needrestart finds services
     * that run replaced code, which it then prints. skep's package runs keep needrestart from restarting those.
     */
    public static final Command REBOOT_REQUIRED = Command.readOnly("sh", "-c", """
            if command -v needrestart > /dev/null; then
              needrestart -b -l 2> /dev/null | sed -n 's/^NEEDRESTART-SVC: //p' | grep . && exit 0
            fi
            if [ -e /run/reboot-required ] || [ -e /run/reboot-needed ]; then exit 0; fi
            started=$(sed -n 's/^btime //p' /proc/stat)
            for kernel in /boot/vmlinu*; do
              if [ -e "$kernel" ] && [ "$(stat -c %Z "$kernel")" -gt "$started" ]; then exit 0; fi
            done
            exit 1
            """);

    /** Returns immediately and reboots the host a moment later. */
    @RequiresEffect({Effect.RestartsMachine.class, Effect.StartsMachine.class})
    public static final Command REBOOT = Command.mutating("sh", "-c", """
            touch %s || exit 1
            if [ -d /run/systemd/system ]; then exec systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1 systemctl start reboot.target --job-mode=replace-irreversibly --no-block; fi
            setsid sh -c 'sleep 1; reboot' < /dev/null > /dev/null 2>&1 &
            """.formatted(REBOOT_MARKER));

    private SystemPatches() {}

    /**
     * Returns the long-running command that upgrades the packages, or empty if the system has no package manager that
     * supports holds.
     */
    @RequiresEffect({Effect.RestartsMachine.class, Effect.StartsMachine.class})
    static Optional<Command> upgradeCommand(HostFacts facts) {
        return Installers.find(facts).orElse(null) instanceof EngineInstaller.WithSystemUpgrade installer
                ? Optional.of(installer.upgradeSystem(facts))
                : Optional.empty();
    }

    /** Returns the patch level last applied to a host, or an empty string if skep never patched it. */
    public static String readLevel(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return EngineFiles.readText(host, LEVEL_FILE);
    }
}

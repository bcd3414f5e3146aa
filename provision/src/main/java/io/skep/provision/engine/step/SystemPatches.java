package io.skep.provision.engine.step;

import io.skep.plans.remote.Command;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.EngineFiles;
import io.skep.provision.engine.installer.registry.Installers;
import io.skep.provision.facts.HostFacts;
import java.util.Optional;

/** The commands that bring a system's packages up to date, but for those that are held, as the engine's are. Pure. */
public final class SystemPatches {
    /** Holds the {@code patch_level} that the host has reached. */
    static final String LEVEL = "/var/lib/skep/patch-level";

    /** Lies in memory, so that it is gone once the system has started anew. */
    static final String REBOOTING = "/run/skep-rebooting";

    /** Succeeds where packages ask for a new start, or a kernel came after the last one. */
    public static final Command OUTDATED = Command.reading("sh", "-c", """
            if [ -e /run/reboot-required ] || [ -e /run/reboot-needed ]; then exit 0; fi
            started=$(sed -n 's/^btime //p' /proc/stat)
            for kernel in /boot/vmlinu*; do
              if [ -e "$kernel" ] && [ "$(stat -c %Z "$kernel")" -gt "$started" ]; then exit 0; fi
            done
            exit 1
            """);

    /** Answers first, and goes down a moment later. */
    public static final Command REBOOT = Command.changing("sh", "-c", """
            touch %s || exit 1
            if [ -d /run/systemd/system ]; then exec systemd-run --quiet --on-active=1 --timer-property=AccuracySec=1 systemctl start reboot.target --job-mode=replace-irreversibly --no-block; fi
            setsid sh -c 'sleep 1; reboot' < /dev/null > /dev/null 2>&1 &
            """.formatted(REBOOTING));

    private SystemPatches() {}

    /** Long: installs what is newer; empty on a system that does not do so by packages that can be held. */
    static Optional<Command> upgrade(HostFacts facts) {
        return Installers.find(facts).flatMap(installer -> installer.patch(facts));
    }

    /** The level that a host has reached; empty where skep never patched it. */
    public static String level(ReadOnlyConnection host) throws RemoteException, InterruptedException {
        return EngineFiles.text(host, LEVEL);
    }
}

package io.skep.provision.engine.step.prepare;

import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.provision.engine.daemon.EngineHost;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.engine.spec.EngineSpec;
import io.skep.provision.facts.HostFacts;
import java.util.Set;

/**
 * Installs the netfilter modules that the RHEL 10 family keeps in a separate package. The engine cannot start without
 * xt_addrtype, whatever its source and whichever user runs it.
 */
public final class KernelModules {
    private static final Set<String> SYSTEMS = Set.of("rhel", "centos", "rocky", "almalinux", "ol");

    /**
     * Installs the modules unless they are present. It requests the package for the running kernel,
     * because the newest package would help only after a reboot.
     */
    static final String SCRIPT = """
            present() { [ -d /sys/module/xt_addrtype ] || modprobe -nq xt_addrtype; }
            present && exit 0
            dnf -y install "kernel-modules-extra-$(uname -r)" && present
            """;

    private KernelModules() {}

    /**
     * Installs the modules if they are missing. Does nothing on systems other than RHEL 10 or later
     * and its derivatives, or if the engine is configured not to use iptables.
     */
    public static void ensure(EngineHost host, HostFacts facts, EngineSpec spec)
            throws RemoteException, InterruptedException {
        boolean usesIptables = spec.knownOptions().require().iptables().mayBe(true)
                && !spec.knownOptions()
                        .require()
                        .firewallBackend()
                        .known()
                        .orElse("")
                        .equals("nftables");
        if (!usesIptables
                || !SYSTEMS.contains(facts.system())
                || !facts.version().matches("[1-9]\\d(\\..*)?")) {
            return;
        }
        Command command = PackageScript.of(PackageScript.waitForCloudInit(facts) + SCRIPT);
        CommandResult result = host.runDetached("modules", command);
        if (!result.isSuccess()) {
            throw new UserError(
                    host.name() + ": Docker Engine needs the kernel module xt_addrtype, and"
                            + " kernel-modules-extra-" + facts.kernel() + " could not be installed: "
                            + PackageScript.summarizeErrors(result.stdout()),
                    new NextStep.RunOnHost(host.name(), "sudo dnf install kernel kernel-modules-extra"),
                    NextStep.manual("Reboot " + host.name() + "."));
        }
    }
}

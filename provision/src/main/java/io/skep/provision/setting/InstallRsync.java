package io.skep.provision.setting;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.config.ImpliedPackage;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import io.skep.provision.engine.installer.PackageScript;
import io.skep.provision.setting.core.SettingFacts;
import io.skep.provision.setting.core.SettingScript;
import io.skep.provision.setting.kind.PackageSetting;
import java.time.Duration;
import java.util.List;

/**
 * Installs rsync on a host that is about to send or receive an implied volume. It is no {@code package} resource, because the host may
 * have left the topology. So it stays installed.
 *
 * @param address the volume that moves
 */
public record InstallRsync(Address address, Address host) implements Step.Harmless {

    private static final String PROGRAM = ImpliedPackage.RSYNC.program();

    public static List<Step> before(Address volume, Address host) {
        return List.of(new InstallRsync(volume, host));
    }

    @Override
    public Address target() {
        return host;
    }

    @Override
    public String title() {
        return "Install rsync on " + host.label() + " if it is missing";
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        if (isInstalled(context)) {
            return Entries.NONE;
        }
        Command install = SettingScript.detached(query(List.of(List.of("install_packages", PROGRAM))));
        CommandResult result = context.connect(host).runDetached(context.stepId(), install, _ -> {});
        if (!result.isSuccess()) {
            throw new RemoteException(
                            "cannot install rsync on " + host.label() + ", which the move of " + address + " needs: "
                                    + PackageScript.summarizeErrors(result.stdout()),
                            /* retryable= */ false)
                    .advising(NextStep.manual("Install rsync on " + host.label() + "."), NextStep.skep("apply"));
        }
        return Entries.NONE;
    }

    private boolean isInstalled(ApplyContext context) throws RemoteException, InterruptedException {
        Command read = SettingScript.read(
                List.of(query(List.of(List.of("say_host", PROGRAM), List.of("say_provided", PROGRAM, "false")))));
        return SettingFacts.parse(context.connect(host).query(read).stdout()).stream()
                .anyMatch(facts -> facts.isSimulated() || facts.has("provided"));
    }

    private static SettingScript.Query query(List<List<String>> calls) {
        return new SettingScript.Query(PackageSetting.functions(), calls, Duration.ZERO);
    }
}

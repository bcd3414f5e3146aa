package io.skep.drivers.host.login;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.Site;
import io.skep.drivers.host.HostSpec;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.remote.Connection;
import io.skep.plans.remote.ReadOnlyConnection;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Makes a host accept the current SSH key instead of the retired ones. It revokes those only after the current key alone has logged in. */
record SwitchLoginKey(Address address) implements Step.Harmless {
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(30);

    @Override
    public Address target() {
        return address.host();
    }

    @Override
    public String title() {
        return "Revoke skep's old SSH keys on " + address.label();
    }

    @Override
    public Entries run(ApplyContext context) throws RemoteException, InterruptedException {
        LoginScript script = LoginScript.of(context, context.outputs(target()));
        if (script.retired().isEmpty()) {
            return Entries.NONE;
        }
        Connection host = context.connect(target());
        if (script.current().isEmpty()) {
            if (script.findsRetiredKey(host)) {
                script.revoke(host);
            }
            return Entries.NONE;
        }
        Path current = LoginScript.keyFile(context, context.outputs(target())).orElseThrow();
        updateCloud(context);
        script.authorize(host);
        context.retry(
                LOGIN_TIMEOUT,
                "cannot log in to " + address.label() + " with the new SSH key",
                () -> logIn(context, current));
        script.revoke(host);
        for (Path retired :
                GeneratedKeys.retiredSshKeys(current).stream().limit(1).toList()) {
            if (context.retry(
                    LOGIN_TIMEOUT,
                    "cannot test the old SSH key on " + address.label(),
                    () -> admits(context, retired))) {
                throw new UserError(
                        address.label() + " still accepts the SSH key " + retired
                                + ", although skep has removed it from" + " authorized_keys.",
                        NextStep.manual(
                                "Remove the key from the source that sshd's AuthorizedKeysCommand reads, or add it"
                                        + " to the file that RevokedKeys names."),
                        NextStep.skep("apply"));
            }
        }
        return Entries.NONE;
    }

    private void updateCloud(ApplyContext context) throws RemoteException, InterruptedException {
        HostSpec spec = HostSpec.of(target(), context.plannedSpec(target()));
        Driver driver = Drivers.named(spec.driver());
        if (!driver.adopts() && !spec.driver().equals(VmReference.DRIVER)) {
            driver.updateLoginKey(
                    Site.of(context, spec.settings()), new HostTag(context.ownership(), target(), spec.name()));
        }
    }

    private boolean admits(ApplyContext context, Path key) throws RemoteException, InterruptedException {
        try {
            logIn(context, key);
            return true;
        } catch (RemoteException failure) {
            if (failure.retryable()) {
                throw failure;
            }
            return false;
        }
    }

    /** Logs in with one key and nothing else, on a connection of its own. */
    private ReadOnlyConnection logIn(ApplyContext context, Path key) throws RemoteException, InterruptedException {
        Entries outputs = context.outputs(target())
                .updatedWith(Entries.of(Map.of(
                        "key",
                        Values.text(key.toString()),
                        LocalPaths.EXTRA_KEYS,
                        Values.texts(List.of(key.toString())),
                        "fallback_keys",
                        Value.NOTHING,
                        "password",
                        Value.NOTHING)));
        return context.connectReadOnly(target(), outputs);
    }
}

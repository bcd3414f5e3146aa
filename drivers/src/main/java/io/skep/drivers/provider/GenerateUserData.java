package io.skep.drivers.provider;

import io.skep.drivers.CloudInit;
import io.skep.drivers.LoginKey;
import io.skep.drivers.Site;
import io.skep.drivers.SshKey;
import io.skep.drivers.support.VmReference;
import io.skep.plans.apply.ApplyContext;
import io.skep.plans.core.model.Step;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.object.StoredSecret;
import io.skep.plans.resource.Address;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The step that creates a {@code cloud_init} resource. It generates an SSH host key, and the user
 * data that installs that key and skep's login key.
 *
 * <p>Each run generates a different host key. Repeating the step after a crash is still safe,
 * because no VM gets the user data before the step's result is in the journal.
 */
public record GenerateUserData(Address address, Entries spec) implements Step.Harmless, Step.OnResource {

    private record Spec(Optional<String> hostname, String user, List<String> parts) {
        private static final SpecReader<Spec> READER = SpecReader.of(Spec.class, CloudInitType.SCHEMA);
    }

    @Override
    public String title() {
        return "Generate the keys and user data of " + address;
    }

    @Override
    public Entries run(ApplyContext context) {
        Spec given = Spec.READER.read(context.resolve(spec));
        LoginKey loginKey = new LoginKey(Site.of(context, Entries.NONE), VmReference.DRIVER);
        String authorizedKey = loginKey.ensure();
        SshKey hostKey = SshKey.generate("skep-host");
        CloudInit init = new CloudInit(given.hostname().orElse(address.label()), given.user(), hostKey, authorizedKey);
        String userData = given.parts().isEmpty()
                ? init.userData()
                : init.userData(given.parts().toArray(String[]::new));
        return Entries.of(Map.of(
                "user", Values.text(given.user()),
                "key",
                        Values.text(new LocalPaths(context.directory())
                                .toPortable(loginKey.file().toAbsolutePath().toString())),
                "authorized_key", Values.text(authorizedKey),
                "host_key", Values.text(hostKey.publicLine()),
                "private_host_key",
                        StoredSecret.ofHostKey(new String(hostKey.privateFile(), StandardCharsets.US_ASCII)),
                "user_data",
                        OpaqueValues.containsSecret(context.resolveDeferred(spec))
                                ? StoredSecret.of(Values.text(userData))
                                : StoredSecret.ofHostKey(userData)));
    }
}

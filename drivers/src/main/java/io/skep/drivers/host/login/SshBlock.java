package io.skep.drivers.host.login;

import io.skep.drivers.host.HostSpec;
import io.skep.drivers.registry.Drivers;
import io.skep.plans.core.config.BlockType;
import io.skep.plans.core.config.EvaluatedBlock;
import io.skep.plans.core.config.SensitiveAttributes;
import io.skep.plans.core.model.Resource;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.Attribute;
import io.skep.plans.schema.Schema;
import io.skep.plans.schema.Type;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.util.List;
import java.util.SortedMap;

/** The unlabeled {@code ssh { ... }} block, which rotates the SSH keys that skep has generated. */
public final class SshBlock implements BlockType {
    private static final Schema SCHEMA = Schema.EMPTY.withBlock(
            "rotate",
            false,
            false,
            Schema.of(Attribute.optional(
                            "key",
                            new Type.Text(),
                            "Set or change this value to replace the SSH key that skep generated, on every host.")
                    .neededToPlan()));

    @Override
    public String name() {
        return SshKeysType.ADDRESS.kind();
    }

    @Override
    public boolean hasLabel() {
        return false;
    }

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public List<Resource> resources(EvaluatedBlock block) {
        Value rotation = Values.entriesOf(block.body(), "rotate").get("key");
        SensitiveAttributes.reject(block, "rotate.key", rotation);
        return rotation instanceof Value.Nothing
                ? List.of()
                : List.of(new Resource(
                        SshKeysType.ADDRESS,
                        Entries.NONE.with(SshKeysType.ROTATION, rotation),
                        block.dependencies(),
                        block.range().toString()));
    }

    /** Adds a login for each host that may accept a generated key, if the topology rotates those. */
    public static void addLogins(SortedMap<Address, Resource> resources) {
        Resource keys = resources.get(SshKeysType.ADDRESS);
        if (keys == null) {
            return;
        }
        List.copyOf(Address.ofKind(resources, Kinds.HOST).values()).stream()
                .filter(SshBlock::mayHaveGeneratedKey)
                .map(host -> LoginType.resource(host, keys))
                .forEach(login -> resources.put(login.address(), login));
    }

    /** A host that skep created has the generated key even if the topology has since named another one. */
    private static boolean mayHaveGeneratedKey(Resource host) {
        HostSpec spec = HostSpec.of(host.address(), host.spec());
        return !Drivers.named(spec.driver()).adopts() || RotationRule.isGenerated(spec.settings());
    }
}
